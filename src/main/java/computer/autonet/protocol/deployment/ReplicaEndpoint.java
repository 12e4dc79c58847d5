package computer.autonet.protocol.deployment;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where and how a provider says that it runs a replica.
 *
 * @param address {@code HOST:PORT}
 * @param tlsKey the SHA-256 of the server's SubjectPublicKeyInfo; absent for plain HTTP
 * @param cgroups whether cgroups enforce the limits, rather than prlimit
 */
public record ReplicaEndpoint(String address, Optional<Hash> tlsKey, boolean cgroups) {
    private static final Pattern ADDRESS = Pattern.compile("([A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):[0-9]{1,5}");

    public boolean isWellFormed() {
        return ADDRESS.matcher(address).matches();
    }

    /** The base URL of a deployment's replica, without a trailing slash. */
    public String url(ProcessId deployment) {
        return (tlsKey.isPresent() ? "https://" : "http://") + address + "/"
                + deployment.hash().toHex();
    }

    public String limits() {
        return cgroups ? "cgroups" : "prlimit";
    }
}
