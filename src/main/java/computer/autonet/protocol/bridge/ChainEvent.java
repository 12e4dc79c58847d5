package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;

/** An event of the contract that signers report to the process. */
public sealed interface ChainEvent {
    /** Defined only if the event is well formed. */
    Hash digest();

    boolean isWellFormed();

    /** ATN were locked on the chain for an account. Number 0 is the initial supply. */
    record Deposited(long number, Hash to, Amount amount) implements ChainEvent {
        @Override
        public Hash digest() {
            return Commitment.tagged("autonet/bridge/deposited/1")
                    .with(number)
                    .with(to)
                    .with(amount.units())
                    .hash();
        }

        @Override
        public boolean isWellFormed() {
            return number >= 0;
        }
    }

    /** The contract has new signers. */
    record Seated(SignerSet signers) implements ChainEvent {
        @Override
        public Hash digest() {
            return Commitment.tagged("autonet/bridge/seated/1")
                    .with(signers.number())
                    .with(signers.hash())
                    .hash();
        }

        @Override
        public boolean isWellFormed() {
            return signers.isWellFormed();
        }
    }

    /** A checkpoint was accepted, and can be challenged until that time on the chain's clock. */
    record Anchored(long epoch, Hash id, long untilSeconds) implements ChainEvent {
        @Override
        public Hash digest() {
            return Commitment.tagged("autonet/bridge/anchored/1")
                    .with(epoch)
                    .with(id)
                    .with(untilSeconds)
                    .hash();
        }

        @Override
        public boolean isWellFormed() {
            return epoch > 0 && untilSeconds >= 0;
        }
    }

    /** A checkpoint was challenged, cleared, finalized or rejected. */
    record StatusChanged(long epoch, AnchorStatus status) implements ChainEvent {
        @Override
        public Hash digest() {
            return Commitment.tagged("autonet/bridge/status/1")
                    .with(epoch)
                    .with(status.name())
                    .hash();
        }

        @Override
        public boolean isWellFormed() {
            return epoch > 0;
        }
    }

    /** A withdrawal was paid out. */
    record Claimed(long index) implements ChainEvent {
        @Override
        public Hash digest() {
            return Commitment.tagged("autonet/bridge/claimed/1").with(index).hash();
        }

        @Override
        public boolean isWellFormed() {
            return index >= 0;
        }
    }

    /** The contract was closed for good. */
    record Closed() implements ChainEvent {
        @Override
        public Hash digest() {
            return Commitment.tagged("autonet/bridge/closed/1").hash();
        }

        @Override
        public boolean isWellFormed() {
            return true;
        }
    }
}
