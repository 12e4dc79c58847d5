package computer.autonet.audit;

import computer.autonet.codec.CertifiedAnswers;
import computer.autonet.codec.EntryCodec;
import java.nio.file.Files;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.codec.GenesisCodec;
import java.util.HashSet;
import java.io.IOException;
import computer.autonet.codec.Ids;
import computer.autonet.base.Kind;
import java.util.List;
import java.nio.file.Path;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.ProofQuery;
import computer.autonet.client.Replica;
import java.util.Set;
import computer.autonet.codec.StateCodec;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static computer.autonet.audit.Version2LogsTest.read;

/** Proves the states of released logs, which have every kind of process in most of its phases. */
@Tag("faults")
class RecordedProofsTest {
    @Test
    void proof03AProvedPageEqualsTheGatewaysForEveryKind() throws IOException {
        Set<Kind> kinds = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources/logs"))) {
            for (Path recording : files.filter(file -> file.toString().matches(".*v[234].[^/]*zip")).sorted().toList()) {
                kinds.addAll(read(recording, RecordedProofsTest::proveAll));
            }
        }
        assertThat(kinds).hasSizeGreaterThan(15);
    }

    private static List<Kind> proveAll(ExportFolder export) {
        LogSource logs = new ExportSource(export);
        Genesis genesis = GenesisCodec.fromJson(logs.genesisJson());
        for (ProcessId process : logs.processes()) {
            Replica replica = Replica.of(process, genesis);
            prove(replica.process());
            logs.entries(process, 0).stream().limit(40).forEach(stored -> {
                replica.take(EntryCodec.read(process, stored));
                prove(replica.process());
            });
        }
        return logs.processes().stream().map(ProcessId::kind).toList();
    }

    private static void prove(ProcessState<?> state) {
        var query = ProofQuery.newBuilder().setProcess(Ids.toProto(state.id())).setMaxRows(1_000).build();
        assertThat(CertifiedAnswers.State.of(state, query).domain())
                .isEqualTo(StateCodec.domain(state.id().kind(), StateCodec.parts(state).domain(0, 1_000)));
    }
}
