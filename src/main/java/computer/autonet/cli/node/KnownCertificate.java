package computer.autonet.cli.node;

import computer.autonet.base.Hash;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.profile.Profile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The last certificate that a worker saw, in a file of its folder: a node that shows another past later is found out.
 * Workers may share the file (JOIN-11). */
record KnownCertificate(Path folder) {
    private static final String DIGITS = "[0-9a-f]{64}";

    private Path file() {
        return folder.resolve("certificate");
    }

    /** The checkpoint to start from: that of {@code --certificate}, else the last one seen, else the profile's (INVITE-08). */
    Optional<Hash> trusted(@Nullable String flag, GatewayAddress gateway) {
        return flag != null
                ? Optional.of(parse("--certificate", flag))
                : read().or(() -> gateway.profile().flatMap(Profile::checkpoint));
    }

    Optional<Hash> read() {
        try {
            String text = Files.exists(file()) ? Files.readString(file()).strip() : "";
            if (text.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(parse(file().toString(), text));
        } catch (IOException e) {
            throw new UserError(
                    "FILE_UNREADABLE", file() + " cannot be read", "make it readable, or name another --work-dir");
        }
    }

    static Hash parse(String where, String text) {
        if (!text.matches(DIGITS)) {
            throw new UserError(
                    "CERTIFICATE_INVALID",
                    where + " has '" + text + "', which is not a checkpoint id",
                    "use the 64-digit id from committee show on a trusted node");
        }
        return Hash.ofHex(text);
    }

    void write(Hash certificate) {
        try {
            Files.createDirectories(folder);
            WholeFile.replaceShared(file(), StandardCharsets.US_ASCII.encode(certificate + "\n"));
        } catch (IOException e) {
            throw new UserError("DIR_NOT_WRITABLE", IoFailure.of(e, folder) + ", or name another --work-dir", e);
        }
    }
}
