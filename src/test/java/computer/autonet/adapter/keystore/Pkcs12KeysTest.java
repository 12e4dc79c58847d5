package computer.autonet.adapter.keystore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import computer.autonet.base.Hash;
import computer.autonet.port.keys.KeysException;
import computer.autonet.port.keys.KeysException.Reason;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.testkit.HybridKeys;
import computer.autonet.testkit.KnownRsaKey;
import computer.autonet.testkit.Patience;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.operator.DefaultDigestAlgorithmIdentifierFinder;
import org.bouncycastle.pkcs.PKCS12PfxPduBuilder;
import org.bouncycastle.pkcs.PKCS12SafeBag;
import org.bouncycastle.pkcs.jcajce.JcaPKCS12SafeBagBuilder;
import org.bouncycastle.pkcs.jcajce.JcePKCS12MacCalculatorBuilder;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEOutputEncryptorBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Pkcs12KeysTest {
    private static final char[] PASSWORD = "correct horse".toCharArray();
    private static final byte[] MESSAGE = Hash.digest("message").toArray();

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("keys.p12");
    }

    private static SigningKey ed(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    private static void assertProblem(Reason reason, Runnable act) {
        assertThatExceptionOfType(KeysException.class)
                .isThrownBy(act::run)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(reason))
                .withMessageStartingWith(reason + ": ")
                .withMessageContaining("; ");
    }

    @Test
    void keysOfEachSchemeComeBackAfterReopening() {
        Map<String, SigningKey> keys = Map.of(
                "alice",
                ed("alice"),
                "bob",
                Secp256k1Key.ofSeed(Hash.digest("bob").toArray()),
                "carol",
                KnownRsaKey.get(),
                "dora",
                HybridKeys.of("dora"));
        var store = Pkcs12Keys.create(file(), PASSWORD);
        assertThat(store.names()).isEmpty();
        keys.forEach(store::add);
        var reopened = Pkcs12Keys.open(file(), PASSWORD);
        for (Pkcs12Keys each : List.of(store, reopened)) {
            assertThat(each.names()).containsExactly("alice", "bob", "carol", "dora");
            keys.forEach((name, key) -> {
                assertThat(each.signer(name).owner()).isEqualTo(key.owner());
                assertThat(each.signer(name).sign(MESSAGE)).isEqualTo(key.sign(MESSAGE));
            });
        }
    }

    @Test
    void aKeystoreThatIsALinkStaysOneAndTheFileBehindItGetsTheNewKey() throws IOException {
        Pkcs12Keys.create(file(), PASSWORD).add("alice", ed("alice"));
        Path link = Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("home")).resolve("link.p12"), file());
        Pkcs12Keys.open(link, PASSWORD).add("bob", ed("bob"));
        assertThat(link).isSymbolicLink();
        assertThat(Pkcs12Keys.open(file(), PASSWORD).names()).containsExactly("alice", "bob");
    }

    @Test
    void keytoolListsEveryScheme() throws IOException, InterruptedException {
        var store = Pkcs12Keys.create(file(), PASSWORD);
        store.add("alice", ed("alice"));
        store.add("bob", Secp256k1Key.ofSeed(Hash.digest("bob").toArray()));
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        Process process = new ProcessBuilder(
                        keytool.toString(), "-list", "-keystore", file().toString(), "-storepass", new String(PASSWORD))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("keytool.txt").toFile())
                .start();
        assertThat(process.waitFor(Patience.seconds(30), TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(folder.resolve("keytool.txt")))
                .contains("alice", "bob", "PrivateKeyEntry")
                .contains("2 entries");
        assertThat(process.exitValue()).isZero();
    }

    @Test
    void anEd25519KeyIsStoredInTheFormThatOpensslReads() {
        assertThat(HexFormat.of().formatHex(KeyForms.privateKey(ed("alice")).getEncoded()))
                .isEqualTo("302e020100300506032b657004220420"
                        + Hash.digest("alice").toHex());
    }

    @Test
    void publicPemVerifiesWhatTheKeySigned() throws GeneralSecurityException {
        var store = Pkcs12Keys.create(file(), PASSWORD);
        store.add("alice", ed("alice"));
        String pem = store.publicPem("alice");
        assertThat(pem).startsWith("-----BEGIN PUBLIC KEY-----\n").endsWith("-----END PUBLIC KEY-----\n");
        byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
        PublicKey key = KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(der));
        Signature verifier = Signature.getInstance("Ed25519");
        verifier.initVerify(key);
        verifier.update(MESSAGE);
        assertThat(verifier.verify(store.signer("alice").sign(MESSAGE))).isTrue();
    }

    @Test
    void onlyTheOwnerMayReadAndNothingIsLeftBeside() throws IOException {
        var store = Pkcs12Keys.create(file(), PASSWORD);
        store.add("alice", ed("alice"));
        try (Stream<Path> all = Files.list(folder)) {
            List<Path> files = all.sorted().toList();
            assertThat(files)
                    .extracting(path -> path.getFileName().toString())
                    .containsExactly("keys.p12", "keys.p12.lock");
            for (Path each : files) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                        .isEqualTo("rw-------");
            }
        }
        assertThat(Files.readAllBytes(file())).isNotEmpty();
        assertThat(new String(Files.readAllBytes(file()), StandardCharsets.ISO_8859_1))
                .doesNotContain(new String(((Ed25519Key) store.signer("alice")).seed(), StandardCharsets.ISO_8859_1));
    }

    @Test
    void wrongPasswordIsNamedAsSuch() {
        Pkcs12Keys.create(file(), PASSWORD).add("alice", ed("alice"));
        assertProblem(Reason.PASSWORD_WRONG, () -> Pkcs12Keys.open(file(), "wrong".toCharArray()));
        assertProblem(Reason.PASSWORD_WRONG, () -> Pkcs12Keys.open(file(), new char[0]));
    }

    /** Else every command would start a provider and decrypt all keys. */
    @Test
    void whatTheJdkWritesIsReadKeyByKey() throws IOException {
        Pkcs12Keys.create(file(), PASSWORD).add("alice", ed("alice"));
        assertThat(SealedKeys.of(Files.readAllBytes(file()), PASSWORD).map(SealedKeys::names))
                .contains(List.of("alice"));
    }

    @Test
    void noChangedByteGivesAnotherKeyOrATrace() throws IOException {
        Pkcs12Keys.create(file(), PASSWORD).add("alice", ed("alice"));
        byte[] intact = Files.readAllBytes(file());
        int refused = 0;
        for (int at = 0; at < intact.length; at++) {
            byte[] changed = intact.clone();
            changed[at] ^= 1;
            Files.write(file(), changed);
            try {
                Pkcs12Keys keys = Pkcs12Keys.open(file(), PASSWORD);
                assertThat(keys.names()).as("byte %d", at).containsExactly("alice");
                assertThat(keys.signer("alice").owner()).isEqualTo(ed("alice").owner());
            } catch (KeysException e) {
                assertThat(e.reason()).as("byte %d", at).isIn(Reason.FILE_DAMAGED, Reason.PASSWORD_WRONG);
                refused++;
            }
        }
        // The MAC does not cover the few bytes that frame the content.
        assertThat(refused).isGreaterThan(intact.length - 32);
    }

    /** As keytool before JDK 12 and openssl before version 3 encrypt. */
    @Test
    void aKeyUnderAnOlderCipherOpensToo() throws Exception {
        KeyStore old = KeyStore.getInstance("PKCS12");
        old.load(null, null);
        old.setEntry(
                "alice",
                new KeyStore.PrivateKeyEntry(
                        KeyForms.privateKey(ed("alice")),
                        new Certificate[] {KeyForms.certificate("alice", ed("alice"))}),
                new KeyStore.PasswordProtection(PASSWORD, "PBEWithSHA1AndDESede", null));
        var out = new ByteArrayOutputStream();
        old.store(out, PASSWORD);
        Files.write(file(), out.toByteArray());
        assertThat(SealedKeys.of(out.toByteArray(), PASSWORD)).isEmpty();
        assertThat(Pkcs12Keys.open(file(), PASSWORD).signer("alice").owner())
                .isEqualTo(ed("alice").owner());
    }

    @Test
    void takenNamesStayWhatTheyWere() {
        var store = Pkcs12Keys.create(file(), PASSWORD);
        store.add("alice", ed("first"));
        assertProblem(Reason.NAME_TAKEN, () -> store.add("alice", ed("second")));
        assertThat(Pkcs12Keys.open(file(), PASSWORD).signer("alice").owner())
                .isEqualTo(ed("first").owner());
    }

    @Test
    void severalKeysAreAddedAllOrNone() {
        var store = Pkcs12Keys.create(file(), PASSWORD);
        store.addAll(Map.of("bob", ed("first"), "carol", ed("second")));
        assertProblem(
                Reason.NAME_TAKEN,
                () -> store.addAll(new TreeMap<>(Map.of("alice", ed("third"), "carol", ed("fourth")))));

        var read = Pkcs12Keys.open(file(), PASSWORD);
        assertThat(read.names()).containsExactly("bob", "carol");
        assertThat(read.signer("carol").owner()).isEqualTo(ed("second").owner());
    }

    @Test
    void badAndUnknownNamesAreRefused() {
        var store = Pkcs12Keys.create(file(), PASSWORD);
        for (String bad : List.of("", "Alice", "a b", "-a", "a/b", "a".repeat(65))) {
            assertProblem(Reason.NAME_INVALID, () -> store.add(bad, ed("x")));
        }
        assertProblem(Reason.NAME_UNKNOWN, () -> store.signer("nobody"));
    }

    @Test
    void missingExistingAndDamagedFilesAreTold() throws IOException {
        assertProblem(Reason.FILE_MISSING, () -> Pkcs12Keys.open(file(), PASSWORD));
        Pkcs12Keys.create(file(), PASSWORD);
        assertProblem(Reason.FILE_EXISTS, () -> Pkcs12Keys.create(file(), PASSWORD));
        Files.write(file(), new byte[] {1, 2, 3});
        assertProblem(Reason.FILE_DAMAGED, () -> Pkcs12Keys.open(file(), PASSWORD));
        Files.write(file(), new byte[0]);
        assertProblem(Reason.FILE_DAMAGED, () -> Pkcs12Keys.open(file(), PASSWORD));
        Path inFile = file().resolve("keys.p12");
        assertProblem(Reason.FILE_INACCESSIBLE, () -> Pkcs12Keys.create(inFile, PASSWORD));
    }

    @Test
    void foreignKeysAreListedAndRefusedOnlyWhenUsed() throws IOException, GeneralSecurityException {
        var store = Pkcs12Keys.create(file(), PASSWORD);
        store.add("alice", ed("alice"));
        KeyStore foreign = KeyStore.getInstance(file().toFile(), PASSWORD);
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        foreign.setKeyEntry("other", generator.generateKeyPair().getPrivate(), PASSWORD, new Certificate[] {
            foreign.getCertificate("alice")
        });
        var out = new ByteArrayOutputStream();
        foreign.store(out, PASSWORD);
        Files.write(file(), out.toByteArray());
        var opened = Pkcs12Keys.open(file(), PASSWORD);
        assertThat(opened.names()).containsExactly("alice", "other");
        assertThat(opened.signer("alice").owner()).isEqualTo(ed("alice").owner());
        assertProblem(Reason.KEY_UNSUPPORTED, () -> opened.signer("other"));
    }

    @Test
    void concurrentAddersLoseNothing() throws Exception {
        Pkcs12Keys.create(file(), PASSWORD);
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Future<?>> adding = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                String name = "key-" + i;
                var own = Pkcs12Keys.open(file(), PASSWORD);
                adding.add(threads.submit(() -> own.add(name, ed(name))));
            }
            for (Future<?> each : adding) {
                each.get(60, TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(Pkcs12Keys.open(file(), PASSWORD).names()).hasSize(8);
    }

    /** Made as openssl makes them, whose passwords are UTF-8. */
    @Test
    void aKeystoreUnderAPasswordOutsideOfAsciiOpensButTakesNoKey() throws Exception {
        char[] password = "p\u00e4ssw\u00f6rd".toCharArray();
        assertProblem(Reason.PASSWORD_NOT_ASCII, () -> Pkcs12Keys.create(file(), password));
        assertThat(file()).doesNotExist();
        KeyStore foreign = KeyStore.getInstance("PKCS12", KeyForms.bouncyCastle());
        foreign.load(null, null);
        foreign.setKeyEntry("alice", KeyForms.privateKey(ed("alice")), password, new Certificate[] {
            KeyForms.certificate("alice", ed("alice"))
        });
        var out = new ByteArrayOutputStream();
        foreign.store(out, password);
        Files.write(file(), out.toByteArray());
        Pkcs12Keys keys = Pkcs12Keys.open(file(), password);
        assertThat(keys.signer("alice").identity()).isEqualTo(ed("alice").identity());
        assertProblem(Reason.PASSWORD_NOT_ASCII, () -> keys.add("bob", ed("bob")));
        assertProblem(Reason.PASSWORD_WRONG, () -> Pkcs12Keys.open(file(), "p\u00e4sse".toCharArray()));
    }

    /** As openssl writes a key for which nobody has asked for a name. */
    @Test
    void aKeyWithoutANameOpensToo() throws Exception {
        var sha256 = new DefaultDigestAlgorithmIdentifierFinder().find("SHA-256");
        var encryptor = new JcePKCSPBEOutputEncryptorBuilder(NISTObjectIdentifiers.id_aes256_CBC)
                .setProvider(KeyForms.bouncyCastle())
                .build(PASSWORD);
        var key = new JcaPKCS12SafeBagBuilder(KeyForms.privateKey(ed("alice")), encryptor);
        var certificate = new JcaPKCS12SafeBagBuilder(KeyForms.certificate("alice", ed("alice")));
        for (var bag : List.of(key, certificate)) {
            bag.addBagAttribute(PKCS12SafeBag.localKeyIdAttribute, new DEROctetString(new byte[] {1}));
        }
        var parts = new PKCS12PfxPduBuilder();
        parts.addData(key.build());
        parts.addData(certificate.build());
        var mac = new JcePKCS12MacCalculatorBuilder(sha256.getAlgorithm()).setProvider(KeyForms.bouncyCastle());
        Files.write(file(), parts.build(mac, PASSWORD).getEncoded());

        Pkcs12Keys keys = Pkcs12Keys.open(file(), PASSWORD);

        assertThat(keys.names()).hasSize(1);
        assertThat(keys.signer(keys.names().get(0)).owner())
                .isEqualTo(ed("alice").owner());
    }
}
