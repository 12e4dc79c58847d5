package computer.autonet.gateway;

import com.google.protobuf.ByteString;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.host.MessageLog;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.Receipt;
import computer.autonet.v1.SubmitAllRequest;
import computer.autonet.v1.SubmitAllResponse;
import io.grpc.Status;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Submits acts: checks size, shape, network and expiry before any process is asked, and bounds how many are in progress
 * (GATE-01, GATE-02).
 */
final class Submissions {
    /** GATE-02: each holds at most a quarter of a megabyte, so that all together stay within 256 MiB. */
    static final int MAX_IN_FLIGHT = 1_024;

    /** GATE-29: of one request, and of one call under way; the next is read when one of them has its outcome. */
    static final int MAX_TOGETHER = 256;

    private static final String ACCEPTED = "ACCEPTED";

    /** All that an observer is told: beside the codes of processes there are those of the gateway itself. */
    static final List<String> OUTCOMES = Stream.concat(
                    Stream.of(
                            ACCEPTED,
                            Problem.TOO_MANY_REQUESTS,
                            Problem.NO_QUOTA,
                            Problem.UNAVAILABLE,
                            Problem.INTERNAL),
                    Stream.of(Code.values()).map(Code::name))
            .toList();

    private static final Duration GATHERING = Duration.ofMillis(2);

    private final ProcessAccess log;
    private final Hash network;
    private final InstantSource clock;
    private final CreationQuota foundings;
    private final SentMessages sent;
    private final Semaphore places = new Semaphore(MAX_IN_FLIGHT);
    private volatile Consumer<String> observer = outcome -> {};
    private volatile LongConsumer durations = nanos -> {};
    private volatile Optional<Backpressure> backpressure = Optional.empty();
    private volatile RateLimiter<Identity> signers = new RateLimiter<>(0, System::nanoTime);

    Submissions(ProcessAccess log, Hash network, InstantSource clock, SentMessages sent) {
        this.log = log;
        this.network = network;
        this.clock = clock;
        this.sent = sent;
        this.foundings = new CreationQuota(log, network, clock);
    }

    /** @param observer called with each outcome: {@code ACCEPTED} or the code of the refusal; called on any thread */
    void observe(Consumer<String> observer) {
        this.observer = observer;
    }

    void time(LongConsumer durations) {
        this.durations = durations;
    }

    /** GATE-25. */
    void limit(int messagesPerSigner) {
        signers = new RateLimiter<>(messagesPerSigner, System::nanoTime);
    }

    /** GATE-28. */
    void hold(Backpressure pacing) {
        backpressure = Optional.of(pacing);
    }

    long waitMillis() {
        return backpressure.map(Backpressure::waitMillis).orElse(0L);
    }

    int inFlight() {
        return MAX_IN_FLIGHT - places.availablePermits();
    }

    /** @return fails with a {@link Problem} */
    CompletionStage<Receipt> submit(Bytes raw) {
        return bounded(raw)
                .whenComplete((receipt, failure) -> {
                    if (failure == null) {
                        sent.note(receipt);
                        observer.accept(ACCEPTED);
                    }
                })
                .exceptionallyCompose(failure -> {
                    Problem problem = Problems.of(failure);
                    observer.accept(problem.reason());
                    return CompletableFuture.failedFuture(problem);
                });
    }

    /**
     * GATE-29: each as if it came in a call of its own.
     *
     * @param refusal why their caller may not make one more request now, if so
     */
    Source<SubmitAllResponse, NotUsed> submitAll(
            Source<SubmitAllRequest, NotUsed> requests, Supplier<Optional<Problem>> refusal) {
        return requests.mapConcat(Submissions::messages)
                .zipWithIndex()
                .mapAsyncUnordered(
                        MAX_TOGETHER,
                        next -> refusal.get()
                                .<CompletionStage<Receipt>>map(CompletableFuture::failedFuture)
                                .orElseGet(() -> submit(Ids.bytes(next.first())))
                                .handle((receipt, failure) -> outcome(next.second(), receipt, failure)))
                // Those of one commit to the journal come at once.
                .groupedWithin(MAX_TOGETHER, GATHERING)
                .map(outcomes ->
                        SubmitAllResponse.newBuilder().addAllOutcomes(outcomes).build());
    }

