package computer.autonet.terminal.profile;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Saved connection and key settings for one network, like a context of kubectl. All paths are absolute.
 *
 * @param gateways tried in this order; at least one
 * @param authority the CA certificate, if the gateways use TLS
 * @param identity the keystore name of the signer
 * @param checkpoint trusted by a worker that has not yet seen a newer one
 * @param workDir a worker's folder
 * @param court the court at which this machine buys, sells and judges computation
 */
public record Profile(
        String name,
        List<HostPort> gateways,
        Optional<Path> authority,
        Optional<Path> clientCertificate,
        Optional<Path> keystore,
        Optional<Path> passwordFile,
        Optional<String> identity,
        Optional<Hash> checkpoint,
        Optional<Path> workDir,
        Optional<ProcessId> court) {
    public Profile {
        gateways = List.copyOf(gateways);
    }

    public Profile withCheckpoint(Hash id) {
        return withCheckpoint(Optional.of(id));
    }

    Profile withCheckpoint(Optional<Hash> id) {
        return new Profile(
                name, gateways, authority, clientCertificate, keystore, passwordFile, identity, id, workDir, court);
    }
}
