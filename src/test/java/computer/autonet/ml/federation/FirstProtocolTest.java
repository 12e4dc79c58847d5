package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.port.federation.StudySettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A study that began with protocol 1 must resume with the same sums, model and card. Never record these hashes again. */
class FirstProtocolTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "label=y;classes=a,b;rounds=2;steps=5 | cd447eb7a6060933",
                "label=site;classes=s0,s1 | 0a31a86dfa128904",
                "label=dose;rounds=2;steps=5 | 4eba059c18db64a4",
                "label=y;classes=a,b;rounds=2;epsilon=30 | 7271fd47544524e9",
                "label=dose;rounds=2;epsilon=30 | 25808788106a9192",
                "text=name;label=y;classes=a,b;rounds=2 | 95a7691f2246261a",
                "text=name;label=dose;rounds=2;epsilon=30 | 7e38228ae6c03244",
                "text=name;label=dose;rounds=2;steps=2;lora=2 | 25626cc2b43c2879"
            })
    void theSumsAndTheModelFolderStayTheSame(String settings, String expected) throws Exception {
        String model = settings.startsWith("text") ? ";model=" + ByteLevelBert.write(folder.resolve("bert"), 1) : "";
        StudySettings study = Studies.of((settings + model + ";protocol=1").split(";", -1));
        ReadOptions reading = ReadOptions.DEFAULTS.atMost(ReaderRevision.SECOND);
        var sums = new InMemorySums(2, 1);
        Path out = folder.resolve("out");
        sums.runAll((member, port) -> {
                    Path file = Files.writeString(folder.resolve(member + ".csv"), table(member));
                    try (var learner =
                            FederatedLearner.open(study, file, reading, folder.resolve("l" + member), 1, line -> {})) {
                        return learner.run(port, new SeededNoise(member));
                    }
                })
                .get(0)
                .save(out);

        String card = Files.readString(out.resolve("README.md"));
        String all = sums.totals().stream().map(Arrays::toString).toList()
                + Files.readString(out.resolve("config.json"))
                + card.substring(card.indexOf("# Model card")).replaceFirst("(?s)## ONNX.*", "");
        assertThat(Hash.digest(all).toHex().substring(0, 16)).isEqualTo(expected);
    }

    private static String table(int member) {
        var random = new Random(member);
        var table = new StringBuilder("name;dose;day;site;y\n");
        for (int i = 0; i < 80; i++) {
            int dose = random.nextInt(60);
            table.append("p" + member + "x" + i + ";" + dose + ",5;" + (1 + i % 28) + "/03/2021;s" + member)
                    .append(dose > 30 ? ";a\n" : ";b\n");
        }
        return table.toString();
    }
}