    private static List<ByteString> messages(SubmitAllRequest request) {
        if (request.getMessagesCount() > MAX_TOGETHER) {
            throw Problem.of(
                    Code.TOO_LARGE,
                    "a request of the call has " + request.getMessagesCount() + " messages",
                    "send at most " + MAX_TOGETHER + " in one request; a call may have any number of those");
        }
        return request.getMessagesList();
    }

    private static SubmitAllResponse.Outcome outcome(
            long place, @Nullable Receipt receipt, @Nullable Throwable failure) {
        var outcome = SubmitAllResponse.Outcome.newBuilder().setPlace(place);
        return receipt == null
                ? outcome.setRefusal(Problems.of(Objects.requireNonNull(failure))
                                .details()
                                .toByteString())
                        .build()
                : outcome.setReceipt(receipt).build();
    }

    private CompletionStage<Receipt> bounded(Bytes raw) {
        if (!places.tryAcquire()) {
            return CompletableFuture.failedFuture(Problem.of(
                    Code.FULL,
                    MAX_IN_FLIGHT + " messages are in progress on this node",
                    "send it again in a second, or to another node"));
        }
        CompletionStage<Receipt> answer;
        try {
            answer = checked(raw);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.whenComplete((receipt, failure) -> places.release());
    }

    private CompletionStage<Receipt> checked(Bytes raw) {
        long arrived = System.nanoTime();
        if (raw.size() > MessageCodec.maxSize()) {
            throw Problem.of(
                    Code.TOO_LARGE,
                    "the message has " + raw.size() + " bytes",
                    "send at most " + MessageCodec.maxSize() + "; put larger content as a blob and name it");
        }
        MessageCodec.Parsed parsed = MessageCodec.parse(raw, network);
        if (parsed instanceof MessageCodec.Refused refused) {
            throw Problem.of(refused.refusal());
        }
        var message = (MessageCodec.Accepted) parsed;
        long late = message.input()
                .turn()
                .map(turn -> clock.millis() - turn.expiresMillis())
                .orElse(-1L);
        if (late >= 0) {
            throw Problem.of(
                    Code.EXPIRED,
                    "the message expired " + late + " ms ago",
                    "sign it again with a later Expires; its nonce is still free unless the log shows it");
        }
        Identity signer = message.input().sender();
        if (!signers.has(signer)) {
            throw Problem.of(
                    Status.Code.RESOURCE_EXHAUSTED,
                    Problem.TOO_MANY_REQUESTS,
                    signer + " sends more than " + signers.perSecond() + " messages a second",
                    "send fewer, or ask the node's operator to raise the limit"
                            + " (autonet.gateway.messages-per-signer)");
        }
        Hash id = message.input().id();
        ProcessId target = message.target(network);
        MessageLog.taken(id, target);
        Supplier<CompletionStage<computer.autonet.protocol.process.Receipt>> submission =
                () -> foundings.admit(message).thenCompose(admitted -> log.submit(message));
        boolean reply = message.input().command() instanceof MarketCommand.Answer
                || message.input().command() instanceof MarketCommand.Decline;
        return backpressure
                .map(pacing -> pacing.pace(signer, target.kind(), reply, submission))
                .orElseGet(submission)
                .whenComplete((receipt, failure) -> durations.accept(System.nanoTime() - arrived))
                .exceptionallyCompose(failure -> {
                    // Once: a fault of the program gets its number in the log here (GATE-05).
                    Problem why = Problems.of(failure);
                    MessageLog.refused(id, target, why.reason());
                    return CompletableFuture.failedFuture(why);
                })
                .thenApply(receipt -> {
                    // Not before its signature was found right: nobody uses up what another may send.
                    signers.take(signer);
                    return toProto(message, receipt);
                });
    }

    private static Receipt toProto(MessageCodec.Accepted message, computer.autonet.protocol.process.Receipt receipt) {
        return Receipt.newBuilder()
                .setProcess(Ids.toProto(receipt.process()))
                .setSlot(receipt.slot())
                .setTimestampMillis(receipt.timestampMillis())
                .setEntryHash(Ids.bytes(receipt.entryHash()))
                .setMessageId(Ids.bytes(message.input().id()))
                .addAllCreated(receipt.created().stream().map(Ids::toProto).toList())
                .build();
    }
}
