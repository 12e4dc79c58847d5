package computer.autonet.adapter.chain;

import computer.autonet.base.Hash;
import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;

/**
 * What is decided when the contracts are deployed.
 *
 * @param constitution hash of the constitution
 * @param allocations ATN at genesis, in wei, by address
 * @param capWei how much ATN there can ever be
 * @param maxRatePerSecondWei the highest rate of emission
 * @param committee certifies the first checkpoints
 * @param referees judge disputes
 * @param stateRoot root of the state at genesis
 * @param logRoot root of the log at genesis
 * @param timeScale by how much every duration is divided: 1 in earnest, more on local networks
 * @param guarded false if committee and referees are placeholders: then no referee is seated and the bridge takes no deposits
 */
public record DeploymentTerms(
        Hash constitution,
        Map<String, BigInteger> allocations,
        BigInteger capWei,
        BigInteger maxRatePerSecondWei,
        Committee committee,
        Committee referees,
        Hash stateRoot,
        Hash logRoot,
        long timeScale,
        boolean guarded) {
    /** The fewest signers whose quorums always share an honest one while one of them is faulty. */
    private static final int MIN_SIGNERS = 4;
    /** The fewest referees of whom one can neither rule nor block a ruling. */
    private static final int MIN_REFEREES = 3;

    /** Time for a watcher to see a checkpoint, replay the logs and have its challenge mined, also after an alert. */
    private static final Duration MIN_WINDOW = Duration.ofHours(6);

    private static final BigInteger WEI = BigInteger.TEN.pow(18);

    public DeploymentTerms {
        allocations = Map.copyOf(allocations);
        if (timeScale < 1) {
            throw new IllegalArgumentException("the time scale is at least 1, not " + timeScale);
        }
    }

    public DeploymentTerms(
            Hash constitution,
            Map<String, BigInteger> allocations,
            BigInteger capWei,
            BigInteger maxRatePerSecondWei,
            Committee committee,
            Committee referees,
            Hash stateRoot,
            Hash logRoot,
            long timeScale) {
        this(
                constitution,
                allocations,
                capWei,
                maxRatePerSecondWei,
                committee,
                referees,
                stateRoot,
                logRoot,
                timeScale,
                true);
    }

    /** Terms for the bridge of a network: {@code holder} gets the network's whole supply, and no more can be minted. */
    public static DeploymentTerms forBridge(
            String holder,
            BigInteger supplyWei,
            Committee signers,
            Committee referees,
            Hash logRoot,
            Hash stateRoot,
            long timeScale) {
        return new DeploymentTerms(
                Hash.digest("autonet/local-constitution/1"),
                Map.of(holder, supplyWei),
                supplyWei,
                BigInteger.ZERO,
                signers,
                referees,
                stateRoot,
                logRoot,
                timeScale);
    }

    /** The same terms with these signers and referees. */
    public DeploymentTerms guardedBy(Committee signers, Committee judges) {
        return new DeploymentTerms(
                constitution, allocations, capWei, maxRatePerSecondWei, signers, judges, stateRoot, logRoot, timeScale);
    }

    /** The same terms without referees and deposits. */
    public DeploymentTerms unguarded() {
        return new DeploymentTerms(
                constitution,
                allocations,
                capWei,
                maxRatePerSecondWei,
                committee,
                referees,
                stateRoot,
                logRoot,
                timeScale,
                false);
    }

    /**
     * CHAIN-10. Refuses terms under which one key could sign a false checkpoint or judge its own.
     *
     * @throws ChainException with {@link Reason#KEYS_NOT_INDEPENDENT}
     */
    public void requireIndependentKeys() {
        for (Committee.Seat signer : committee.seats()) {
            if (referees.seats().stream().anyMatch(referee -> referee.address().equals(signer.address()))) {
                throw notIndependent(signer.hex() + " is both a signer and a referee");
            }
        }
        if (committee.seats().size() < MIN_SIGNERS || referees.seats().size() < MIN_REFEREES) {
            throw notIndependent("too few keys (signers: " + committee.seats().size() + ", referees: "
                    + referees.seats().size() + ")");
        }
    }

    /** CHAIN-15. */
    void requireWatchableWindow(long chainId) {
        long maxScale = Deployment.CHALLENGE_WINDOW.dividedBy(MIN_WINDOW);
        if (chainId != AnvilSettings.LOCAL_CHAIN && timeScale > maxScale) {
            throw new ChainException(
                    Reason.WINDOW_TOO_SHORT,
                    "a time scale of " + timeScale + " leaves " + scaled(Deployment.CHALLENGE_WINDOW)
                            + " s to challenge a checkpoint, and watchers need " + MIN_WINDOW.toHours() + " hours",
                    "give --time-scale " + maxScale + " or less, or use the local chain");
        }
    }

    private static ChainException notIndependent(String cause) {
        return new ChainException(
                Reason.KEYS_NOT_INDEPENDENT,
                cause,
                "name at least " + MIN_SIGNERS + " signers and " + MIN_REFEREES
                        + " other keys as referees, or add --test-keys for a test");
    }

    static BigInteger tokens(long amount) {
        return WEI.multiply(BigInteger.valueOf(amount));
    }

    /** A duration in scaled seconds, at least one. */
    BigInteger scaled(Duration duration) {
        return BigInteger.valueOf(Math.max(1, duration.toSeconds() / timeScale));
    }
}
