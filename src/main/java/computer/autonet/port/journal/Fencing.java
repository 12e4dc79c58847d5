package computer.autonet.port.journal;

import java.time.Duration;

/**
 * Tells a process whether it may write, and with which fencing token. Each new holder of a lease gets the next epoch
 * (LEASE-01), so the writer with the lower epoch is stale.
 */
public interface Fencing {
    /** The epoch under which this process holds or last held the lease; 0 if it never did. */
    long epoch(String leaseName);

    /** Whether this process holds the lease at this moment, by its own clock; false before another may take it (LEASE-02). */
    boolean held(String leaseName);

    /** How long ago the last request for this lease was sent that was confirmed; an hour if there was none. */
    Duration sinceConfirmed(String leaseName);

    /** The same for the newest of all leases that this process holds; zero if it holds none. */
    Duration silence();
}
