package computer.autonet.service.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.base.Hash;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.keys.KeysException;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.terminal.Password;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Puts the old network's keystores into the new network's folder, and knows which of them signs for an address. */
final class MigratedKeys {
    private static final String KEYSTORE = ".p12";
    private static final String PASSWORD = ".password";

    private final Path staging;
    private final Path out;
    private final Consumer<String> warnings;
    private final Map<Hash, String> signers = new HashMap<>();
    private final Map<Path, Optional<List<String>>> keystores = new LinkedHashMap<>();

    /** Files are written to {@code staging}, which will be renamed to {@code out}. */
    MigratedKeys(Path staging, Path out, Consumer<String> warnings) {
        this.staging = staging;
        this.out = out;
        this.warnings = warnings;
    }

    /** Copies each NAME.p12 in a folder, with NAME.password if that is there. The format of keystores has not changed. */
    void copy(Path from, Path to) throws IOException {
        for (Path keystore : LegacySource.list(from)) {
            if (keystore.toString().endsWith(KEYSTORE)) {
                Path copy = to.resolve(keystore.getFileName());
                writePrivate(copy, Files.readAllBytes(keystore));
                if (Files.exists(passwordOf(keystore))) {
                    writePrivate(passwordOf(copy), Files.readAllBytes(passwordOf(keystore)));
                }
                index(copy);
            }
        }
    }

    /** Writes demo.p12 if the genesis is a demo's. Anyone can derive these keys, so the password is no secret either. */
    void addDemoKeys(Genesis genesis) throws IOException {
        Map<String, SigningKey> keys = LegacyDemo.keys(genesis);
        if (!keys.isEmpty()) {
            Path file = staging.resolve("demo" + KEYSTORE);
            String password = "public demo keys";
            writePrivate(passwordOf(file), (password + "\n").getBytes(UTF_8));
            Pkcs12Keys.create(file, password.toCharArray()).addAll(keys);
            index(file);
        }
    }

    private void index(Path keystore) throws IOException {
        Path published = out.resolve(staging.relativize(keystore));
        keystores.put(published, Optional.empty());
        if (!Files.exists(passwordOf(keystore))) {
            return;
        }
        try {
            Pkcs12Keys keys = Pkcs12Keys.open(
                    keystore, Password.firstLine(passwordOf(keystore)).toCharArray());
            keystores.put(published, Optional.of(List.copyOf(keys.names())));
            for (String name : keys.names()) {
                signers.put(
                        keys.signer(name).identity().address(),
                        "--keystore " + Program.word(published.toString()) + " --password-file "
                                + Program.word(passwordOf(published).toString()) + " --as " + Program.word(name));
            }
        } catch (KeysException | TextFile.NoTextException e) {
            warnings.accept(published + " was copied, but does not open with the password beside it");
        }
    }

    private static Path passwordOf(Path keystore) {
        String name = keystore.toString();
        return Path.of(name.substring(0, name.length() - KEYSTORE.length()) + PASSWORD);
    }

    private static void writePrivate(Path file, byte[] content) throws IOException {
        WholeFile.replacePrivate(file, ByteBuffer.wrap(content));
    }

    /** The flags that sign with an address; with a placeholder for the key's name if no keystore here has it. */
    String signer(Hash address) {
        return signers.getOrDefault(address, "--as NAME_OF_" + address.brief());
    }

    List<MigrationResult.Keystore> keystores() {
        return keystores.entrySet().stream()
                .map(keystore -> new MigrationResult.Keystore(keystore.getKey(), keystore.getValue()))
                .toList();
    }
}
