package computer.autonet.service.practice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import computer.autonet.base.Hash;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.port.file.Folders;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.settings.Settings;
import computer.autonet.service.settings.SettingsCheck;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code network start} refuses before it starts a process, and how it treats profiles. */
class PracticeNetworkTest {
    private static final PracticeLayout ONE = new PracticeLayout(List.of("a"), 9090);
    private static final List<String> FILES =
            List.of("genesis.json", "network.conf", "owner.p12", "owner.password", "a.p12", "a.password");

    @TempDir
    static Path template;

    @TempDir
    Path home;

    private Path path;
    private ProfileStore store;
    private String storeBefore = "";

    @BeforeAll
    static void createOnce() {
        Printed.by("network", "create", "--nodes", "a", "--out", template.resolve("net") + "");
    }

    @BeforeEach
    void useOwnProfiles() {
        path = home.resolve("net");
        store = new ProfileStore(home.resolve("profiles"));
        storeBefore = System.getProperty("autonet.profiles", "");
        System.setProperty("autonet.profiles", store.root().toString());
    }

    @AfterEach
    void restoreProfiles() {
        if (storeBefore.isEmpty()) {
            System.clearProperty("autonet.profiles");
        } else {
            System.setProperty("autonet.profiles", storeBefore);
        }
    }

    private static PracticeFolder running(Path path, PracticeLayout layout) throws IOException {
        var folder = new PracticeFolder(path);
        folder.create(layout, out -> {
            for (String file : FILES) {
                Files.copy(template.resolve("net").resolve(file), out.resolve(file));
            }
        });
        return folder;
    }

    private static Genesis genesis() throws IOException {
        return GenesisCodec.fromJson(Files.readString(template.resolve("net/genesis.json")));
    }

    private String refused(String... flags) {
        List<String> line = new ArrayList<>(List.of("network", "start", path.toString()));
        line.addAll(List.of(flags));
        return SingleNode.refused(line.toArray(String[]::new));
    }

    private void saveProfile(String name, Hash network) throws IOException {
        Printed.by("network", "profile", "save", name);
        ProfilePins.of(store, name).reset(network, false);
    }

