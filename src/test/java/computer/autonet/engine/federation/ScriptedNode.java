package computer.autonet.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationRules;
import computer.autonet.protocol.federation.FederationState;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.service.local.LocalFederation;
import computer.autonet.testkit.ManualLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** A federation on a {@link ManualLedger}, for members that run on the test's thread. A test may show them other logs. */
final class ScriptedNode {
    /** Thrown where a member would wait. The same call continues later. */
    static final class Waiting extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Waiting() {
            super("waiting", null, false, false);
        }
    }

    static final class MemoryStore implements WorkStore {
        final Map<String, byte[]> records = new HashMap<>();
        Runnable aroundWrite = () -> {};

        @Override
        public Optional<byte[]> load(String key) {
            return Optional.ofNullable(records.get(key)).map(byte[]::clone);
        }

        @Override
        public void save(String key, byte[] content) {
            if (!records.containsKey(key)) {
                aroundWrite.run();
                records.put(key, content.clone());
                aroundWrite.run();
            }
        }

        @Override
        public void remove(String key) {
            records.remove(key);
        }
    }

    final Study study;
    final Hash network;

    /** In the order of the study's members. */
    final List<SigningKey> keys;

    final List<Draft> log = new ArrayList<>();
    final Map<BlobId, byte[]> blobs;
    private final ProcessId federation;
    private final ManualLedger ledger;

    ScriptedNode(int members, int colluders, boolean waitsForAll) {
        ledger = new ManualLedger(LocalFederation.genesis(members));
        blobs = ledger.blobs;
        network = ledger.genesis.networkId();
        keys = IntStream.range(0, members)
                .mapToObj(LocalFederation::key)
                .sorted(Comparator.comparing(SigningKey::identity))
                .toList();
        study = new Study(
                StudySettings.ofTable("test", "y", List.of("no", "yes"), Optional.empty()),
                LocalFederation.identities(members),
                colluders,
                waitsForAll,
                Duration.ofMinutes(1));
        federation = FederationRules.id(network, study.nameHash());
        ledger.onEntry(entry -> {
            if (entry.process().equals(federation)) {
                log.add(entry.draft());
            }
        });
    }

    FederationState state() {
        return ledger.state(federation, FederationState.class);
    }

    Identity identity(int member) {
        return keys.get(member).identity();
    }

    /** An entry with a member's signed command, which no rule has judged. */
    Draft signed(int member, FederationCommand command, List<? extends Event> events) {
        return entry(ledger.sign(keys.get(member), federation, command), events);
    }

    static Draft entry(Input input, List<? extends Event> events) {
        return new Draft(
                1,
                1,
                0,
                Optional.empty(),
                input,
                List.copyOf(events),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty());
    }

    /** Logs a command if the rules accept it. */
    void submit(int member, FederationCommand command) {
        Outcome outcome = ledger.handle(federation, ledger.sign(keys.get(member), federation, command));
        if (outcome instanceof Outcome.Refused refused) {
            assertThat(refused.refusal().code()).isIn(Code.WRONG_PHASE, Code.ALREADY_DONE);
        }
    }

    /** Returns false if there is no deadline. */
    boolean passDeadline() {
        return ledger.tickNext();
    }

    /** A connection that shows this log, and hands commands to the test. */
    FederationLink link(List<Draft> shown, Consumer<FederationCommand> commands) {
        return new FederationLink() {
            private int next;

            @Override
            public List<Draft> newEntries() {
                List<Draft> entries = List.copyOf(shown.subList(next, shown.size()));
                next = shown.size();
                return entries;
            }

            @Override
            public void awaitEntry() {
                if (next == shown.size()) {
                    throw new Waiting();
                }
            }

            @Override
            public void submit(FederationCommand command) {
                commands.accept(command);
            }

            @Override
            public void upload(List<byte[]> uploaded) {
                uploaded.forEach(blob -> blobs.put(BlobId.of(blob), blob));
            }

            @Override
            public void download(List<BlobId> ids, long maxBytes, ObjIntConsumer<byte[]> reader) {
                for (int i = 0; i < ids.size(); i++) {
                    reader.accept(Tables.at(blobs, ids.get(i)), i);
                }
            }

            @Override
            public long bytesSent() {
                return 0;
            }

            @Override
            public long bytesReceived() {
                return 0;
            }

            @Override
            public void close() {}
        };
    }
}
