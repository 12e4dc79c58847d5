package computer.autonet.service.cloud;

import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A signed, short-lived request for one replica's log. Its provider cannot replay it at another. */
public final class LogToken {
    public static final String HEADER = "Autonet-Log-Token";

    private static final long LIFE_MILLIS = 120_000;
    private static final Pattern FORM = Pattern.compile("(\\w+) (\\d{1,18}) (\\w+) (\\w+)");

    private LogToken() {}

    public static String sign(SigningKey key, ProcessId deployment, Identity provider, long nowMillis) {
        return key.scheme().name() + " " + nowMillis + " " + key.owner().toHex() + " "
                + Bytes.of(key.sign(message(deployment, provider, nowMillis))).toHex();
    }

    /** Empty unless the token is valid. */
    static Optional<Identity> signer(String token, ProcessId deployment, Identity provider, long nowMillis) {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            long signedMillis = Long.parseLong(parts.group(2));
            byte[] owner = Bytes.ofHex(parts.group(3)).toArray();
            return Math.abs(nowMillis - signedMillis) <= LIFE_MILLIS
                            && SignatureScheme.valueOf(parts.group(1))
                                    .verify(
                                            owner,
                                            message(deployment, provider, signedMillis),
                                            Bytes.ofHex(parts.group(4)).toArray())
                    ? Optional.of(Identity.ofOwner(owner))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static byte[] message(ProcessId deployment, Identity provider, long millis) {
        return Commitment.tagged("autonet/cloud/log/1")
                .with(deployment.hash())
                .with(provider.address())
                .with(millis)
                .hash()
                .toArray();
    }
}
