package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.constitution.Citation;
import computer.autonet.protocol.constitution.Citing;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.Ruling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What a court is asked to do. */
public sealed interface CourtCommand extends Command {
    /** What parties and jurors sign: a lock for a year with a command of theirs. */
    static AccountCommand.Lock lock(ProcessId court, String purpose, Amount amount, long nowMillis, Backed command) {
        return new AccountCommand.Lock(
                court,
                purpose,
                Asset.ATN,
                amount,
                nowMillis + Duration.ofDays(365).toMillis(),
                Optional.of(command));
    }

    <R> R accept(Visitor<R> visitor);

    /** From its founder's account. */
    record Found(Identity owner, String name, CourtTerms terms, Optional<Backing> backing)
            implements CourtCommand, Founding {
        /** As a signer writes it. */
        public Found(Identity owner, String name, CourtTerms terms) {
            this(owner, name, terms, Optional.empty());
        }

        @Override
        public Kind kind() {
            return CourtRules.KIND;
        }

        @Override
        public Found with(Backing value) {
            return new Found(owner, name, terms, Optional.of(value));
        }

        /** COURT-01. */
        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return CourtRules.unfit(this, context);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From a juror's account, which has locked its stake.
     *
     * @param model the language model that it judges with; empty for people
     */
    record Enlist(String model, Optional<Backing> backing) implements CourtCommand, Backed {
        public static final String PURPOSE = "juror";

        /** As a signer writes it. */
        public Enlist(String model) {
            this(model, Optional.empty());
        }

        @Override
        public Enlist with(Backing value) {
            return new Enlist(model, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a juror: draw me no more. */
    record Resign() implements CourtCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the claimant's account, which has locked the sum in dispute and the fees of the first panel.
     *
     * @param parties others than the claimant
     * @param confidential whether only parties and jurors can read the evidence (TRIAL-07)
     * @param images the claimant's first exhibits, which no short evidence phase can cut off (TRIAL-12)
     * @param recomputed whether judges recompute the text before they judge it (TRIAL-16)
     */
    record Claim(
            String question,
            String text,
            List<Hash> parties,
            List<Ruling> rulings,
            Amount sum,
            Optional<Backing> backing,
            boolean confidential,
            List<BlobId> images,
            boolean recomputed)
            implements CourtCommand, Backed {
        public static final String PURPOSE = "trial";

        public Claim {
            parties = List.copyOf(parties);
            rulings = List.copyOf(rulings);
            images = List.copyOf(images);
        }

        /** As a signer writes it. */
        public Claim(String question, String text, List<Hash> parties, List<Ruling> rulings, Amount sum) {
            this(question, text, parties, rulings, sum, Optional.empty(), false, List.of(), false);
        }

        /** The same, tried in private. */
        public Claim inPrivate() {
            return new Claim(question, text, parties, rulings, sum, backing, true, images, recomputed);
        }

        /** The same, with these images as its first exhibits. */
        public Claim withImages(List<BlobId> blobs) {
            return new Claim(question, text, parties, rulings, sum, backing, confidential, blobs, recomputed);
        }

        /** The same, with a text that judges recompute. */
        public Claim toRecompute() {
            return new Claim(question, text, parties, rulings, sum, backing, confidential, images, true);
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return Dispute.unfitForJudges(this, context.law());
        }

        @Override
        public Claim with(Backing value) {
            return new Claim(
                    question, text, parties, rulings, sum, Optional.of(value), confidential, images, recomputed);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From anybody's account, which has locked the fees of the first panel: can this text stand beside the principles? */
    record Review(ConstitutionalText text, Optional<Backing> backing) implements CourtCommand, Backed {
        /** As a signer writes it. */
        public Review(ConstitutionalText text) {
            this(text, Optional.empty());
        }

        @Override
        public Review with(Backing value) {
            return new Review(text, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From its author's account, which has locked the fees of the first panel: jurors shall decide about a proposal (COURT-08). */
    record Refer(ProcessId proposal, Optional<Backing> backing) implements CourtCommand, Backed {
        /** As a signer writes it. */
        public Refer(ProcessId proposal) {
            this(proposal, Optional.empty());
        }

        @Override
        public Refer with(Backing value) {
            return new Refer(proposal, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From anybody's account, which has locked the fees of the next panel. */
    record Contest(long number, Optional<Backing> backing) implements CourtCommand, Backed {
        /** As a signer writes it. */
        public Contest(long number) {
            this(number, Optional.empty());
        }

        @Override
        public Contest with(Backing value) {
            return new Contest(number, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From a trial: jurors are about to be drawn; whoever enlists from now on is not among them. */
    record Convene(long number, int round) implements CourtCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From a trial: the beacon that draws them. */
    record Empanel(long number, int round, Beacon beacon) implements CourtCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From a trial: it is over.
     *
     * @param ruling 0: none
     * @param abstainers judges who neither earn nor lose (TRIAL-13)
     */
    record Settle(long number, int ruling, List<Panel> panels, List<Identity> abstainers) implements CourtCommand {
        public Settle {
            panels = List.copyOf(panels);
            abstainers = List.copyOf(abstainers);
        }

        /** The panels without the abstainers' seats. */
        List<Panel> liable() {
            return panels.stream()
                    .map(panel -> new Panel(panel.seats().stream()
                            .filter(seat -> !abstainers.contains(seat.juror()))
                            .toList()))
                    .toList();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From a challenger's account, which has locked the fees of the first panel (COURT-09).
     *
     * @param challenge a {@link Challenge} of the subject's kind
     */
    record FileChallenge(ProcessId subject, Command challenge, Optional<Backing> backing)
            implements CourtCommand, Backed {
        /** As a signer writes it. */
        public FileChallenge(ProcessId subject, Challenge challenge) {
            this(subject, challenge, Optional.empty());
        }

        @Override
        public FileChallenge with(Backing value) {
            return new FileChallenge(subject, challenge, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return challenge instanceof Challenge
                    ? RulesFeature.CHALLENGES.unlessEnacted(context.law())
                    : CourtRules.refuse(
                            "the enclosed command is not a challenge", "enclose a challenge of the subject's kind");
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From anybody's account, which has locked a bond and the fees: does this project break the constitution (REPORT-01)? */
    record Report(ProcessId project, String statement, Optional<Backing> backing) implements CourtCommand, Backed {
        /** As a signer writes it. */
        public Report(ProcessId project, String statement) {
            this(project, statement, Optional.empty());
        }

        @Override
        public Report with(Backing value) {
            return new Report(project, statement, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            if (project.kind() != Kind.PROJECT) {
                return CourtRules.refuse(project + " is no project", "name a project");
            }
            return ReportTrial.unfitStatement(statement, context.law())
                    .or(() -> ReportTrial.unlessLasting(value, context));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the account of a party to a report: a statement. Its lock only proves the sender, and returns at once (REPORT-03). */
    record Answer(long number, String text, Optional<Backing> backing) implements CourtCommand, Backed {
        /** As a proposal holds it. */
        public Answer(long number, String text) {
            this(number, text, Optional.empty());
        }

        @Override
        public Answer with(Backing value) {
            return new Answer(number, text, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return ReportTrial.unfitStatement(text, context.law());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the constitution, which returns the court's own filing with a citation (CONST-12).
     *
     * @param statement a reporter's first exhibit; otherwise empty
     */
    record Hear(Filing filing, List<BlobId> images, String statement, Optional<Citation> citation)
            implements CourtCommand, Citing {
        public Hear {
            images = List.copyOf(images);
        }

        @Override
        public Hear with(Citation value) {
            return new Hear(filing, images, statement, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Citation value) {
            return ReportTrial.unfit(filing, value);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Found command);

        R on(Enlist command);

        R on(Resign command);

        R on(Claim command);

        R on(Review command);

        R on(Refer command);

        R on(FileChallenge command);

        R on(Contest command);

        R on(Convene command);

        R on(Empanel command);

        R on(Settle command);

        R on(Report command);

        R on(Answer command);

        R on(Hear command);
    }
}
