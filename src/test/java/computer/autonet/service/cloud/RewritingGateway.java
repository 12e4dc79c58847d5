package computer.autonet.service.cloud;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.testkit.ManualGateway;
import computer.autonet.testkit.ManualLedger;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves logs with any events and a fitting hash chain, as a holder of the validators' keys could certify them. */
final class RewritingGateway extends ManualGateway {
    private final ManualLedger ledger;
    private @Nullable Function<Event, Stream<Event>> forger;

    RewritingGateway(ManualLedger ledger, Map<Hash, byte[]> blobs) {
        super(ledger, blobs);
        this.ledger = ledger;
    }

    void rewrite(Function<Event, Stream<Event>> events) {
        forger = events;
    }

    /** A forger keeps the provider from giving up its lease, and so can try again. */
    @Override
    protected Optional<Outcome> offer(ProcessId target, Input input) {
        return forger == null
                ? super.offer(target, input)
                : Optional.of(new Outcome.Refused(new Refusal(Code.WRONG_PHASE, "not now", "try later")));
    }

    @Override
    protected Optional<Bytes> entry(ProcessId process, long slot) {
        if (forger == null) {
            return super.entry(process, slot);
        }
        Hash previous = process.hash();
        for (var stored : ledger.host(process).journal) {
            Draft real = stored.draft();
            var draft = new Draft(
                    real.slot(),
                    real.epoch(),
                    real.timestampMillis(),
                    real.law(),
                    real.input(),
                    real.events().stream().flatMap(forger).toList(),
                    real.bounced(),
                    real.extendedMillis(),
                    real.outbox(),
                    real.mark());
            SealedEntry forged = EntryCodec.seal(process, draft, previous);
            if (real.slot() == slot) {
                return Optional.of(forged.stored());
            }
            previous = forged.hash();
        }
        return Optional.empty();
    }
}
