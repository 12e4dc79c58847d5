package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchResults;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.market.PieceRows;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureOptionsTest {
    @Test
    void func06APurchaseNeedsConsentAndTheTrainingStaysLocal(@TempDir Path folder) {
        TrainSettings local = TrainSettings.DEFAULTS
                .with(TrainOption.DATA, folder.resolve("data"))
                .with(TrainOption.OUT, folder.resolve("model"));
        TrainSettings buying = local.with(TrainOption.BUY_FEATURES, true)
                .with(TrainOption.AS, "alice")
                .with(TrainOption.BUDGET, "1")
                .with(TrainOption.COURT, "court")
                .with(TrainOption.PIECE_TIME, Duration.ofSeconds(200))
                .with(TrainOption.PUBLISH_DATA, true)
                .with(TrainOption.GATEWAY, () -> {
                    throw new AssertionError("no connection is needed");
                });
        new FeatureOptions(buying).check();

        assertThat(new FeatureOptions(buying).local().given()).isEqualTo(local.given());
        assertThat(new FeatureOptions(buying).order(LocalMarket.key("alice")).pieceMillis())
                .isEqualTo(200_000);
        Map.of(
                        buying.without(TrainOption.PUBLISH_DATA), "CONSENT_MISSING",
                        buying.without(TrainOption.BUDGET), "FLAG_MISSING",
                        buying.with(TrainOption.MEMBER, List.of("bob")), "FLAG_INVALID: --member",
                        buying.with(TrainOption.ESTIMATE, true), "FLAG_INVALID: --estimate",
                        buying.with(TrainOption.CHECK, Double.NaN), "FLAG_INVALID: --check",
                        local.with(TrainOption.CHECK, 0.5), "FLAG_INVALID: --check applies only")
                .forEach((settings, error) ->
                        assertThatThrownBy(new FeatureOptions(settings)::check).hasMessageStartingWith(error));
    }

    @Test
    void featuresAreReusedUnlessMoreChecksAreWanted(@TempDir Path folder) throws IOException {
        Hash rows = Hash.digest("rows");
        Path half = Files.createFile(FeatureFile.choose(folder, rows, 500_000));

        assertThat(FeatureFile.choose(folder, rows, 50_000)).isEqualTo(half);
        assertThat(FeatureFile.choose(folder, rows, 1_000_000)).doesNotExist();
        assertThat(FeatureFile.choose(folder, Hash.digest("others"), 0)).doesNotExist();
    }

    @Test
    void func06TheCheckedRowsAreSavedWithTheFeatures(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("features");
        var result = new RowResult(Bytes.of(new byte[Float.BYTES]), Optional.empty());
        try (var rows = new RowSpool()) {
            List.of("a", "b").forEach(text -> rows.add(new BatchRow(PieceRows.text(text), 1, 0, Bytes.EMPTY)));
            FeatureFile.write(
                    path, new BatchResults(rows, List.of(result, result).iterator(), 1));
        }

        try (var saved = new FeatureFile(path, 1)) {
            assertThat(saved.summary()).isEqualTo(new BoughtFeatures(2, 1));
        }
    }

    @Test
    void onlyTheLeastRecentlyUsedFeaturesAreDeleted(@TempDir Path folder) throws IOException {
        Path foreign = Files.write(folder.resolve("features-notes-0000001"), new byte[100]);
        Path[] files = new Path[4];
        for (int i = 0; i < files.length; i++) {
            files[i] = Files.write(FeatureFile.choose(folder, Hash.digest("rows " + i), 0), new byte[10]);
            Files.setLastModifiedTime(files[i], FileTime.fromMillis(10_000L * i));
        }

        assertThat(FeatureFile.retain(files[0], 20)).containsExactly(files[1]);
        assertThat(FeatureFile.retain(files[2], 10)).containsExactly(files[3]);
        assertThat(folder.toFile().listFiles()).containsOnly(foreign.toFile(), files[0].toFile(), files[2].toFile());
    }

    @Test
    void aDeletedFileLeavesItsRoomToOlderFeatures(@TempDir Path folder) throws IOException {
        Path old = Files.write(FeatureFile.choose(folder, Hash.digest("old"), 0), new byte[10]);
        Files.setLastModifiedTime(old, FileTime.fromMillis(10_000));
        Path large = Files.write(FeatureFile.choose(folder, Hash.digest("large"), 0), new byte[30]);
        Path used = Files.write(FeatureFile.choose(folder, Hash.digest("used"), 0), new byte[10]);

        assertThat(FeatureFile.retain(used, 20)).containsExactly(large);
    }
}
