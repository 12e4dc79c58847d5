package computer.autonet.audit;

import static computer.autonet.audit.Version2LogsTest.read;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Replica;
import computer.autonet.codec.CertifiedAnswers;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.ProofQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Proves the states of released logs, once after each type of event. */
@Tag("faults")
class RecordedProofsTest {
    private final Set<Class<?>> provedEvents = new HashSet<>();

    @Test
    void proof03AProvedPageEqualsTheGatewaysForEveryKind() throws IOException {
        Set<Kind> kinds = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources/logs"))) {
            for (Path recording : files.filter(file -> file.toString().matches(".*v[234].[^/]*zip"))
                    .sorted()
                    .toList()) {
                kinds.addAll(read(recording, this::proveAll));
            }
        }
        assertThat(kinds).hasSizeGreaterThan(15);
    }

    private List<Kind> proveAll(ExportFolder export) {
        LogSource logs = new ExportSource(export);
        Genesis genesis = GenesisCodec.fromJson(logs.genesisJson());
        for (ProcessId process : logs.processes()) {
            Replica replica = Replica.of(process, genesis);
            logs.entries(process, 0).stream().limit(40).forEach(stored -> {
                SealedEntry entry = EntryCodec.read(process, stored);
                replica.take(entry);
                if (provedEvents.addAll(
                        entry.draft().events().stream().map(Object::getClass).toList())) {
                    prove(Replica.of(process, genesis).process());
                    prove(replica.process());
                }
            });
        }
        return logs.processes().stream().map(ProcessId::kind).toList();
    }

    private static void prove(ProcessState<?> state) {
        var query = ProofQuery.newBuilder()
                .setProcess(Ids.toProto(state.id()))
                .setMaxRows(1_000)
                .build();
        assertThat(CertifiedAnswers.State.of(state, query).domain())
                .isEqualTo(StateCodec.domain(
                        state.id().kind(), StateCodec.parts(state).domain(0, 1_000)));
    }
}
