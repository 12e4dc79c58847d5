package computer.autonet.protocol.program;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Addressed;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Enclosed;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.PurchaseReply;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Result;
import java.util.List;
import java.util.Optional;

/** What a program is asked by other processes and by its host. */
public sealed interface ProgramRequest extends ProgramCommand {
    /** From a program: you exist. */
    record Found(Birth birth) implements ProgramRequest {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From a program, or from an organisation (DAO-11): a message. */
    record Deliver(Post post) implements ProgramRequest {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the program's own account: a message, with money that is locked there until the program has taken it (PROG-14).
     *
     * @param sender left out by whoever has the money sent: the account says it
     */
    record Receive(Post post, Optional<Hash> sender, Optional<Backing> backing) implements ProgramRequest, Enclosed {
        /** As a payer writes it. */
        public Receive(Post post) {
            this(post, Optional.empty(), Optional.empty());
        }

        @Override
        public ProcessId receiver() {
            return new ProcessId(ProgramRules.KIND, post.target());
        }

        @Override
        public Receive by(Hash who) {
            return new Receive(post, Optional.of(who), backing);
        }

        @Override
        public Receive with(Backing value) {
            return new Receive(post, sender, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            // ACC-22: any other account would keep a row about the sender, and give all of the money back.
            if (!ProgramRules.KIND.marks(post.target())) {
                return Optional.of(new Refusal(
                        Code.INVALID_ARGUMENT, post.target().brief() + " is no program", "pay it without a message"));
            }
            return post.payment().isEmpty() && post.mandate().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.INVALID_ARGUMENT,
                            "the message names a payment of its own",
                            "leave it out: the account fills it in"));
        }

        /** People see in their account that the money is back. */
        @Override
        public Optional<Returned> returned(Refusal refusal) {
            return sender.filter(ProgramRules.KIND::marks)
                    .map(program -> new Returned(program, post.target(), News.returned(refusal, this)));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From an account: what this program sent with money was not taken, and the money is back.
     *
     * @param to this program
     * @param from who has not taken it
     */
    record Returned(Hash to, Hash from, List<Tag> tags) implements ProgramRequest, Addressed {
        public Returned {
            tags = List.copyOf(tags);
        }

        @Override
        public ProcessId receiver() {
            return new ProcessId(ProgramRules.KIND, to);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From a market, or from the account that has the payment back: the outcome of a purchase (MARKET-10). */
    record Purchased(Hash to, Hash from, List<Tag> tags, Bytes data) implements ProgramRequest, PurchaseReply {
        public Purchased {
            tags = List.copyOf(tags);
        }

        @Override
        public ProcessId receiver() {
            return new ProcessId(ProgramRules.KIND, to);
        }

        @Override
        public Purchased answered(long request, MarketRequest answer, Bytes output) {
            return new Purchased(to, from, News.answered(request, answer, this), output);
        }

        @Override
        public Purchased refused(Refusal refusal) {
            return new Purchased(to, from, News.returned(refusal, this), Bytes.EMPTY);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From an account, which has locked the money: gas for this program. */
    record Fuel(Optional<Backing> backing) implements ProgramRequest, Backed {
        /** What the lock is for. */
        public static final String PURPOSE = "gas";

        private static final long LOCK_MILLIS = 3_600_000;

        /** As a signer writes it. */
        public Fuel() {
            this(Optional.empty());
        }

        /** What a payer signs. */
        public static AccountCommand.Lock of(ProcessId program, Amount amount, long nowMillis) {
            return new AccountCommand.Lock(
                    program, PURPOSE, Asset.ATN, amount, nowMillis + LOCK_MILLIS, Optional.of(new Fuel()));
        }

        @Override
        public Fuel with(Backing value) {
            return new Fuel(Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From an account, which has locked a bond: what the program answers (PROG-20). Whoever says something else than the result that
     * waits contests that.
     *
     * @param slot of the entry with the result that waits
     * @param result digest of what the sender has computed
     */
    record Vouch(long slot, Hash result, Optional<Backing> backing) implements ProgramRequest, Backed {
        /** What the lock is for. */
        public static final String PURPOSE = "bond";

        /** How long a bond stays locked after the window at least, so that attesters can decide whose it is. */
        static final long RULING_MILLIS = 30 * 86_400_000L;

        private static final long LOCK_MILLIS = 31 * 86_400_000L;

        /** What whoever vouches signs, or contests. */
        public static AccountCommand.Lock of(
                ProcessId program, BondTerms terms, long slot, Hash result, long nowMillis) {
            long until = nowMillis + terms.windowMillis() + LOCK_MILLIS;
            return new AccountCommand.Lock(
                    program,
                    PURPOSE,
                    Asset.ATN,
                    terms.bond(),
                    until,
                    Optional.of(new Vouch(slot, result, Optional.empty())));
        }

        @Override
        public Vouch with(Backing value) {
            return new Vouch(slot, result, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * What the program does with its next messages.
     *
     * @param from the first of them
     * @param root of its memory after the last
     * @param image where that is stored, if it is time for it
     */
    record Computed(long from, List<Answer> answers, Hash root, Optional<Image> image)
            implements ProgramRequest, Result {
        public Computed {
            answers = List.copyOf(answers);
        }

        /** The first message after these. */
        public long next() {
            return from + answers.size();
        }

        /** Over all that it says, for attesters to sign (PROG-17). */
        public Hash digest() {
            return Commitment.tagged("autonet/result/1")
                    .with(from)
                    .with(root)
                    .with(image.map(Image::digest).orElse(Hash.digest()))
                    .withAll(answers.stream().map(Answer::digest).toList())
                    .hash();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }
}
