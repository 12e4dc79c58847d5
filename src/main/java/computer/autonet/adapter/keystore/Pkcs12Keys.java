package computer.autonet.adapter.keystore;

import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.port.keys.KeysException;
import computer.autonet.port.keys.KeysException.Reason;
import computer.autonet.protocol.crypto.SigningKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.jspecify.annotations.Nullable;

/**
 * A PKCS#12 file (RFC 7292) of named identities under one password, which keytool and openssl read too.
 *
 * <p>Each identity is a private key with a self-signed certificate, because the format stores keys beside certificates.
 * The JDK writes the file (AES-256, PBKDF2), and Bouncy Castle reads it: newer JDKs no longer know secp256k1. Every
 * change re-reads the file under a lock and replaces it at once, so that two programs lose nothing of each other and a
 * crash leaves the old file or the new.
 */
public final class Pkcs12Keys implements KeyFiles.Store {
    private static final String TYPE = "PKCS12";

    private static final int MAX_BYTES = 16 << 20;

    /** PKCS#12 libraries disagree about capitals in names. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    private final Path file;
    private final char[] password;

    /** Read at the first use after a change, since that derives two keys from the password. */
    private @Nullable SealedKeys keys;

    private Pkcs12Keys(Path file, char[] password) {
        this.file = file;
        this.password = password;
    }

    /**
     * A new file without identities.
     *
     * @throws KeysException with FILE_EXISTS or FILE_INACCESSIBLE
     */
    public static Pkcs12Keys create(Path file, char[] password) {
        var created = new Pkcs12Keys(file, password.clone());
        created.requireAscii("choose another password");
        created.underLock(() -> {
            if (Files.exists(file)) {
                throw new KeysException(
                        Reason.FILE_EXISTS, "there is a file at " + file, "open it, or choose another path", null);
            }
            KeyStore empty = KeyStore.getInstance(TYPE);
            empty.load(null, null);
            created.write(empty);
        });
        return created;
    }

    /**
     * The identities of an existing file.
     *
     * @throws KeysException with FILE_MISSING, FILE_DAMAGED, FILE_INACCESSIBLE or PASSWORD_WRONG
     */
    public static Pkcs12Keys open(Path file, char[] password) {
        var opened = new Pkcs12Keys(file, password.clone());
        var unused = opened.keys();
        return opened;
    }

    private synchronized SealedKeys keys() {
        SealedKeys known = keys;
        if (known == null) {
            try {
                known = read();
            } catch (IOException e) {
                throw inaccessible(e);
            } catch (GeneralSecurityException e) {
                throw damaged(e);
            }
            keys = known;
        }
        return known;
    }

    private synchronized void changed() {
        keys = null;
    }

    @Override
    public List<String> names() {
        return keys().names();
    }

    @Override
    public SigningKey signer(String name) {
        SealedKeys known = keys();
        if (!known.names().contains(name)) {
            throw new KeysException(
                    Reason.NAME_UNKNOWN,
                    "there is no identity '" + name + "' in " + file,
                    known.names().isEmpty() ? "create it first" : "use one of " + known.names() + " or create it",
                    null);
        }
        try {
            return known.key(name)
                    .orElseThrow(() -> new KeysException(
                            Reason.KEY_UNSUPPORTED,
                            "the key '" + name + "' has an unsupported type",
                            "use an Ed25519, hybrid, secp256k1 or RSA key of 4096 bits",
                            null));
        } catch (InvalidCipherTextException e) {
            throw damaged(e);
        }
    }

    /** The public key as PEM (RFC 7468), which openssl and the like read. */
    @Override
    public String publicPem(String name) {
        try {
            byte[] der = KeyForms.publicKey(signer(name)).getEncoded();
            String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
            return "-----BEGIN PUBLIC KEY-----\n" + lines + "\n-----END PUBLIC KEY-----\n";
        } catch (IOException e) {
            throw new UncheckedIOException("a public key has a DER form", e);
        }
    }

    /**
     * Adds an identity; when this returns it is on disk.
     *
     * @throws KeysException with NAME_TAKEN, NAME_INVALID, PASSWORD_WRONG (changed meanwhile) or an error of the file
     */
    @Override
    public void add(String name, SigningKey key) {
        addAll(Map.of(name, key));
    }

    /** The same for several, all or none. Faster than one by one, since each change of the file derives keys from the password. */
    public void addAll(Map<String, SigningKey> added) {
        added.keySet().forEach(Pkcs12Keys::requireName);
        requireAscii("give the keystore an ASCII password with openssl pkcs12, or name another keystore");
        underLock(() -> {
            KeyStore store = loaded(KeyStore.getInstance(TYPE), content());
            for (Map.Entry<String, SigningKey> one : added.entrySet()) {
                put(store, one.getKey(), one.getValue());
            }
            write(store);
            changed();
        });
    }

