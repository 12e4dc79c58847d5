package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.app.Main;
import computer.autonet.base.Bytes;
import computer.autonet.testkit.Forked;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/client.py does what docs/programming/sdk.md says, against a whole node. */
@Tag("integration")
class PythonClientTest {
    private static final long LIMIT_SECONDS = 60;
    private static final String CLIENT = "docs/client.py";

    @TempDir
    Path folder;

    private record Ran(int status, String text) {}

    /** Runs python3 with both streams in one. */
    private static Ran python(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("python3", "-B"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        return new Ran(process.exitValue(), text);
    }

    @BeforeAll
    static void needsPythonAndItsPackages() throws InterruptedException {
        boolean installed;
        try {
            installed = python("-c", "import grpc, grpc_tools, cryptography").status() == 0;
        } catch (IOException noPython) {
            installed = false;
        }
        assumeTrue(installed, "left out: python3 with grpcio, grpcio-tools and cryptography is not installed");
    }

    @Test
    void msg02ItSignsTheVectorOfThePage() throws Exception {
        ClientPage vector = ClientPage.read();
        Ran ran = python(
                "-c",
                """
                import sys
                sys.path.insert(0, "docs")
                from client import Ed25519PrivateKey, account, sign
                seed, network, target, to = map(bytes.fromhex, sys.argv[1:5])
                body = account.AccountCommand.Transfer(to=to, amount=sys.argv[5])
                key = Ed25519PrivateKey.from_private_bytes(seed)
                print(sign(key, network, target, sys.argv[6], body, int(sys.argv[7]), int(sys.argv[8])).hex())
                """,
                vector.get("seed"),
                vector.get("network"),
                vector.get("target"),
                vector.get("to"),
                vector.get("amount"),
                vector.get("kind"),
                vector.get("nonce"),
                vector.get("expires"));
        assertThat(ran.text().strip()).isEqualTo(vector.get("message"));
    }

    @Test
    void itIsRefusedWithoutMoneyAndThenPaysAndWatches() throws Exception {
        Path made = folder.resolve("network");
        assertThat(Main.run("network", "create", "--out", made + "", "--nodes", "a"))
                .isZero();
        try (Forked node = Forked.start(
                folder.resolve("a.txt"),
                List.of(),
                "node",
                "--genesis=" + made.resolve("genesis.json"),
                "--keystore-file=" + made.resolve("a.p12"),
                "--keystore-password-file=" + made.resolve("a.password"),
                "--data-dir=" + folder.resolve("data"),
                "--cluster-port=0",
                "--gateway-port=0",
                "--operator-port=0")) {
            String gateway = node.await("gateway", LIMIT_SECONDS);
            node.await("joined", LIMIT_SECONDS);
            // The key of the page's vector, so that its address is known.
            ClientPage vector = ClientPage.read();
            Path key = Files.write(
                    folder.resolve("alice.key"), Bytes.ofHex(vector.get("seed")).toArray());
            String[] pay = {CLIENT, key + "", vector.get("to"), "1", gateway};

            assertThat(python(pay)).satisfies(poor -> {
                assertThat(poor.status()).isEqualTo(1);
                assertThat(poor.text())
                        .contains("address   " + vector.get("address"), "FAILED_PRECONDITION: INSUFFICIENT_FUNDS: ");
            });
            assertThat(Main.run(
                            "account",
                            "transfer",
                            "--new-account",
                            "--as=owner",
                            "--keystore=" + made.resolve("owner.p12"),
                            "--password-file=" + made.resolve("owner.password"),
                            "--gateway=" + gateway,
                            "--to=" + vector.get("address"),
                            "10"))
                    .isZero();
            assertThat(python(pay)).satisfies(rich -> {
                assertThat(rich.status()).as(rich.text()).isZero();
                assertThat(rich.text().lines())
                        .contains("balance   10.0 ATN", "entry   0 Credited 10000000000000000000")
                        .endsWith("entry   1 Sent 1000000000000000000");
            });
        }
    }

    @Test
    void itMakesAKeyThatNobodyElseCanRead() throws Exception {
        Path key = folder.resolve("new.key");
        Ran ran = python("-c", """
                import sys
                from pathlib import Path
                sys.path.insert(0, "docs")
                import client
                file = Path(sys.argv[1])
                made = client.address(client.load_key(file))
                print(made == client.address(client.load_key(file)))
                """, key + "");
        assertThat(ran.text().strip()).isEqualTo("True");
        assertThat(Files.size(key)).isEqualTo(32);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-------");
    }
}
