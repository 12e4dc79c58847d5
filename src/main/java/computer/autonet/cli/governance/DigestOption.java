package computer.autonet.cli.governance;

import computer.autonet.base.Hash;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag that ties a vote to the content that its signer read with an earlier command (MSG-30). */
final class DigestOption {
    @Option(
            names = "--digest",
            paramLabel = "HEX",
            description = "Sign only if the content has this digest, as the show command printed it.")
    @Nullable
    String text;

    Optional<String> expected() {
        return Optional.ofNullable(text);
    }

    /** Returns {@code shown}, unless the signer expects another digest. */
    static Hash confirm(Session session, Optional<String> expected, Hash shown) {
        if (expected.isEmpty() || expected.get().equalsIgnoreCase(shown.toHex())) {
            return shown;
        }
        // A prefix is too short: an attacker that writes both proposals can search for a collision.
        if (!expected.get().matches("[0-9a-fA-F]{64}")) {
            throw CliException.users(
                    "FLAG_INVALID", "the digest is '" + expected.get() + "'", "give all 64 hexadecimal digits");
        }
        throw CliException.users(
                "DIGEST_MISMATCH",
                "gateway " + session.address()
                        + " shows content with another digest than you gave, so nothing was signed",
                "check the id and the digest; if both are right, use another gateway");
    }
}
