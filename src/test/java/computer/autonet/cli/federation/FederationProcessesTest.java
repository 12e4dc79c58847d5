package computer.autonet.cli.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.app.Main;
import computer.autonet.app.bench.AdultMembers;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Subscription;
import computer.autonet.ml.federation.StudyResult;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.protocol.federation.FederationEvent;
import computer.autonet.protocol.federation.FederationRules;
import computer.autonet.service.local.LocalFederation;
import computer.autonet.service.train.federation.StudyFile;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five commands in five processes train on Adult through a real node. The keys are fixed, and so is each member's split. */
@Tag("faults")
@Tag("alone")
class FederationProcessesTest {
    private static final int MEMBERS = 5;
    private static final int ALL_ROWS = 32_561;
    private static final long PATIENCE_SECONDS = 180;

    /** Three sums settle the schema and the classes, and the rounds follow. */
    private static final int SUM_OF_ROUND_2 = 4;

    /** Some trees are finished by then, and others half grown. */
    private static final int SUM_AMID_TREES = 12;

    private static final String PASSWORD = "test password";

    @TempDir
    Path folder;

    private final List<Forked> processes = new ArrayList<>();
    private RestartableNode node;
    private AdultMembers.Split data;

    @BeforeEach
    void prepare() throws IOException {
        node = new RestartableNode(folder.resolve("node"), MEMBERS);
        data = AdultMembers.write(TestData.require("data/adult"), folder, ALL_ROWS, AdultMembers.FIVE_SHARES, 1);
        Files.writeString(folder.resolve("password"), PASSWORD);
        for (int member = 0; member < MEMBERS; member++) {
            Files.createDirectories(home(member));
            new Pkcs12KeyFiles()
                    .create(home(member).resolve("keys.p12"), PASSWORD.toCharArray())
                    .add("clinic", LocalFederation.key(member));
        }
    }

