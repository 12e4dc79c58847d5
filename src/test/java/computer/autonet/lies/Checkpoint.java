package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.TrustedCheckpoint;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CertifiedAnswers;
import computer.autonet.codec.CheckpointProof;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.testkit.ManualLedger;
import computer.autonet.v1.ProofQuery;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** A signed checkpoint with all the states that it covers. Unlike a {@code Certifier} it is immutable, so forks can share it. */
record Checkpoint(SignedCertificate signed, CertifiedHeads heads, Map<ProcessId, ProcessState<?>> states) {
    private static final ProcessId COMMITTEE = ProcessId.committee(Cast.GENESIS.networkId());
    private static final Map<String, Secp256k1Key> CHAIN_KEYS = new ConcurrentHashMap<>();

    /** Has the validators propose, approve and sign the present states, under the committee's rules. */
    static Checkpoint make(ManualLedger ledger, Map<Hash, byte[]> blobs, CertifiedHeads before) {
        Map<ProcessId, ProcessState<?>> states = new HashMap<>();
        var grown = new TreeMap<ProcessId, LogHead>();
        for (ProcessId id : ledger.processes()) {
            ProcessState<?> state = ledger.process(id);
            states.put(id, state);
            if (state.nextSlot() > before.entries(id)) {
                grown.put(id, CertifiedLogs.headOf(state));
            }
        }
        CommitteeState committee = committee(ledger);
        var batch = new Batch(
                Cast.GENESIS.networkId(),
                committee.certification().number(),
                ledger.nowMillis,
                committee.beacon(),
                Cast.GENESIS.law(),
                grown);
        byte[] content = BatchCodec.encode(batch);
        blobs.put(Hash.digest(content), content);
        Certificate next =
                CertifiedHeads.next(before, batch, committee.certification().parent(), BlobId.of(content));
        ledger.submit(Cast.key(Cast.VALIDATOR), COMMITTEE, new CommitteeCommand.Propose(next, ledger.nowMillis));
        vote(
                ledger,
                (open, member) -> !open.agreed() && !open.opinions().containsKey(member),
                name -> new CommitteeCommand.Approve(next.id(), 0));
        vote(
                ledger,
                (open, member) -> open.agreed(),
                name -> new CommitteeCommand.Sign(next.id(), signature(name, next)));
        ledger.settle();
        SignedCertificate signed = committee(ledger).certification().last().orElseThrow();
        assertThat(signed.certificate()).isEqualTo(next);
        return new Checkpoint(signed, before.with(batch), states);
    }

    private static void vote(
            ManualLedger ledger, BiPredicate<Candidate, Identity> needed, Function<String, CommitteeCommand> vote) {
        for (String name : Cast.NAMES) {
            Identity member = Cast.key(name).identity();
            CommitteeState state = committee(ledger);
            if (state.certification()
                            .open()
                            .filter(open -> needed.test(open, member))
                            .isPresent()
                    && state.electorate().contains(member)) {
                ledger.submit(Cast.key(name), COMMITTEE, vote.apply(name));
            }
        }
    }

    static CommitteeState committee(ManualLedger ledger) {
        return ledger.state(COMMITTEE, CommitteeState.class);
    }

    private static Bytes signature(String name, Certificate certificate) {
        return Bytes.of(CHAIN_KEYS
                .computeIfAbsent(name, any -> DerivedKeys.chain(Cast.key(name), Cast.account(name), 0))
                .signDigest(certificate.id().toArray()));
    }

    /** With one state replaced, and hashes recomputed up to a depth. */
    Checkpoint forged(ProcessState<?> state, Lie.Depth depth) {
        Map<ProcessId, ProcessState<?>> changed = new HashMap<>(states);
        changed.put(state.id(), state);
        CertifiedHeads rehashed = heads.with(Map.of(state.id(), CertifiedLogs.headOf(state)));
        return switch (depth) {
            case ANSWER -> this;
            case STATE -> new Checkpoint(signed, heads, changed);
            case PATH -> new Checkpoint(signed, rehashed, changed);
            case CHECKPOINT -> new Checkpoint(successor(rehashed), rehashed, changed);
        };
    }

    /** The liar signs it in the validator's name. */
    private SignedCertificate successor(CertifiedHeads rehashed) {
        Certificate real = signed.certificate();
        var next = new Certificate(
                real.number() + 1,
                real.id(),
                real.logRoot(),
                Tables.root(rehashed.states(), (process, root) -> root.toArray()),
                real.withdrawalRoot(),
                real.entries(),
                real.batch());
        return new SignedCertificate(
                next,
                signed.atMillis(),
                new TreeMap<>(Map.of(Cast.key(Cast.VALIDATOR).identity(), signature(Cast.LIAR, next))));
    }

    TrustedCheckpoint trusted() {
        return new TrustedCheckpoint(
                signed.certificate().id(),
                Ids.bytes(CheckpointProof.encode(signed, Tables.at(states, COMMITTEE), heads)));
    }

    /** Proves the states of {@code shown}, under this checkpoint unless that has its own signatures. */
    ByteString answer(ProofQuery query, Checkpoint shown) {
        Checkpoint root = shown.signed.equals(signed) ? this : shown;
        Certificate certificate = root.signed.certificate();
        var answer = CertifiedAnswers.write(query, shown.heads, id -> Tables.at(shown.states, id))
                .setNumber(certificate.number());
        if (!query.getKnownCheckpoint().equals(Ids.bytes(certificate.id()))) {
            answer.setCheckpoint(Ids.bytes(root.trusted().validators()));
        }
        return answer.build().toByteString();
    }
}
