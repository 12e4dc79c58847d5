package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.ProcessView;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestSystems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** A committee's log in which a certificate is proposed each 100 ms, and made 50 ms later; the second is first dropped. */
class HeightsTest {
    private static final Hash NETWORK = Settlers.GENESIS.networkId();
    private static final ProcessId COMMITTEE = ProcessId.committee(NETWORK);

    private final List<SealedEntry> log = new ArrayList<>();
    private ProcessState<?> state = initial(kernel());

    private static Kernel<?, ?, ?> kernel() {
        return KindCodec.of(Kind.COMMITTEE).kernel(Settlers.GENESIS, new ConstitutionGuard());
    }

    private static ProcessState<?> initial(Kernel<?, ?, ?> kernel) {
        return kernel.initial(COMMITTEE);
    }

    private void record(long millis, Event event) {
        var draft = new Draft(
                log.size(),
                1,
                millis,
                log.isEmpty() ? Optional.of(Law.FIRST) : Optional.empty(),
                new Input.Tick(millis),
                List.of(event),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty());
        SealedEntry entry = EntryCodec.seal(COMMITTEE, draft, state.head());
        log.add(entry);
        state = evolved(kernel(), entry);
    }

    @SuppressWarnings("unchecked") // the state is of this kernel's kind
    private <S> ProcessState<S> evolved(Kernel<S, ?, ?> kernel, SealedEntry entry) {
        return kernel.evolve((ProcessState<S>) state, entry.draft(), entry.hash());
    }

    private void propose(long number, long millis) {
        var certificate = new Certificate(
                number,
                Certificate.NO_PARENT,
                Hash.digest("logs"),
                Hash.digest("states"),
                Certificate.NO_WITHDRAWALS,
                1,
                new BlobId(Hash.digest("batch")));
        record(millis, new CommitteeEvent.Proposed(certificate, new Identity(Hash.digest("member")), millis, millis));
    }

    @Test
    void aMessageHasTheNumberOfTheLastCertificateBeforeIt() {
        ActorSystem system = TestSystems.classic("heights");
        try {
            var access = new ScriptedLog();
            access.entries = slot ->
                    Source.from(log.stream().skip(slot).map(SealedEntry::stored).toList());
            access.query = process -> CompletableFuture.completedFuture(new ProcessView(
                    log.size(),
                    state.head(),
                    state.head(),
                    0,
                    0,
                    StateCodec.parts(state).domain(0, 0)));
            var heights = new Heights(access, Materializer.createMaterializer(system), NETWORK);
            assertThat(Local.await(heights.at(5), 60)).isZero();
            for (int number = 1; number <= 20; number++) {
                propose(number, number * 100L);
                if (number == 2) {
                    record(210, new CommitteeEvent.Dropped());
                    propose(number, 220);
                }
                record(number * 100L + 50, new CommitteeEvent.Certified(new BlobId(Hash.digest("batch"))));
            }
            for (int millis = 5; millis < 2_400; millis += 10) {
                long made = Math.max(0, Math.min(20, (millis - 50) / 100));
                assertThat(Local.await(heights.at(millis), 60))
                        .as("at %s", millis)
                        .isEqualTo(made);
            }
        } finally {
            system.terminate();
        }
    }
}
