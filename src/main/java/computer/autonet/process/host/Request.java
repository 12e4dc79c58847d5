package computer.autonet.process.host;

import computer.autonet.base.Bytes;
import computer.autonet.codec.MessageCodec;
import computer.autonet.wire.ParsedBytes;
import computer.autonet.wire.WireMessage;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages to the host of a process. Protocol content is bytes, which {@code codec} decodes. */
public sealed interface Request permits Request.Wire, Local {
    /** A request that may come from another node. */
    sealed interface Wire extends Request, WireMessage {}

    /** Apply a signed message; answered with {@link Answer.Receipted} or {@link Answer.Refused}. */
    record Submit(ParsedBytes<MessageCodec.Accepted> message, ActorRef<Answer> replyTo) implements Wire {}

    /** Log a message of another process; answered with {@link Acknowledged} or {@link Expected}. */
    record Deliver(Bytes message, ActorRef<Request> replyTo) implements Wire {}

    /** {@code receiver} has logged our messages up to this sequence. */
    record Acknowledged(String receiver, long upTo) implements Wire {}

    /** {@code receiver} lacks our messages from this sequence on. */
    record Expected(String receiver, long from) implements Wire {}

    /**
     * A {@link Question}; answered with {@link Answer.Told}.
     *
     * @param sender address of who wants to know its nonce here, or empty
     */
    record Query(Bytes sender, int fromRow, int maxRows, boolean settled, ActorRef<Answer> replyTo) implements Wire {
        public static Query of(Question question, ActorRef<Answer> replyTo) {
            return new Query(
                    question.sender().map(who -> who.address().bytes()).orElse(Bytes.EMPTY),
                    question.fromRow(),
                    question.maxRows(),
                    question.settled(),
                    replyTo);
        }
    }

    /**
     * Show the state, and what one table of it has under a key, if one is named; answered with {@link Answer.Proved}.
     *
     * @param table as {@code codec.StateTable} names it, or empty
     */
    record Prove(String table, Bytes key, ActorRef<Answer> replyTo) implements Wire {}

    /** Answer a question by a computation (PROC-28); answered with {@link Answer.Computed} or {@link Answer.Refused}. */
    record Consult(Bytes question, ActorRef<Answer> replyTo) implements Wire {}

    /** Send entries as they are recorded; answered with {@link Live.At}. Repeat it to stay subscribed. */
    record Subscribe(ActorRef<Live> subscriber) implements Wire {}

    record Unsubscribe(ActorRef<Live> subscriber) implements Wire {}

    /**
     * Tell one entry as soon as it is recorded; answered with {@link Live.Recorded}, or with {@link Live.At} if the journal has it
     * already.
     */
    record Await(long slot, ActorRef<Live> replyTo) implements Wire {}

    /** Be there and take up owed work. */
    record Wake() implements Wire {}
}
