package computer.autonet.app.bench;

import computer.autonet.adapter.keystore.IdCertificates;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.identity.IdChainVerifier;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.StateCodec;
import computer.autonet.codec.StateProof;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidEvent;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Turn;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Measures the CPU time of checking and of revoking an Auto ID, in a small and a large tree. A check builds and verifies the rows'
 * proofs and validates the chain. A revocation verifies one signature, then decides, seals and applies the entry and hashes the state.
 */
final class IdentityBenchmark implements Benchmark {
    private static final int FEW = 100;
    private static final int MANY = 100_000;
    private static final int SAMPLES = FEW - 1;
    private static final long NOW = 1_000_000;
    private static final long END = 2 * NOW;

    private final Ed25519Key owner = key("");
    private final Genesis genesis = new Genesis(
            "bench",
            KnownVersions.latest(),
            1,
            Tables.with(Tables.empty(), owner.identity(), Amount.ofTokens(1)),
            Tables.empty(),
            owner.identity(),
            List.of(owner.identity()));
    private final ProcessId id = new ProcessId(AutoidRules.KIND, Hash.digest("bench"));

    @Override
    public String name() {
        return "identity";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) {
        Tree<?, ?, ?> few = tree(KindCodec.of(AutoidRules.KIND), FEW);
        Tree<?, ?, ?> many = tree(KindCodec.of(AutoidRules.KIND), MANY);
        var figures = new TreeMap<String, Object>();
        compare(figures, "check", few::check, many::check, seconds);
        compare(figures, "revoke", few::revoke, many::revoke, seconds);
        return figures;
    }

    /** Alternates between the trees, so that both run the same compiled code. */
    private static void compare(
            Map<String, Object> figures, String name, IntConsumer few, IntConsumer many, int seconds) {
        var unused = micros(few) + micros(many);
        double small = 0;
        double large = 0;
        int passes = 0;
        for (; small + large < seconds * 1e6; passes++) {
            small += micros(few);
            large += micros(many);
        }
        figures.put(name + "Micros100Rows", small / passes / SAMPLES);
        figures.put(name + "Micros100000Rows", large / passes / SAMPLES);
        figures.put(name + "Ratio", large / small);
    }

    private static double micros(IntConsumer operation) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        IntStream.range(0, SAMPLES).forEach(operation);
        return (threads.getCurrentThreadCpuTime() - start) / 1e3;
    }

    private static Ed25519Key key(String path) {
        return Ed25519Key.ofSeed(Hash.digest("autonet/bench/identity" + path).toArray());
    }

    private IdCertificates.Subject subject(String path) {
        return new IdCertificates.Subject(
                new AutoId(id, path).spiffeUri(genesis.networkId()),
                "bench",
                key(path).owner(),
                path.isEmpty());
    }

    /** Only the sampled rows need real keys and certificates. */
    private AutoidState populate(int rows) {
        AutoidState state = AutoidState.NONE;
        for (int index = -1; index < rows - 1; index++) {
            String path = index < 0 ? "" : "/" + index;
            Bytes key = index < SAMPLES ? key(path).owner() : Hash.digest(path).bytes();
            state = new AutoidEvent.Issued(IdRow.of(path, "bench", HolderKind.AGENT, index < 0, key)).evolve(state);
            if (index < SAMPLES) {
                Bytes certificate = IdCertificates.sign(
                        subject(path),
                        subject(""),
                        owner,
                        List.of(),
                        Instant.ofEpochMilli(NOW),
                        Instant.ofEpochMilli(END));
                state = new AutoidEvent.Certified(path, certificate, END, 1).evolve(state);
            }
        }
        return state;
    }

    private <S, C extends Command, E extends Event> Tree<S, C, E> tree(KindCodec<S, C, E> kind, int rows) {
        return new Tree<>(
                kind.kernel(genesis, (command, context) -> Optional.empty()),
                kind.stateFromProto(kind.stateToProto(populate(rows))));
    }

    private final class Tree<S, C extends Command, E extends Event> {
        private final Kernel<S, C, E> kernel;
        private final ProcessState<S> state;
        private final byte[] signature = owner.sign(id.hash().toArray());

        Tree(Kernel<S, C, E> kernel, S domain) {
            this.kernel = kernel;
            ProcessState<S> fresh = kernel.initial(id);
            state = new ProcessState<>(
                    id,
                    fresh.law(),
                    fresh.nextSlot(),
                    fresh.epoch(),
                    fresh.timestampMillis(),
                    fresh.head(),
                    fresh.nonces(),
                    fresh.applied(),
                    fresh.received(),
                    fresh.sent(),
                    domain);
            StateCodec.root(state);
        }

        void check(int index) {
            IdRow row = Tables.at(((AutoidState) state.domain()).rows(), Hash.digest("/" + index));
            var unused = new IdChainVerifier(
                            genesis.networkId(), holder -> IdLineage.of(holder.path(), this::provenRow))
                    .verify(List.of(IdChainVerifier.recorded(row)), NOW);
        }

        private Optional<IdRow> provenRow(Hash key) {
            return StateProof.of(state, "domain.rows", key.bytes())
                    .map(proof -> Tables.at(((AutoidState) proof.check().state().domain()).rows(), key));
        }

        void revoke(int index) {
            if (!owner.scheme().verify(owner.owner().toArray(), id.hash().toArray(), signature)) {
                throw new IllegalStateException("the benchmark's signature is invalid");
            }
            var input = new Input.Signed(
                    id.hash(),
                    owner.identity(),
                    Optional.of(new Turn(1, NOW + 1_000)),
                    new AutoidCommand.Revoke("/" + index),
                    Bytes.EMPTY);
            var outcome = (Outcome.Record) kernel.decide(state, input, NOW, 1);
            var entry = EntryCodec.seal(id, outcome.draft(), state.head());
            StateCodec.root(kernel.evolve(state, entry.draft(), entry.hash()));
        }
    }
}
