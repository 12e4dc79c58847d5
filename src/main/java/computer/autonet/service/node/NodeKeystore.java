package computer.autonet.service.node;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.keys.KeysException;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Password;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A node's own keystore: created with a random password at the first start, opened with it afterwards. */
public final class NodeKeystore {
    /** The key by which other nodes know a node. */
    public static final String OWN = "node";

    private NodeKeystore() {}

    /**
     * Opens the keystore, or makes it if neither file is there.
     *
     * @throws UserError if it cannot be opened
     */
    public static Pkcs12Keys open(Path file, Path passwordFile) {
        try {
            if (Files.exists(file)) {
                return Pkcs12Keys.open(file, password(passwordFile));
            }
            if (!Files.exists(passwordFile)) {
                drawPassword(passwordFile);
            }
            return Pkcs12Keys.create(file, password(passwordFile));
        } catch (TextFile.NoTextException e) {
            throw new UserError("PASSWORD_UNREADABLE", e.found(), e.remedy(), e);
        } catch (IOException e) {
            throw new UserError(
                    "KEYSTORE_UNREADABLE",
                    IoFailure.of(e).cause(),
                    "point autonet.keystore.password-file at the password of " + file,
                    e);
        } catch (KeysException e) {
            throw new UserError(e);
        }
    }

    /**
     * Opens a keystore that must be there.
     *
     * @throws UserError if it is not, or cannot be opened
     */
    public static Pkcs12Keys existing(Path file, Path passwordFile) {
        if (!Files.exists(file) || !Files.exists(passwordFile)) {
            throw new UserError(
                    "KEYSTORE_MISSING", "there is no " + file + " or no " + passwordFile, "name files that exist");
        }
        return open(file, passwordFile);
    }

    /** An empty one would protect nothing. */
    private static char[] password(Path file) throws IOException {
        String password = Password.firstLine(file);
        if (password.isEmpty()) {
            throw new UserError(
                    "PASSWORD_MISSING",
                    file + " is empty",
                    "write the keystore's password into it, or remove it if there is no keystore yet");
        }
        return password.toCharArray();
    }

    private static void drawPassword(Path file) throws IOException {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        String password = HexFormat.of().formatHex(secret);
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.createFile(file, WholeFile.ownerOnly(file));
        Files.writeString(file, password + "\n");
    }

    /** The named key; drawn and kept if it is not there yet. */
    public static SigningKey signer(Pkcs12Keys keys, String name) {
        drawMissing(keys, List.of(name));
        return keys.signer(name);
    }

    /** Draws and keeps a key for each of these names that has none. */
    static void drawMissing(Pkcs12Keys keys, List<String> names) {
        Map<String, SigningKey> drawn = new TreeMap<>();
        for (String name : names) {
            if (!keys.names().contains(name)) {
                byte[] seed = new byte[32];
                new SecureRandom().nextBytes(seed);
                drawn.put(name, Ed25519Key.ofSeed(seed));
            }
        }
        if (!drawn.isEmpty()) {
            keys.addAll(drawn);
        }
    }
}
