package computer.autonet.process.host;

import computer.autonet.port.Blobs;
import computer.autonet.port.journal.Fencing;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Guard;
import computer.autonet.protocol.process.Horizon;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * The services that all processes of a node share.
 *
 * @param laws which law decides when, as far as this node knows now
 * @param horizon how far it may stamp entries
 * @param guard judges acts against the constitution
 * @param clock stamps inputs; the only clock that the protocol sees
 * @param blobs that this node can get now, for kinds that need more than their log holds
 * @param fencing says under which lease and number a process writes
 */
public record Host(
        Genesis genesis,
        Supplier<LawSchedule> laws,
        Supplier<Horizon> horizon,
        Guard guard,
        InstantSource clock,
        Fencing fencing,
        Supplier<Blobs> blobs,
        SignatureChecks verifier,
        Routes routes,
        HostSettings settings,
        Outages outages,
        HostMonitor monitor) {
    /** HOST-23: to the node, each look of a process whose clock is ahead would seem to follow an outage that long. */
    Host stampedBy(InstantSource other) {
        return other.equals(clock)
                ? this
                : new Host(
                        genesis,
                        laws,
                        horizon,
                        guard,
                        other,
                        fencing,
                        blobs,
                        verifier,
                        routes,
                        settings,
                        new Outages(),
                        monitor);
    }
}
