package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import computer.autonet.app.Main;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.UserError;
import computer.autonet.testkit.SingleNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code network create} writes, and what it refuses before it writes anything. */
class NetworkCommandTest {
    private static final String TOKEN = "0x5FbDB2315678afecb367f032d93F642f64180aa3";

    @TempDir
    Path folder;

    private int create(String... allocations) {
        List<String> line = new ArrayList<>(List.of("network", "create", "--out", out() + "", "--nodes", "a"));
        for (String allocation : allocations) {
            line.add("--allocate");
            line.add(allocation);
        }
        return Main.run(line.toArray(String[]::new));
    }

    private Path out() {
        return folder.resolve("network");
    }

    private Genesis genesis() throws IOException {
        return GenesisCodec.fromJson(Files.readString(out().resolve("genesis.json")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a \"quoted\" name", "back\\slash", "${HOME} # and more"})
    void theSettingsNameTheGenesisFileWhateverItsFolderIsCalled(String name) {
        Path out = folder.resolve(name);
        assertThat(Main.run("network", "create", "--out", out + "", "--nodes", "a"))
                .isZero();
        Config settings = Settings.load(Settings.parseFile(out.resolve("network.conf")), Map.of(), Map.of());
        assertThat(Path.of(settings.getString("autonet.genesis")))
                .isEqualTo(out.resolve("genesis.json"))
                .exists();
    }

    @Test
    void gen04WhatIsAllocatedOfOtherAssetsStandsInTheGenesisFile() throws IOException {
        String stranger = "ab".repeat(32);
        assertThat(create(
                        "a/solver-1:" + TOKEN + ":250",
                        "a/solver-1:" + TOKEN + ":50",
                        "owner:ATN:0.5",
                        "treasury:" + TOKEN + ":7",
                        stranger + ":" + TOKEN + ":9"))
                .isZero();
        Genesis genesis = genesis();
        Asset token = Asset.parse(TOKEN);
        assertThat(genesis.issued().get(token)).isEqualTo(new Amount(BigInteger.valueOf(316)));
        assertThat(genesis.assetsOf(genesis.treasury()))
                .containsExactly(Map.entry(token, new Amount(BigInteger.valueOf(7))));
        assertThat(genesis.assetsOf(Identity.ofHex(stranger))).hasSize(1);
        assertThat(genesis.allocations()).doesNotContainKeys(genesis.treasury(), Identity.ofHex(stranger));
        assertThat(genesis.allocations().values()).contains(Amount.parseTokens("1000000.5"));
        assertThat(GenesisCodec.fromJson(GenesisCodec.toJson(genesis))).isEqualTo(genesis);
    }

    @Test
    void proc15Gen05ANodeOfANetworkOfAnUnknownVersionSaysWhatToTake() throws IOException {
        assertThat(create()).isZero();
        Path file = out().resolve("genesis.json");
        assertThat(NodeCommand.genesis(file.toString()).law())
                .isEqualTo(KnownVersions.latest().with(Parameter.BEACON_TIME, 60_000));
        Files.writeString(
                file, Files.readString(file).replaceFirst("\"rules-version\": \"\\d+\"", "\"rules-version\": \"999\""));
        assertThatThrownBy(() -> NodeCommand.genesis(file.toString()))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("VERSION_UNKNOWN: " + file + ": it names version 999 of the rules")
                .hasMessageEndingWith("; install a release of Autonet that has version 999");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "owner:ATN",
                "owner:gold:1",
                "owner:" + TOKEN + ":1.5",
                "owner:" + TOKEN + ":0",
                "b/solver-1:" + TOKEN + ":1",
                "owner:ATN:10000000000000000",
                "owner:" + TOKEN + ":10000000000000000000000000000000000"
            })
    void gen04WhatCannotBeAllocatedIsRefusedBeforeAnythingIsMade(String allocation) {
        PrintStream before = System.err;
        var bytes = new ByteArrayOutputStream();
        System.setErr(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        try {
            assertThat(create(allocation)).isEqualTo(2);
        } finally {
            System.setErr(before);
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8)).startsWith("ALLOCATION_INVALID: ");
        assertThat(out()).doesNotExist();
    }

    @Test
    void gen05ANetworkBeginsWithTheLawThatItIsGiven() throws IOException {
        assertThat(Main.run(
                        "network",
                        "create",
                        "--out",
                        out() + "",
                        "--law",
                        "solver-stake=60",
                        "--law",
                        "beacon-time=20s"))
                .isZero();
        assertThat(genesis().law()).isEqualTo(KnownVersions.latest().with(Parameter.SOLVER_STAKE, 60_000_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sovler-stake=60", "solver-stake=much", "solver-stake=0", "solver-pay=90%"})
    void gen05AParameterThatDoesNotFitIsRefusedBeforeAnythingIsMade(String parameter) {
        assertThat(SingleNode.refused("network", "create", "--out", out() + "", "--law", parameter))
                .startsWith("PARAMETER_INVALID: --law: ");
        assertThat(out()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"owner", "a,treasury", "a,a", "a/b", "..", ""})
    void aNodeThatWouldShareAKeystoreOrHasNoNameIsRefusedBeforeAnythingIsMade(String nodes) {
        PrintStream before = System.err;
        var bytes = new ByteArrayOutputStream();
        System.setErr(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        try {
            assertThat(Main.run("network", "create", "--out", folder.resolve("net") + "", "--nodes", nodes))
                    .isEqualTo(2);
        } finally {
            System.setErr(before);
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8)).startsWith("NODE_NAME_INVALID: ");
        assertThat(folder.resolve("net")).doesNotExist();
    }
}