    private void writeStudy(String wait) throws IOException {
        Files.writeString(
                folder.resolve("study.conf"),
                "name=census-study\nepsilon=none\nmembers=%s\nlabel=%s\nclasses=%s\nwait=%s\n"
                        .formatted(
                                LocalFederation.identities(MEMBERS), AdultMembers.LABEL, AdultMembers.CLASSES, wait));
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Forked process : processes) {
            process.close();
        }
        node.close();
    }

    private Path home(int member) {
        return folder.resolve("home-" + member);
    }

    private Forked start(int member, Path table) throws IOException {
        Forked process = Forked.start(
                folder.resolve("output-" + processes.size()),
                List.of(),
                "train",
                table.toString(),
                "--federation=" + folder.resolve("study.conf"),
                "--gateway=" + node.address(),
                "--as=clinic",
                "--keystore=" + home(member).resolve("keys.p12"),
                "--password-file=" + folder.resolve("password"),
                "--out=" + home(member).resolve("model"),
                "--threads=1",
                "--json");
        processes.add(process);
        return process;
    }

    private List<Forked> startAll() throws IOException {
        List<Forked> members = new ArrayList<>();
        for (int member = 0; member < MEMBERS; member++) {
            members.add(start(member, data.members().get(member)));
        }
        return members;
    }

    private void awaitSum(int sum) throws IOException {
        ProcessId federation = FederationRules.id(
                LocalFederation.genesis(MEMBERS).networkId(),
                StudyFile.read(folder.resolve("study.conf")).nameHash());
        var summed = new CompletableFuture<Boolean>();
        try (Subscription watch = node.client().watch(federation, 0, entry -> {
            if (entry.draft().events().contains(new FederationEvent.Summed(sum))) {
                summed.complete(true);
            }
        })) {
            Local.await(summed, PATIENCE_SECONDS);
        }
    }

    private static void assertExit(Forked process, int status) throws IOException, InterruptedException {
        int actual = process.status(PATIENCE_SECONDS);
        assertThat(actual).as(process.text()).isEqualTo(status);
    }

    /** Waits for the members, checks that their folders have the same bytes, and returns the test accuracy. */
    private double finish(List<Forked> members) throws IOException, InterruptedException {
        for (int member = 0; member < MEMBERS; member++) {
            assertExit(members.get(member), 0);
            assertThat(contents(home(member).resolve("model"))).isEqualTo(contents(home(0).resolve("model")));
        }
        double accuracy = StudyResult.score(ModelFolder.read(home(0).resolve("model")), data.test());
        System.out.println("test accuracy " + accuracy);
        return accuracy;
    }

    /** Each file's bytes as Latin-1 text, by relative path. */
    private static Map<Path, String> contents(Path root) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(root.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    @Test
    void fiveCommandsSurviveAKillAndTheExportVerifiesAndShowsNothing() throws Exception {
        writeStudy("1h");
        List<Forked> members = startAll();
        awaitSum(SUM_OF_ROUND_2);
        members.get(1).kill();
        Forked changed = start(1, data.members().get(4));
        assertExit(changed, 2);
        assertThat(changed.text()).contains("DATA_CHANGED");
        members.set(1, start(1, data.members().get(1)));

        assertThat(finish(members)).isGreaterThanOrEqualTo(0.853);
        assertThat(members.get(0).text()).contains("nodes see", "all 5 members have joined", "\"bytesSent\"");

        Path export = folder.resolve("export");
        assertThat(Main.run("export", "--gateway=" + node.address(), "--out=" + export))
                .isZero();
        assertThat(Main.run("verify", export.toString())).isZero();
        byte[] parameters =
                ModelFolder.read(home(0).resolve("model")).parameters().encode();
        String someWeights = new String(parameters, parameters.length / 2, 16, StandardCharsets.ISO_8859_1);
        List<String> secrets = List.of("census-study", AdultMembers.LABEL, "occupation", "Married-civ-spouse");
        assertThat(Files.readString(folder.resolve("study.conf"))
                        + Files.readString(data.members().get(0)))
                .contains(secrets);
        Map<Path, String> exported = contents(export);
        assertThat(exported).as("the openings of ten sums").hasSizeGreaterThan(10 * MEMBERS);
        exported.forEach((file, bytes) -> assertThat(
                        Stream.concat(secrets.stream(), Stream.of(someWeights, "\0".repeat(256)))
                                .filter(bytes::contains))
                .as("plaintext in %s", file)
                .isEmpty());
    }

    @Test
    void fiveCommandsSaveEqualTreesAfterOneIsKilledAndResumed() throws Exception {
        writeStudy("1h");
        Files.writeString(
                folder.resolve("study.conf"),
                "model=trees\nmembers-see-rows=true\nrounds=24\n",
                StandardOpenOption.APPEND);
        List<Forked> members = startAll();
        awaitSum(SUM_AMID_TREES);
        members.get(1).kill();
        assertThat(home(1).resolve("model/config.json")).doesNotExist();
        members.set(1, start(1, data.members().get(1)));

        assertThat(finish(members)).isGreaterThanOrEqualTo(0.86);
        assertThat(ModelFolder.read(home(1).resolve("model")).manifest().family())
                .isEqualTo("trees");
        assertThat(members.get(1).text()).contains("show single rows", "uploads    at most");
    }

    @Test
    void theOthersFinishWithoutTheLargestMemberWhichGetsTheModelLater() throws Exception {
        writeStudy("15s");
        List<Forked> members = startAll();
        awaitSum(SUM_OF_ROUND_2);
        members.get(0).kill();
        assertExit(members.get(1), 0);
        assertThat(members.get(1).text())
                .contains("without " + LocalFederation.key(0).identity().brief());
        members.set(0, start(0, data.members().get(0)));

        assertThat(finish(members)).isGreaterThanOrEqualTo(0.848);
    }
}
