package computer.autonet.app;

import com.google.protobuf.ByteString;
import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Replica;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CertifiedAnswers;
import computer.autonet.codec.CheckpointProof;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.committee.ValidatorStakes;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.ProofQuery;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A made-up network with one identity and one checkpoint, so that {@link CdsWarmup} reaches the classes that check proofs. */
final class WarmupNetwork {
    private final Secp256k1Key key =
            Secp256k1Key.ofSeed(Hash.digest("rehearsal").toArray());
    final Identity owner = key.identity();
    final Genesis genesis = new Genesis(
            "rehearsal",
            KnownVersions.latest(),
            1,
            new TreeMap<>(Map.of(owner, Amount.ofTokens(1))),
            Tables.empty(),
            owner,
            List.of(owner));
    private final ProcessState<?> committee = begun(ProcessId.committee(genesis.networkId()));
    private final ProcessState<?> account = begun(ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), owner.address()));
    private final ProcessState<?> solver = begun(ProcessId.owned(Kind.SOLVER, genesis.networkId(), owner.address()));
    private final Batch batch;
    private final SignedCertificate signed;

    WarmupNetwork() {
        var validators = (CommitteeState) committee.domain();
        batch = new Batch(
                genesis.networkId(),
                1,
                System.currentTimeMillis(),
                validators.beacon(),
                genesis.law(),
                new TreeMap<>(Map.of(
                        committee.id(),
                        CertifiedLogs.headOf(committee),
                        account.id(),
                        CertifiedLogs.headOf(account),
                        solver.id(),
                        CertifiedLogs.headOf(solver))));
        Certificate certificate = CertifiedHeads.next(
                CertifiedHeads.NONE, batch, Certificate.NO_PARENT, BlobId.of(BatchCodec.encode(batch)));
        signed = new SignedCertificate(
                certificate,
                batch.atMillis(),
                new TreeMap<>(
                        Map.of(owner, Bytes.of(key.signDigest(certificate.id().toArray())))));
        // The commands trust this checkpoint by its id, and would not reach the check of signatures.
        var unused =
                ValidatorStakes.of(validators.members(), validators.epoch()).vouchFor(signed);
    }

    /** The initial state, as if the log had one entry. */
    private ProcessState<?> begun(ProcessId id) {
        ProcessState<?> first = Replica.of(id, genesis).process();
        return new ProcessState<>(
                id,
                first.law(),
                1,
                first.epoch(),
                first.timestampMillis(),
                first.head(),
                first.nonces(),
                first.applied(),
                first.received(),
                first.sent(),
                first.domain());
    }

    /** Saves a profile that requires proofs. */
    void saveProfile(ProfileStore store, String name, HostPort gateway) throws IOException {
        try (var unused = store.lock()) {
            ProfilePins.of(store, name).reset(genesis.networkId(), true);
            store.write(new Profile(
                    name,
                    List.of(gateway),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(signed.certificate().id()),
                    Optional.empty(),
                    Optional.empty()));
        }
    }

    GetNetworkResponse description() {
        return GetNetworkResponse.newBuilder()
                .setNetworkId(Ids.bytes(genesis.networkId()))
                .setName(genesis.name())
                .setTimeDivisor(genesis.timeDivisor())
                .setTreasury(Ids.bytes(owner.address()))
                .setGenesis(ByteString.copyFromUtf8(GenesisCodec.toJson(genesis)))
                .setNowMillis(batch.atMillis())
                .build();
    }

    GetBlobResponse batchBlob() {
        ByteString content = ByteString.copyFrom(BatchCodec.encode(batch));
        return GetBlobResponse.newBuilder()
                .setSize(content.size())
                .setChunk(content)
                .build();
    }

    GetCertifiedStateResponse prove(ProofQuery query) {
        CertifiedHeads heads = CertifiedHeads.NONE.with(batch);
        var answer = CertifiedAnswers.write(query, heads, id -> id.equals(solver.id()) ? solver : account)
                .setNumber(batch.number())
                .setCheckpoint(CheckpointProof.encode(signed, committee, heads));
        return GetCertifiedStateResponse.newBuilder()
                .setServesProofs(true)
                .setProof(answer.build().toByteString())
                .build();
    }
}
