package computer.autonet.service.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
                .with(TrainOption.PUBLISH_DATA, true)
                .with(TrainOption.GATEWAY, () -> {
                    throw new AssertionError("no connection is needed");
                });
        new FeatureOptions(buying).check();

        assertThat(new FeatureOptions(buying).local().given()).isEqualTo(local.given());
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
}
