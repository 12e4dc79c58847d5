package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.testkit.NextBuild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a machine whose native Ed25519 loads and answers wrongly, the program checks signatures without it. */
class SignatureFallbackTest {
    private static final String PROVIDER = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

    /** Stands before the real library on the class path, and takes every signature. */
    private static final String LENIENT = """
            package com.amazon.corretto.crypto.provider;
            import java.security.*;
            public final class AmazonCorrettoCryptoProvider extends Provider {
                public static final AmazonCorrettoCryptoProvider INSTANCE = new AmazonCorrettoCryptoProvider();
                public static boolean asked;
                AmazonCorrettoCryptoProvider() {
                    super("lenient", "1", "");
                    put("Signature.Ed25519", Lenient.class.getName());
                }
                public Throwable getLoadingError() { return null; }
                public static final class Lenient extends SignatureSpi {
                    protected void engineInitVerify(PublicKey key) {}
                    protected void engineInitSign(PrivateKey key) {}
                    protected void engineUpdate(byte next) {}
                    protected void engineUpdate(byte[] next, int from, int length) {}
                    protected byte[] engineSign() { return null; }
                    protected boolean engineVerify(byte[] signature) { return asked = true; }
                    @Deprecated protected void engineSetParameter(String name, Object value) {}
                    @Deprecated protected Object engineGetParameter(String name) { return null; }
                }
            }
            """;

    /** What the program does with that library. */
    public static final class Checks implements Callable<Map<String, Object>> {
        @Override
        public Map<String, Object> call() throws ReflectiveOperationException {
            boolean used = SignatureScheme.hasten();
            Ed25519Key key = Ed25519Key.ofSeed(Hash.digest("anybody").toArray());
            byte[] owner = key.owner().toArray();
            byte[] signature = key.sign(new byte[] {1});
            return Map.of(
                    "library asked", Class.forName(PROVIDER).getField("asked").getBoolean(null),
                    "library used", used,
                    "honest valid", SignatureScheme.ED25519.verify(owner, new byte[] {1}, signature),
                    "forged valid", SignatureScheme.ED25519.verify(owner, new byte[] {2}, signature));
        }
    }

    @Test
    void msg11ALibraryThatFailsItsSelfTestIsNotUsed(@TempDir Path classes) throws Exception {
        Path source = Files.writeString(classes.resolve("AmazonCorrettoCryptoProvider.java"), LENIENT);
        int status = Objects.requireNonNull(ToolProvider.getSystemJavaCompiler(), "tests run on a JDK")
                .run(null, null, null, "-proc:none", "-cp", classes + "", "-d", classes + "", source + "");
        assertThat(status).isZero();
        assertThat(NextBuild.call(classes, Checks.class))
                .isEqualTo(Map.of(
                        "library asked", true, "library used", false, "honest valid", true, "forged valid", false));
    }
}
