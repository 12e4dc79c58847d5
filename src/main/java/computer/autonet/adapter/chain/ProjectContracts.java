package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.BoundProject;
import computer.autonet.adapter.chain.contract.ModelShardRegistry;
import computer.autonet.adapter.chain.contract.RoundRegistry;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.FinalRound;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;

/** Cluster projects on the chain: recorded rounds, {@code BoundProject} contracts and registered shards. */
public final class ProjectContracts {
    private final BridgeConnection link;
    private final RoundRegistry rounds;

    public ProjectContracts(BridgeConnection link) {
        this.link = link;
        this.rounds = link.load(RoundRegistry::load, EvmWords.hex(link.contracts.rounds()));
    }

    /** Proves a round under the withdrawal tree of a final epoch. Returns false if it was recorded before. */
    public boolean recordRound(long epoch, long index, FinalRound round, MerkleTree tree) {
        if (link.call(rounds.isRecorded(round.project().toArray(), BigInteger.valueOf(round.round())))) {
            return false;
        }
        var record = new RoundRegistry.RoundRecord(
                BigInteger.valueOf(index),
                round.project().toArray(),
                BigInteger.valueOf(round.round()),
                round.base().hash().toArray(),
                round.model().hash().toArray(),
                round.paid().units(),
                round.slashed().units());
        link.call(rounds.recordRound(
                BigInteger.valueOf(epoch), record, BigInteger.valueOf(tree.size()), BridgeAbi.path(tree, index)));
        return true;
    }

    /** Deploys a contract that the wallet owns, which sells up to {@code cap} project tokens for one ATN each. */
    public Bytes deploy(Hash project, String name, String symbol, Amount cap, Amount advance) {
        var terms = new BoundProject.ProjectTerms(
                name,
                symbol,
                EvmWords.hex(link.address()),
                link.token.getContractAddress(),
                EvmWords.hex(link.contracts.tasks()),
                EvmWords.hex(link.contracts.rewards()),
                BigInteger.ONE,
                cap.units());
        return BridgeAbi.address(link.call(BoundProject.deploy(
                        link.chain.web3j(),
                        link.sender,
                        BridgeAbi.GAS,
                        terms,
                        rounds.getContractAddress(),
                        project.toArray(),
                        project.toArray(),
                        advance.units()))
                .getContractAddress());
    }

    private BoundProject at(Bytes contract) {
        return link.load(BoundProject::load, EvmWords.hex(contract));
    }

    /** Whether the contract says that it belongs to this project and bridge. Its code is not compared. */
    public boolean isBound(Bytes contract, Hash project) {
        BridgeConnection.requireCode(link.chain, contract);
        return Hash.of(link.call(at(contract).clusterProject())).equals(project)
                && Hash.of(link.call(at(contract).escrowIdentity())).equals(project)
                && BridgeAbi.address(link.call(at(contract).registry())).equals(link.contracts.rounds());
    }

    public Bytes owner(Bytes contract) {
        return BridgeAbi.address(link.call(at(contract).owner()));
    }

    public Bytes token(Bytes contract) {
        return BridgeAbi.address(link.call(at(contract).token()));
    }

    public Amount advance(Bytes contract) {
        return new Amount(link.call(at(contract).advanceWei()));
    }

    public Hash matureModel(Bytes contract) {
        return Hash.of(link.call(at(contract).matureModelId()));
    }

    public long modelVersion(Bytes contract) {
        return link.number(at(contract).modelVersion());
    }

    /** The round's number becomes the model's version. */
    public void setMatureModel(Bytes contract, int round, BlobId model) {
        byte[] word = ByteBuffer.allocate(Hash.SIZE)
                .putInt(Hash.SIZE - Integer.BYTES, round)
                .array();
        link.call(at(contract)
                .setMatureModel(
                        BigInteger.valueOf(round),
                        model.hash().toArray(),
                        word,
                        new BoundProject.ModelCertificate(BigInteger.ZERO, List.of(), List.of())));
    }

    public void invest(Bytes contract, Amount amount) {
        link.approve(EvmWords.hex(contract), amount.units());
        link.call(at(contract).invest(amount.units(), amount.units()));
    }

    /** Deposits as much of the investments as the contract allows now, and returns that. */
    public Amount forward(Bytes contract) {
        var amount = new Amount(link.call(at(contract).forwardableWei()));
        if (amount.isZero() || !amount.covers(new BridgeFunds(link).minimumDeposit())) {
            return Amount.ZERO;
        }
        link.call(at(contract).forward());
        return amount;
    }

    /** Registers a model's shards (STOR-04) unless the wallet has done so, and returns their id in the registry. */
    public Hash registerShards(Hash root, int needed, int total) {
        ModelShardRegistry registry = link.load(ModelShardRegistry::load, EvmWords.hex(link.contracts.shards()));
        byte[] id = link.call(registry.modelId(
                root.toArray(), BigInteger.valueOf(needed), BigInteger.valueOf(total), EvmWords.hex(link.address())));
        if (link.call(registry.modelOf(id)).n.signum() == 0) {
            link.call(registry.register(root.toArray(), BigInteger.valueOf(needed), BigInteger.valueOf(total)));
        }
        return Hash.of(id);
    }
}