    @Test
    void start01APortInUseIsNamedBeforeAnythingIsWritten() throws IOException {
        try (var other = new ServerSocket(Local.freePort(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(refused("--port", other.getLocalPort() + ""))
                    .startsWith("PORT_IN_USE")
                    .contains("127.0.0.1:" + other.getLocalPort(), "--port 0");
        }
        assertThat(path).doesNotExist();
        assertThat(store.folders()).isEmpty();
        assertThat(store.current()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            --port=65530 FLAG_INVALID
            --port=-1 FLAG_INVALID
            --nodes=a,a NODE_NAME_INVALID
            --nodes=a,b,c,d,e,f,g,h,i,j FLAG_INVALID
            --law=sovler-stake=60 PARAMETER_INVALID
            --profile=none PROFILE_NAME_INVALID
            """)
    void start01AWrongFlagCreatesNothing(String flag, String code) {
        assertThat(refused(flag)).startsWith(code);
        assertThat(path).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "practice.json, , its creation was interrupted",
        "practice.json, '{\"nodes\": [', practice.json is damaged",
        "practice.json, '', practice.json is damaged",
        "a.p12, , a.p12 is missing or empty",
        "genesis.json, '', genesis.json is missing or empty"
    })
    void start01AHalfWrittenFolderIsRefusedAndKept(String file, String content, String why) throws IOException {
        running(path, ONE).close();
        Files.delete(path.resolve(file));
        if (content != null) {
            Files.writeString(path.resolve(file), content);
        }

        assertThat(refused()).startsWith("NETWORK_INCOMPLETE").contains(why, "delete the folder");
        assertThat(path.resolve("owner.p12")).isNotEmptyFile();
        assertThat(store.current()).isEmpty();
    }

    @Test
    void start01AnotherProgramsFolderOrFileIsLeftAlone() throws IOException {
        Files.writeString(Files.createDirectory(path).resolve("notes.txt"), "mine");
        assertThat(refused()).startsWith("NETWORK_EXISTS");
        assertThat(path.toFile().list()).containsExactly("notes.txt");

        path = path.resolve("notes.txt");
        assertThat(refused()).startsWith("NETWORK_EXISTS");
    }

    @Test
    void start01ACreationThatFailsCanBeRepeated() throws IOException {
        try (var folder = new PracticeFolder(path)) {
            assertThatThrownBy(() -> folder.create(ONE, out -> {
                        Files.writeString(out.resolve("owner.p12"), "half");
                        throw new IOException("No space left on device");
                    }))
                    .hasMessageContaining("No space");
        }
        assertThat(new PracticeFolder(path).open()).isEmpty();
    }

    @Test
    void start01FlagsThatContradictTheGenesisAreRefused() throws IOException {
        try (PracticeFolder unused = running(path, ONE)) {
            assertThat(refused()).startsWith("NETWORK_RUNNING");
        }
        assertThat(refused("--nodes", "a,b,c")).startsWith("NETWORK_DIFFERS").contains("the nodes a;");
        assertThat(refused("--law", "report-time=5s"))
                .startsWith("NETWORK_DIFFERS")
                .contains("report-time");
    }

    @Test
    void start03OnlyTheProfileOfAStoppedPracticeNetworkIsReplaced() throws IOException {
        saveProfile("work", Hash.digest("a real network"));
        assertThat(refused("--profile", "work")).startsWith("PROFILE_EXISTS");

        Path earlier = home.resolve("earlier");
        try (PracticeFolder folder = running(earlier, ONE)) {
            new PracticeProfile(store, "practice", folder).saveAndSelect(genesis(), ONE);
            assertThat(refused()).startsWith("NETWORK_RUNNING").contains(earlier.toString(), "--profile");
        }
        Folders.delete(earlier);
        try (PracticeFolder folder = running(path, ONE)) {
            new PracticeProfile(store, "practice", folder).saveAndSelect(genesis(), ONE);
        }
        assertThat(store.read("practice").keystore()).hasValue(path.resolve("owner.p12"));
    }

    @Test
    void start04OnlyAChoiceOfAnotherNetworkOutlastsThePracticeNetwork() throws IOException {
        saveProfile("work", Hash.digest("a real network"));
        saveProfile("home", Hash.digest("another real network"));
        saveProfile("dana", genesis().networkId());
        store.use("work");
        try (PracticeFolder folder = running(path, ONE)) {
            new PracticeProfile(store, "practice", folder).saveAndSelect(genesis(), ONE);
            assertThat(store.current()).hasValue("practice");
            store.use("dana");
            assertThat(store.current()).hasValue("dana");
            store.delete("dana");
            assertThat(store.current()).hasValue("work");

            store.use("practice");
            store.use("home");
            assertThat(store.current()).hasValue("home");
            store.use("practice");
            assertThat(store.current()).hasValue("practice");
        }
        assertThat(store.current()).hasValue("home");
    }

    @Test
    void start05AJoiningNodeGetsTheClustersJournalAndSeedsWithoutAWarning() throws IOException {
        try (PracticeFolder folder = running(path, new PracticeLayout(List.of("a", "b"), 9090))) {
            Config member = Settings.load(Settings.parseFile(folder.nodeFile("b")), Map.of(), Map.of());
            Config joining = Settings.load(Settings.parseFile(folder.joinFile()), Map.of(), Map.of());

            assertThat(member.getInt("autonet.cluster.port")).isEqualTo(9104);
            assertThat(List.of(member, joining)).allSatisfy(config -> {
                assertThat(SettingsCheck.ofNode(config, Map.of())).isEmpty();
                assertThat(config.getStringList("autonet.cluster.seeds"))
                        .containsExactly("127.0.0.1:9094", "127.0.0.1:9104");
                assertThat(config.getStringList("autonet.cassandra.contact-points"))
                        .containsExactly("127.0.0.1:9095");
                assertThat(Path.of(config.getString("autonet.genesis"))).isEqualTo(path.resolve("genesis.json"));
            });
        }
    }

    @Test
    void theNodesInheritTheJvmFlagsOfANode() throws Exception {
        assertThat(Subprocess.output(List.of("./autonet", "--jvm-options", "network", "start", "--nodes", "a,b")))
                .isEqualTo(Subprocess.output(List.of("./autonet", "--jvm-options", "node")));
    }
}
