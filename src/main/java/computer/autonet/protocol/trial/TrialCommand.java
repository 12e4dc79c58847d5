package computer.autonet.protocol.trial;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.Seeded;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;
import java.util.List;
import java.util.Optional;

/** What a trial is asked to do. */
public sealed interface TrialCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /** From its court, with the images that came with a claim, or the statement that came with a report. */
    record Open(Matter matter, List<BlobId> images, String statement) implements TrialCommand {
        public Open {
            images = List.copyOf(images);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a party: evidence; of a private trial a blob alone. */
    record Submit(String text, Optional<BlobId> blob, boolean image) implements TrialCommand, Act {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the committee: the beacon by which jurors are drawn for a round. */
    record Draw(int round, Optional<Beacon> beacon) implements TrialCommand, Seeded {
        /** As the trial asks for it. */
        Draw(int round) {
            this(round, Optional.empty());
        }

        @Override
        public Draw with(Beacon value) {
            return new Draw(round, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From its court: these were drawn for the round; nobody, if there are too few jurors. */
    record Summon(int round, List<JurySeat> seats) implements TrialCommand {
        public Summon {
            seats = List.copyOf(seats);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a juror: its vote, sealed ({@link Panel#seal}). */
    record Seal(Hash commitment) implements TrialCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a juror: the vote that it has sealed.
     *
     * @param choice a ruling, from 1; 0: it cannot tell
     * @param reasoning only of a judge with a language model
     */
    record Reveal(int choice, Hash salt, Optional<Reasoning> reasoning) implements TrialCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From its court, which has been paid for another panel. */
    record Appeal(int round) implements TrialCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a party of a private trial: here is what the present jurors need to read the evidence (TRIAL-07).
     *
     * @param keys a blob that they can read
     */
    record Disclose(BlobId keys) implements TrialCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From its court: the statement of a party that cannot sign, such as an organisation (REPORT-03). */
    record Testify(Hash party, String text) implements TrialCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Open command);

        R on(Submit command);

        R on(Draw command);

        R on(Summon command);

        R on(Seal command);

        R on(Reveal command);

        R on(Appeal command);

        R on(Disclose command);

        R on(Testify command);
    }
}
