package computer.autonet.protocol.task;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What a task is asked to do, by signature or by its project. */
public sealed interface TaskCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /** From the project: begin. */
    record Open(TaskTerms terms) implements TaskCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a drawn solver: a commitment to its update. */
    record Commit(Hash commitment) implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a proposer: what opens its truth commitment. */
    record RevealTruth(BlobId plaintext, Hash salt) implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a solver: what opens its commitment. */
    record RevealSolution(BlobId ciphertext, BlobId plaintext, Hash trace, Hash salt) implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a bounty's solver in place of {@link RevealSolution}: its update stays encrypted and unpaid (BOUNTY-03). */
    record WithholdSolution() implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the project: the drawn coordinators. Fewer than needed is a void task.
     *
     * @param keys hash of each seat's encryption key; empty where data is private
     * @param beacon that drew them, where they repeat only samples of each training (TASK-18)
     */
    record Committee(List<Seat> seats, SortedMap<Identity, Hash> keys, Optional<Hash> beacon) implements TaskCommand {

        public Committee {
            seats = List.copyOf(seats);
            keys = Tables.copyOf(keys);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a solver: where the committee finds its data. */
    record ShareData(DataShare share) implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a seated coordinator: a commitment to its vote. */
    record SealVote(Hash seal) implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a seated coordinator: what opens its seal. */
    record OpenVote(Vote vote, Hash salt) implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a solver that a committee has convicted: whether another committee shall judge (TASK-19). */
    record Plead(boolean appeals) implements TaskCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a solver once the votes are open: each seat's witness, in the order of their addresses (FORCE-03). */
    record OpenWitnesses(List<Hash> witnesses) implements TaskCommand, Act {
        public OpenWitnesses {
            witnesses = List.copyOf(witnesses);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Open command);

        R on(Commit command);

        R on(RevealTruth command);

        R on(RevealSolution command);

        R on(WithholdSolution command);

        R on(Committee command);

        R on(ShareData command);

        R on(SealVote command);

        R on(OpenVote command);

        R on(OpenWitnesses command);

        R on(Plead command);
    }
}
