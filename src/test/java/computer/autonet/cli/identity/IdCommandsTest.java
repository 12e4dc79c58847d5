package computer.autonet.cli.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.IdCertificates;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.Shell;
import computer.autonet.codec.KnownVersions;
import computer.autonet.gateway.http.Browser;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.proposal.ProposalEvent;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The id commands against a real node, with openssl, curl and both SDKs as further judges. */
@Tag("integration")
class IdCommandsTest {
    private static final String PASSWORD = "a long password";
    private static final List<String> NAMES = List.of("alice", "ann", "bot", "seller", "safe", "thief", "fresh");

    @TempDir
    static Path folder;

    private static Node node;
    private static CliContext context;
    private static Hash network;
    private static String acme;
    private static String shop;

    /** The expected result of each chain file. */
    private static final Map<Path, String> CHAINS = new LinkedHashMap<>();

    private static Ed25519Key key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    @BeforeAll
    static void start() throws Exception {
        Identity alice = key("alice").identity();
        SortedMap<Identity, Amount> funds = new TreeMap<>();
        NAMES.forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(1_000)));
        funds.remove(key("bot").identity());
        var genesis = new Genesis(
                "ids",
                KnownVersions.latest(),
                1,
                funds,
                Tables.empty(),
                key("treasury").identity(),
                List.of(alice));
        network = genesis.networkId();
        node = Node.start(
                ConfigFactory.parseString("autonet.http.port = 0")
                        .withFallback(NodeConfig.embedded(folder.resolve("node"), 0)),
                genesis,
                DispatchingTrainer.withThreads(1));
        node.joined().toCompletableFuture().join();
        Files.writeString(folder.resolve("password"), PASSWORD);
        Pkcs12Keys.create(folder.resolve("keys.p12"), PASSWORD.toCharArray())
                .addAll(NAMES.stream().collect(Collectors.toMap(name -> name, IdCommandsTest::key)));
        context = new CliContext(
                new Pkcs12KeyFiles(),
                node::trainer,
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> (instruction, material) -> "",
                new Zstandard(),
                (place, timeout) -> new Session(node.api(), Shell.NOWHERE, timeout, () -> {}));
        acme = ok("id create acme --kind organisation --as alice").get("id").asText();
        String request =
                ok("id request " + acme + "/ann --as ann").get("request").asText();
        ok("id issue acme/ann --kind human --as alice --key " + request);
        ok("id issue acme/ann/buyer --key bot --spend 10 --as ann");
        ok("id export acme/ann/buyer --key bot --out ~/buyer");
        shop = ok("id create shop --as safe").get("id").asText();
        ok("id issue shop/seller --key seller --host 127.0.0.1 --as safe");
        ok("id renew shop/seller --as safe");
        ok("id export shop/seller --key seller --out ~/seller");
        writeChains();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void writeChains() throws Exception {
        String pem = Files.readString(folder.resolve("buyer/tls.crt"));
        String[] blocks = pem.split("(?=-----BEGIN)", -1);
        String buyer = acme + "/ann/buyer";
        chain(buyer, pem);
        chain(
                buyer,
                "\uFEFF# a comment\r\n" + String.join("subject=x\n", blocks).replace("\n", " \r\n") + "the end");
        CHAINS.put(Files.writeString(folder.resolve("utf16.pem"), pem, StandardCharsets.UTF_16), buyer);
        CHAINS.put(
                Files.write(
                        folder.resolve("leaf.der"),
                        ChainFiles.read(folder.resolve("buyer/tls.crt")).get(0).getEncoded()),
                buyer);
        chain(acme, blocks[2]);
        chain("CHAIN_UNREADABLE", "");
        chain("CHAIN_UNREADABLE", pem.substring(0, pem.length() - 100));
        chain("CHAIN_OUT_OF_ORDER", blocks[2] + blocks[1] + blocks[0]);
        chain("CHAIN_TOO_DEEP", pem + pem);
        chain("ISSUED_BY_LEAF", unrecorded(network, acme, "/ann/buyer/sub", "bot", 3_600) + pem);
        chain("WRONG_NETWORK", unrecorded(Hash.digest("other"), acme, "/ann/buyer", "ann", 3_600));
        chain("NOT_IN_LOG", unrecorded(network, acme, "/ann/buyer", "ann", 3_600) + blocks[1] + blocks[2]);
        chain("NOT_IN_LOG", unrecorded(network, "autoid:" + network.toHex(), "", "bot", 3_600));
        chain("EXPIRED", unrecorded(network, acme, "/ann/buyer", "ann", -60));
        ok("id export acme/ann --key ann --out ~/ann");
        ok("id export acme --key alice --out ~/acme");
        CHAINS.put(folder.resolve("ann/svid.crt"), acme + "/ann");
        CHAINS.put(folder.resolve("acme/svid.crt"), acme);
        chain("NOT_IN_LOG", leafOfAnn("bot", "ann", 3_600) + blocks[1] + blocks[2]);
        chain("CHAIN_INVALID", leafOfAnn("ann", "bot", 3_600) + blocks[1] + blocks[2]);
        chain("EXPIRED", leafOfAnn("ann", "ann", -60) + blocks[1] + blocks[2]);
        ok("id issue acme/gone --key thief --out ~/gone --as alice");
        ok("id revoke acme/gone --as alice");
        CHAINS.put(folder.resolve("gone/tls.crt"), "REVOKED");
        ok("id renew acme/ann/buyer --as ann");
    }

    private static void chain(String expected, String text) throws IOException {
        CHAINS.put(Files.writeString(folder.resolve(CHAINS.size() + ".pem"), text), expected);
    }

    private static String unrecorded(Hash networkId, String tree, String path, String issuer, long seconds) {
        var id = new AutoId(ProcessId.parse(tree), path);
        return ChainFiles.pem(
                "CERTIFICATE",
                IdCertificates.sign(
                        new IdCertificates.Subject(
                                id.spiffeUri(networkId), "buyer", key("bot").owner(), false),
                        new IdCertificates.Subject(
                                id.issuer().spiffeUri(networkId),
                                issuer,
                                key(issuer).owner(),
                                true),
                        key(issuer),
                        List.of(),
                        Instant.now(),
                        Instant.now().plusSeconds(seconds)));
    }

    private static String leafOfAnn(String holder, String signer, long seconds) {
        String uri = new AutoId(ProcessId.parse(acme), "/ann").spiffeUri(network);
        return ChainFiles.pem(
                "CERTIFICATE",
                IdCertificates.sign(
                        new IdCertificates.Subject(uri, "ann", key(holder).owner(), true).leaf(),
                        new IdCertificates.Subject(uri, "ann", key("ann").owner(), true),
                        key(signer),
                        List.of(),
                        Instant.now(),
                        Instant.now().plusSeconds(seconds)));
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(" ", -1))
                .map(word -> word.replace("~", folder.toString()))
                .toList();
    }

    private static Shell.Ran run(String text) {
        List<String> words = words(text + " --json"
                + (text.matches(".*--(as|key) .*") ? " --keystore ~/keys.p12 --password-file ~/password" : ""));
        CommandLine topic = words.get(0).equals("id")
                ? new IdCommands(context).line(words.get(1))
                : ClientCommands.line(
                        Tables.at(ClientCommands.commands(context), words.get(0))
                                .get(),
                        words.get(1));
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = ClientCommands.shape(new CommandLine(CommandSpec.create().name("autonet")).addSubcommand(topic))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words.toArray(String[]::new));
        return new Shell.Ran(exit, out.toString(), err.toString());
    }

    private static JsonNode ok(String text) {
        Shell.Ran ran = run(text);
        assertThat(ran.exit()).as("%s: %s", text, ran).isZero();
        return ran.json();
    }

    /** The id that a command reports, or its error code. */
    private static String result(String text) {
        Shell.Ran ran = run(text);
        return ran.exit() == 0 ? ran.json().path("id").asText() : ran.err().split(":", 2)[0];
    }

    @Test
    void autoid09EachChainIsAcceptedOrRefusedWithItsOwnReason() {
        CHAINS.forEach((file, expected) ->
                assertThat(result("id verify " + file)).as("%s", file).isEqualTo(expected));
        assertThat(ok("id verify ~/buyer/tls.crt").toString())
                .contains("agent buyer, for human ann, for organisation acme", "issuer's word");
    }

    /** X509-SVID, section 5.2: a peer's certificate is no CA and cannot sign certificates. */
    @Test
    void anIssuerExportsALeafForSpiffePeersBesideItsCaCertificate() throws Exception {
        for (String name : List.of("ann", "acme")) {
            var released = ChainFiles.read(folder.resolve(name + "/tls.crt"));
            var svid = ChainFiles.read(folder.resolve(name + "/svid.crt"));
            assertThat(released.get(0).getBasicConstraints()).isNotNegative();
            assertThat(svid.subList(1, svid.size())).isEqualTo(released);
            assertThat(svid.get(0).getBasicConstraints()).isNegative();
            assertThat(svid.get(0).getKeyUsage()).startsWith(true, false, false, false, false, false, false);
            assertThat(Subprocess.output(words(
                            "openssl verify -x509_strict -purpose sslclient -CAfile ~/D/ca.crt -untrusted ~/D/svid.crt ~/D/svid.crt"
                                    .replace("/D/", "/" + name + "/"))))
                    .contains("OK");
        }
        assertThat(folder.resolve("buyer/svid.crt")).doesNotExist();
    }

    @Test
    void anExportShowsRevocations() {
        ok("export --out ~/export");
        assertThat(result("id verify ~/buyer/tls.crt --export ~/export")).isEqualTo(acme + "/ann/buyer");
        assertThat(result("id verify ~/gone/tls.crt --export ~/export")).isEqualTo("REVOKED");
    }

    @Test
    void opensslAcceptsTheChainAndCurlConnectsWithMutualTls() throws Exception {
        assertThat(
                        Subprocess.output(
                                words(
                                        "openssl verify -x509_strict -CAfile ~/buyer/ca.crt -untrusted ~/buyer/tls.crt ~/buyer/tls.crt")))
                .contains("OK");
        Path log = folder.resolve("server.log");
        Process server = new ProcessBuilder(
                        words(
                                "openssl s_server -accept 127.0.0.1:0 -www -naccept 2 -Verify 4 -verify_return_error -cert ~/seller/tls.crt -key ~/seller/tls.key -CAfile ~/buyer/ca.crt"))
                .redirectError(log.toFile())
                .start();
        try (var lines = server.inputReader(StandardCharsets.UTF_8)) {
            String address = lines.lines()
                    .filter(line -> line.startsWith("ACCEPT "))
                    .findFirst()
                    .orElseThrow()
                    .substring("ACCEPT ".length());
            String curl = "curl -sS --noproxy * --max-time 60 --cacert ~/seller/ca.crt https://" + address;
            assertThat(Subprocess.output(words(curl + " --cert ~/buyer/tls.crt --key ~/buyer/tls.key")))
                    .contains("URI:spiffe://", "/ann/buyer");
            assertThat(new ProcessBuilder(words(curl)).start().waitFor()).isNotZero();
        } finally {
            server.destroy();
        }
    }

    @Test
    void aPaymentReportsWhatThePeerAndTheAccountDecided() {
        String pay = "id pay acme/ann/buyer 6 --scope orders --as bot --to " + shop + "/seller";
        String accept = "id authorize shop/seller --scope orders --as seller --peer " + acme + "/ann/buyer";
        assertThat(result("id authorize acme/ann/buyer --scope orders --as bot --peer shop/seller"))
                .isEqualTo("ID_INVALID");
        ok("id authorize acme/ann/buyer --scope orders --as bot --peer " + shop + "/seller");
        assertThat(result(pay)).isEqualTo("NOT_AUTHORISED");
        assertThat(ok(accept).at("/authorizations/0/mutual").asBoolean()).isTrue();
        assertThat(ok(pay).get("allowanceLeft").asText()).isEqualTo("4");
        assertThat(result(pay)).isEqualTo("BEYOND_MANDATE");
        ok("id allow acme/ann/buyer 20 --as ann");
        ok(accept + " --withdraw");
        assertThat(result(pay)).isEqualTo("NOT_AUTHORISED");
        assertThat(ok("id pay acme/ann/buyer 1 --to safe --as bot")
                        .get("allowanceLeft")
                        .asText())
                .isEqualTo("19");
    }

    @Test
    void theParentAndTheRecoveryKeyOverrideAThief() {
        String lab = ok("id create lab --recovery safe --as alice").get("id").asText();
        ok("id issue lab/bot --key bot --out ~/lab --as alice");
        ok("id rotate lab/bot --key thief --as bot");
        assertThat(result("id verify ~/lab/tls.crt")).isEqualTo("NOT_IN_LOG");
        assertThat(result("id renew lab/bot --as alice")).isEqualTo("KEY_UNCONFIRMED");
        ok("id recover lab/bot --key fresh --as alice");
        assertThat(result("id revoke lab/bot --as thief")).isEqualTo("NOT_AUTHORISED");
        ok("id rotate lab --key seller --as alice");
        ok("id export " + lab + "/bot --out ~/lab");
        ok("id recover " + lab + " --key ann --as safe");
        assertThat(ok("id show lab").at("/below/0/status").asText()).isEqualTo("SUSPENDED");
        ok("id renew lab/bot --key fresh --out ~/lab --as ann");
        assertThat(result("id verify ~/lab/tls.crt")).isEqualTo(lab + "/bot");
        assertThat(ok("id list").toString()).contains(lab, acme);
    }

    @Test
    void aRegistrarEntersAnIdOnceAndTheProposalSaysForWhomItVoted() throws Exception {
        Files.writeString(
                folder.resolve("charter.json"),
                "{\"electorate\":\"people\",\"registrars\":[\"" + key("alice").identity()
                        + "\"],\"discussion\":\"0s\",\"voting\":\"1d\"}");
        String dao = ok("dao create --name club --charter ~/charter.json --as alice")
                .get("dao")
                .asText();
        String member = " " + dao + " "
                + ok("id issue shop/voter --key ann --as safe").get("id").asText() + " --as alice";
        assertThat(result("dao register " + dao + " " + acme + "/gone --as alice"))
                .isEqualTo("REVOKED");
        ok("dao register" + member);
        assertThat(result("dao register" + member)).isEqualTo("ALREADY_JOINED");
        ok("dao strike" + member);
        ok("dao register " + dao + " ann --as alice");
        ok("dao link" + member);
        ok("id rotate shop/voter --key fresh --as safe");
        awaitEvent(dao, DaoEvent.Left.class, 2);
        ok("dao register" + member);
        ok("dao register " + dao + " seller --as alice");
        String proposal = ok("proposal create " + dao + " --title Hello --as fresh")
                .get("proposal")
                .asText();
        ok("proposal vote " + proposal + " yes --as fresh");
        assertThat(ok("proposal show " + proposal).get("voterIds").toString()).contains("agent voter, for human shop");

        ok("id revoke shop/voter --as safe");
        awaitEvent(proposal, ProposalEvent.Excluded.class, 1);
        assertThat(result("proposal vote " + proposal + " no --as fresh")).isEqualTo("NOT_A_MEMBER");
        assertThat(ok("proposal show " + proposal).at("/excludedKeys/0/key").asText())
                .isEqualTo(key("fresh").identity().toString());
    }

    private static void awaitEvent(String process, Class<?> type, int times) throws InterruptedException {
        var seen = new CountDownLatch(times);
        var watch = new Session(node.api(), Shell.NOWHERE, Duration.ofMinutes(1), () -> {})
                .client()
                .watch(
                        ProcessId.parse(process),
                        0,
                        entry -> entry.draft().events().stream()
                                .filter(type::isInstance)
                                .forEach(event -> seen.countDown()));
        try {
            assertThat(seen.await(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            watch.close();
        }
    }

    @Test
    void keysAreFoundInTreesLargerAndSmallerThanTheirNumber() {
        var ids = new IdLookup(new Session(node.api(), Shell.NOWHERE, Duration.ofMinutes(1), () -> {}));
        ProcessId tree = ProcessId.parse(acme);
        Map<Identity, AutoId> expected = Map.of(
                key("alice").identity(), new AutoId(tree, ""),
                key("ann").identity(), new AutoId(tree, "/ann"),
                key("bot").identity(), new AutoId(tree, "/ann/buyer"),
                key("thief").identity(), new AutoId(tree, "/gone"));
        expected.forEach((key, id) -> assertThat(ids.byKeys(tree, List.of(key))).isEqualTo(Map.of(key, id)));
        List<Identity> voters = new ArrayList<>();
        for (int index = 0; index < 3_000; index++) {
            voters.add(new Identity(Hash.digest("voter " + index)));
        }
        voters.addAll(expected.keySet());
        assertThat(ids.byKeys(tree, voters)).isEqualTo(expected);
        assertThat(ids.byKeys(new ProcessId(tree.kind(), network), voters)).isEmpty();
    }

    @Test
    void theConsoleShowsTheTree() throws Exception {
        assumeTrue(Browser.isInstalled(), "left out: there is no browser");
        assertThat(Browser.views(
                        "identity",
                        "http://127.0.0.1:" + node.http().orElseThrow().getPort(),
                        "#/process/" + acme,
                        "acme/ann/buyer|revoked|active|of all keys|"
                                + key("bot").identity().brief()))
                .startsWith("passed");
    }

    @Test
    void bothSdksGiveTheSameResults() throws Exception {
        Path installed = Path.of(
                System.getenv().getOrDefault("AUTONET_SDKS", System.getProperty("user.home") + "/.cache/autonet/sdks"));
        assumeTrue(Files.isDirectory(installed), "left out: the SDKs are not installed; run src/test/install-sdks");
        Subprocess.output(List.of("src/test/install-sdks"));
        for (List<String> example : List.of(
                List.of(
                        "env",
                        "-u",
                        "PYTHONPATH",
                        installed + "/python/bin/python",
                        "sdk/python/examples/verify_chain.py"),
                List.of("node", installed + "/typescript/verify-chain.js"))) {
            List<String> command = new ArrayList<>(example);
            command.add("127.0.0.1:" + node.gateway().orElseThrow().getPort());
            CHAINS.keySet().forEach(file -> command.add(file.toString()));
            assertThat(Subprocess.output(command).lines().map(line -> line.split(": ", 2)[0]))
                    .as("%s", example)
                    .containsExactlyElementsOf(CHAINS.values());
        }
    }
}
