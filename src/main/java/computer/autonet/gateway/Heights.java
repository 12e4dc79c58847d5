package computer.autonet.gateway;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.process.Event;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;

/** What other networks call the height of their blocks: here the number of the last certificate that there was at a time. */
public final class Heights {
    /** While one certificate was the last. */
    private record Span(long fromMillis, long untilMillis, long height) {
        boolean has(long millis) {
            return fromMillis <= millis && millis < untilMillis;
        }
    }

    private final ProcessAccess log;
    private final Materializer materializer;
    private final ProcessId committee;

    /** Neighbouring messages mostly have the same. */
    private volatile Span last = new Span(0, 0, 0);

    Heights(ProcessAccess log, Materializer materializer, Hash network) {
        this.log = log;
        this.materializer = materializer;
        this.committee = ProcessId.committee(network);
    }

    /** 0 before the first certificate. */
    public CompletionStage<Long> at(long millis) {
        Span known = last;
        if (known.has(millis)) {
            return CompletableFuture.completedFuture(known.height());
        }
        return log.query(committee, Question.rows(0, 0)).thenCompose(now -> {
            var state = (CommitteeState)
                    KindCodec.of(committee.kind()).stateFromProto(StateCodec.domain(committee.kind(), now.domain()));
            return slotAfter(millis, 0, now.nextSlot())
                    .thenCompose(slot ->
                            heightBefore(slot, millis, state.certification().number()));
        });
    }

    /** The first slot whose entry is later, between two: halves what is between them. */
    private CompletionStage<Long> slotAfter(long millis, long from, long to) {
        if (from == to) {
            return CompletableFuture.completedFuture(from);
        }
        long middle = (from + to) >>> 1;
        return log.entries(committee, middle)
                .map(EntryCodec::read)
                .runWith(Sink.head(), materializer)
                .thenCompose(entry -> entry.draft().timestampMillis() > millis
                        ? slotAfter(millis, from, middle)
                        : slotAfter(millis, middle + 1, to));
    }

    /** @param next number of the certificate that will follow on all there are now */
    private CompletionStage<Long> heightBefore(long slot, long millis, long next) {
        var following = new Following();
        return log.entries(committee, slot)
                .map(EntryCodec::read)
                .takeWhile(following::needsMoreThan)
                .runWith(Sink.ignore(), materializer)
                .thenApply(done -> {
                    long height = following.proposed.orElse(next) - 1 - following.certified;
                    following.firstMillis.ifPresent(until -> last = new Span(millis, until, height));
                    return height;
                });
    }

    /** What came later: entries name the number of a certificate when it is proposed, and not when it is made. */
    private static final class Following {
        private OptionalLong proposed = OptionalLong.empty();
        private OptionalLong firstMillis = OptionalLong.empty();
        private long certified;

        boolean needsMoreThan(SealedEntry entry) {
            for (Event event : entry.draft().events()) {
                if (event instanceof CommitteeEvent.Proposed proposal && proposed.isEmpty()) {
                    proposed = OptionalLong.of(proposal.certificate().number());
                } else if (event instanceof CommitteeEvent.Certified) {
                    certified += proposed.isEmpty() ? 1 : 0;
                    if (firstMillis.isEmpty()) {
                        firstMillis = OptionalLong.of(entry.draft().timestampMillis());
                    }
                }
            }
            return proposed.isEmpty() || firstMillis.isEmpty();
        }
    }
}
