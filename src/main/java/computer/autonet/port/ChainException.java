package computer.autonet.port;

import computer.autonet.base.CodedException;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** Says what went wrong with an EVM chain, and what to do: {@code CODE: what is; what to do}. */
public final class ChainException extends CodedException {
    @Serial
    private static final long serialVersionUID = 1;

    /** The code of an error about a chain. */
    public enum Reason {
        /** Nothing answers at the RPC address. */
        UNREACHABLE,
        /** The node answers for another chain. */
        CHAIN_MISMATCH,
        /** The node refused a request. */
        REQUEST_REFUSED,
        /** A contract refused the call. */
        REVERTED,
        /** The key's balance does not cover value and fees. */
        FUNDS_TOO_LOW,
        /** The chain asks more than the gas policy allows. */
        FEE_TOO_HIGH,
        /** Another transaction of the same key took the nonce. */
        NONCE_TAKEN,
        /** The chain lost transactions that were settled, so that what follows them cannot be taken. */
        CHAIN_WENT_BACK,
        /** As many transactions as may wait are waiting. */
        TOO_MANY_PENDING,
        /** A transaction was not confirmed in time. */
        NOT_CONFIRMED,
        /** The program of the local chain is not installed. */
        ANVIL_MISSING,
        /** The local chain does not run. */
        ANVIL_FAILED,
        /** Another program listens where the local chain should. */
        PORT_IN_USE,
        /** The folder or a file of the local chain or of pending transactions cannot be used. */
        FOLDER_UNUSABLE,
        /** Too few keys would sign checkpoints or judge them, or one key would do both. */
        KEYS_NOT_INDEPENDENT,
        /** The node omits events that the contract has emitted. */
        HISTORY_INCOMPLETE,
        /** The node is behind the chain. */
        CHAIN_STALE,
        /** Watchers would have too little time to challenge a checkpoint. */
        WINDOW_TOO_SHORT
    }

    private final Reason reason;

    public ChainException(Reason reason, String found, String remedy, @Nullable Throwable cause) {
        super(reason.name(), found, remedy);
        initCause(cause);
        this.reason = reason;
    }

    public ChainException(Reason reason, String found, String remedy) {
        this(reason, found, remedy, null);
    }

    public Reason reason() {
        return reason;
    }
}