    @Override
    public void changePassword(char[] next) {
        requireAscii("give the keystore an ASCII password with openssl pkcs12");
        var after = new Pkcs12Keys(file, next.clone());
        if (!after.isAscii()) {
            throw new KeysException(
                    Reason.PASSWORD_NOT_ASCII,
                    "the new password has characters outside of ASCII",
                    "choose another one",
                    null);
        }
        underLock(() -> {
            // Another program may have added a key.
            changed();
            KeyStore store = loaded(KeyStore.getInstance(TYPE), content());
            for (String name : names()) {
                store.deleteEntry(name);
                after.put(store, name, signer(name));
            }
            after.write(store);
        });
    }

    private static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new KeysException(
                    Reason.NAME_INVALID,
                    "'" + name + "' cannot name an identity",
                    "use up to 64 lower-case letters, digits, dots, dashes and underscores",
                    null);
        }
    }

    private void put(KeyStore store, String name, SigningKey key) throws IOException, GeneralSecurityException {
        if (store.containsAlias(name)) {
            throw new KeysException(
                    Reason.NAME_TAKEN,
                    "there is an identity '" + name + "' in " + file,
                    "choose another name; keys are never overwritten",
                    null);
        }
        store.setKeyEntry(
                name, KeyForms.privateKey(key), password, new Certificate[] {KeyForms.certificate(name, key)});
    }

    private byte[] content() throws IOException {
        return BoundedInput.read(file, MAX_BYTES, "a keystore");
    }

    private SealedKeys read() throws IOException, GeneralSecurityException {
        byte[] content = content();
        Optional<SealedKeys> usual = SealedKeys.of(content, password);
        if (usual.isPresent()) {
            return usual.get();
        }
        if (isAscii()) {
            // Only for its verdict: it tells a wrong password from damage, and bounds the iterations.
            loaded(KeyStore.getInstance(TYPE), content);
        }
        return SealedKeys.opened(loaded(KeyStore.getInstance(TYPE, KeyForms.bouncyCastle()), content), password);
    }

    /** Programs encode other characters in different ways, so that one would not open what another made. */
    private void requireAscii(String remedy) {
        if (!isAscii()) {
            throw new KeysException(
                    Reason.PASSWORD_NOT_ASCII,
                    "the password of " + file + " has characters outside of ASCII, and no key is stored under one",
                    remedy,
                    null);
        }
    }

    private boolean isAscii() {
        return new String(password).chars().allMatch(c -> c >= ' ' && c <= '~');
    }

    /** The JDK marks a wrong password by its cause. It takes none outside of ASCII, and Bouncy Castle has no such mark. */
    private KeyStore loaded(KeyStore store, byte[] content) throws GeneralSecurityException {
        try {
            store.load(new ByteArrayInputStream(content), password);
            return store;
        } catch (IOException e) {
            if (e.getCause() instanceof UnrecoverableKeyException
                    || !isAscii() && String.valueOf(e.getMessage()).contains("wrong password")) {
                throw new KeysException(
                        Reason.PASSWORD_WRONG, "the password does not open " + file, "give its present password", e);
            }
            throw damaged(e);
        }
    }

    private void write(KeyStore store) throws IOException, GeneralSecurityException {
        var out = new ByteArrayOutputStream();
        store.store(out, password);
        PrivateFile.replace(file, out.toByteArray());
    }

    private interface Change {
        void run() throws IOException, GeneralSecurityException;
    }

    private void underLock(Change change) {
        try (PrivateFile.Lock held = PrivateFile.lock(file)) {
            change.run();
        } catch (IOException e) {
            throw inaccessible(e);
        } catch (GeneralSecurityException e) {
            throw damaged(e);
        }
    }

    private KeysException inaccessible(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return new KeysException(
                    Reason.FILE_MISSING,
                    "there is no keystore at " + file,
                    "correct the path or restore a backup; a new keystore has new, empty accounts",
                    cause);
        }
        IoFailure failure = IoFailure.of(cause, file);
        return new KeysException(Reason.FILE_INACCESSIBLE, "the keystore " + failure.cause(), failure.remedy(), cause);
    }

    private KeysException damaged(Exception cause) {
        Optional<FileFormat> other = FileFormat.of(file).filter(format -> format != FileFormat.PKCS12);
        if (other.isPresent()) {
            return new KeysException(
                    Reason.FILE_DAMAGED, file + " is " + other.get().description(), "name a PKCS#12 keystore", cause);
        }
        return new KeysException(
                Reason.FILE_DAMAGED, file + " is not a valid PKCS#12 keystore", "restore it from a backup", cause);
    }
}
