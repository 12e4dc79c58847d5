package computer.autonet.cli.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.Autonet;
import computer.autonet.api.Keyring;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.api.TrainResult;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.local.LocalFederation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
@Timeout(300)
class FederationEvaluationTest {
    private static final String PROFILES = "autonet.profiles";

    private record Keys(Path file) implements Keyring {
        @Override
        public SigningKey signer(String name) {
            return LocalFederation.key(Integer.parseInt(name));
        }
    }

    @TempDir
    Path folder;

    @Test
    void membersEvaluateThePinnedModelUnderTheirLedgersAndCeilings() throws IOException {
        System.setProperty(PROFILES, folder.resolve("profiles").toString());
        try (var node = new RestartableNode(folder.resolve("node"), 2)) {
            TrainOptions first = member(0, node);
            TrainOptions second = member(1, node);
            writeStudy("name=training\nrounds=1\nranges=[age: 0 to 100]");
            TrainResult trained = together(first, second);
            Path model = trained.folder();

            String pin = "evaluate="
                    + Hash.digest(Files.readAllBytes(model.resolve("config.json")))
                            .toHex();
            TrainOptions scoring = first.from(model).out(folder.resolve("scores"));
            assertThatThrownBy(() -> Autonet.train(scoring)).hasMessageContaining(pin);
            writeStudy(
                    "name=evaluation\nevaluate=" + Hash.digest("another model").toHex());
            assertThatThrownBy(() -> Autonet.train(scoring)).hasMessageContaining("hash");

            writeStudy("name=evaluation\n" + pin);
            assertThatThrownBy(() -> Autonet.train(scoring.out(model))).hasMessageContaining("would replace");
            assertThatThrownBy(() -> Autonet.train(scoring.maxEpsilon(4))).hasMessageContaining("epsilon 4.41 in all");
            TrainResult scored =
                    together(scoring.maxEpsilon(4.5), second.from(model).out(folder.resolve("other")));
            assertThat(scored.hash()).isEqualTo(trained.hash());
            assertThat(folder.resolve("scores/report.html"))
                    .hasSameBinaryContentAs(folder.resolve("other/report.html"));
            assertThat(Autonet.train(scoring.maxEpsilon(4.5)).json()).contains("\"studies\":2");
        } finally {
            System.clearProperty(PROFILES);
        }
    }

    private void writeStudy(String settings) throws IOException {
        Files.writeString(
                folder.resolve("study.conf"),
                "label=y\nclasses=[no, yes]\nepsilon=3\npartner-sees-update=true\nmembers="
                        + LocalFederation.identities(2) + "\n" + settings);
    }

    private TrainOptions member(int index, RestartableNode node) throws IOException {
        Path home = Files.createDirectory(folder.resolve("home-" + index));
        String rows = IntStream.range(index, 400)
                .mapToObj(row -> (20 + row % 60) + (row % 60 > 30 ? ",yes" : ",no"))
                .collect(Collectors.joining("\n", "age,y\n", "\n"));
        return TrainOptions.of(Files.writeString(home.resolve("rows.csv"), rows))
                .federation(folder.resolve("study.conf"))
                .gateway(RemoteNetwork.at(node.address().toString()))
                .keystore(new Keys(home.resolve("keys.p12")))
                .as(Integer.toString(index))
                .threads(1)
                .out(home.resolve("model"));
    }

    private static TrainResult together(TrainOptions first, TrainOptions second) {
        var partner = CompletableFuture.supplyAsync(() -> Autonet.train(second));
        TrainResult result = Autonet.train(first);
        assertThat(partner.join().hash()).isEqualTo(result.hash());
        return result;
    }
}
