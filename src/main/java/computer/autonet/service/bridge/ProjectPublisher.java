package computer.autonet.service.bridge;

import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.ProjectContracts;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.port.training.ProjectName;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.v1.StatBlobRequest;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** BRIDGE-15: puts one cluster project on the chain: its contract, final rounds, mature model and shards. */
public final class ProjectPublisher {
    /** The symbol of a project's token, unless its owner chooses one. */
    public static final String SYMBOL = "PT";

    /**
     * The result of {@link #record}.
     *
     * @param proved how many rounds were newly recorded
     * @param mature whether the round's model is the contract's mature model
     * @param shards the model's id in {@code ModelShardRegistry}
     */
    public record Publication(
            FinalRound round, int proved, Bytes contract, boolean mature, Hash shards, Amount forwarded) {}

    private final Session session;
    private final BridgeLog log;
    private final BridgeConnection link;
    private final ProjectContracts chain;
    private final ProcessId project;
    private final ProjectState.Founded state;
    private final WorkStore deployed;

    /** @param folder remembers the contracts that were deployed from it */
    public ProjectPublisher(Session session, BridgeLog log, BridgeConnection link, ProcessId project, Path folder) {
        this.session = session;
        this.log = log;
        this.link = link;
        this.chain = new ProjectContracts(link);
        this.project = project;
        this.state = session.created(project, ProjectState.Founded.class)
                .orElseThrow(() -> CliException.users(
                        "NO_SUCH_PROCESS", "there is no " + project, "look up its id with project list"));
        this.deployed = new WorkFolder(folder.resolve("projects"));
    }

    private String key() {
        return log.id().hash().toHex() + "-" + project.hash().toHex();
    }

    public Optional<Bytes> knownContract() {
        return deployed.load(key()).map(Bytes::of);
    }

    /** Deploys the project's contract. By default it sells tokens for the rounds that are left, and advances one round's reward. */
    public Bytes offer(String symbol, Optional<Amount> cap, Optional<Amount> advance) {
        Amount reward = state.terms().reward();
        int left = isComplete() ? 0 : state.terms().rounds() - state.countedRounds();
        Bytes contract = chain.deploy(
                project.hash(),
                ProjectName.display(state.terms().name()),
                symbol,
                cap.orElse(reward.share(left, 1)),
                advance.orElse(reward.covers(Amount.ofTokens(1)) ? reward : Amount.ofTokens(1)));
        deployed.save(key(), contract.toArray());
        return contract;
    }

    /** Buys project tokens, and returns what was forwarded to the cluster's escrow. */
    public Amount invest(Bytes contract, Amount amount) {
        requireBound(contract);
        if (isComplete()) {
            throw CliException.users(
                    "PROJECT_COMPLETE",
                    project.brief() + " has no rounds left to pay for",
                    "invest in a running project");
        }
        chain.invest(contract, amount);
        return forward(contract);
    }

    /**
     * Records the newest and the best of the rounds that a final checkpoint covers, and publishes the best model (BEST-04).
     *
     * @param named the project's contract; by default the one that was deployed from this folder, or a new one
     * @param all whether to record the earlier rounds too, so that their pay counts for forwarding
     */
    public Publication record(Optional<Bytes> named, boolean all) {
        named.ifPresent(this::requireBound);
        BridgeProofs.FinalTree proof = new BridgeProofs(log, link).finalTree();
        List<Map.Entry<Long, FinalRound>> rounds = log.last().rounds().entrySet().stream()
                .filter(row -> row.getKey() < proof.tree().size()
                        && row.getValue().project().equals(project.hash()))
                .toList();
        if (rounds.isEmpty()) {
            throw CliException.users(
                    "NOT_FINAL",
                    "no final checkpoint covers a round of " + project.brief(),
                    "retry two checkpoints and one challenge window after a round is final");
        }
        FinalRound newest = rounds.get(rounds.size() - 1).getValue();
        FinalRound best = best(
                state.ranking().rounds(),
                rounds.stream().map(Map.Entry::getValue).toList());
        int proved = 0;
        for (Map.Entry<Long, FinalRound> row : rounds) {
            if (all || row.getValue().equals(best) || row.getValue().equals(newest)) {
                proved += chain.recordRound(proof.epoch(), row.getKey(), row.getValue(), proof.tree()) ? 1 : 0;
            }
        }
        Bytes contract =
                named.or(this::knownContract).orElseGet(() -> offer(SYMBOL, Optional.empty(), Optional.empty()));
        if (chain.owner(contract).equals(link.address()) && chain.modelVersion(contract) < best.round()) {
            chain.setMatureModel(contract, best.round(), best.model());
        }
        return new Publication(
                best,
                proved,
                contract,
                chain.matureModel(contract).equals(best.model().hash()),
                registerShards(best.model()),
                forward(contract));
    }

    /** The anchored round that ranks first, or the newest if none is ranked. */
    static FinalRound best(List<Integer> ranking, List<FinalRound> anchored) {
        return ranking.stream()
                .flatMap(number -> anchored.stream().filter(round -> round.round() == number))
                .findFirst()
                .orElse(anchored.get(anchored.size() - 1));
    }

    /** The project's result so far, which may not be anchored yet. */
    public int resultRound() {
        return state.ranking().best();
    }

    /** A complete project's escrow pays no more rounds: investors' ATN would go to its owner. */
    private Amount forward(Bytes contract) {
        return isComplete() || !log.last().isActive() ? Amount.ZERO : chain.forward(contract);
    }

    private boolean isComplete() {
        return state.stage() instanceof Stage.Complete || state.hasStoppedEarly();
    }

    private void requireBound(Bytes contract) {
        if (!chain.isBound(contract, project.hash())) {
            throw CliException.users(
                    "CONTRACT_MISMATCH",
                    EvmWords.hex(contract) + " is not bound to " + project.brief() + " on this bridge",
                    "ask the project's owner for its contract");
        }
    }

    /** The shards that providers keep, or two whole copies for a model that is not erasure-coded. */
    private Hash registerShards(BlobId model) {
        var spread = session.await(session.gateway()
                        .statBlob(StatBlobRequest.newBuilder()
                                .setId(Ids.bytes(model.hash()))
                                .build()))
                .getBlobsList();
        if (!spread.isEmpty()) {
            var blob = spread.get(0);
            return chain.registerShards(Ids.hash(blob.getRoot()), blob.getData(), blob.getData() + blob.getParity());
        }
        byte[] content = session.awaitTransfer(session.client().getBlob(model));
        var layout = new Layout(content.length, Policy.TWO_COPIES);
        var code = new StripeCode(layout.policy());
        Hash copy = ShardTree.of(IntStream.range(0, layout.stripes())
                        .mapToObj(stripe -> {
                            int start = stripe * Layout.SEGMENT;
                            return ShardTree.segment(code.segments(
                                            Arrays.copyOfRange(content, start, start + layout.bytesIn(stripe)))[0]);
                        })
                        .toList())
                .root();
        return chain.registerShards(
                new Manifest(model, layout.size(), layout, List.of(copy, copy), List.of(), Zones.ANY).root(), 1, 2);
    }
}
