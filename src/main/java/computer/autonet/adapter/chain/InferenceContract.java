package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.Project;
import computer.autonet.adapter.chain.contract.ProjectToken;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.law.Law;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.web3j.abi.EventEncoder;
import org.web3j.utils.Numeric;

/** The inference calls of a {@code Project} contract, and the income of its token. For one thread. */
public final class InferenceContract {
    private static final long BASIS_POINTS = 10_000;

    /** An open request. {@code pay} is the server's share of its price. */
    public record ChainRequest(BigInteger id, BlobId model, BlobId input, Amount pay) {}

    private final BridgeConnection link;
    private final ChainWallet wallet;
    private final Bytes address;
    private final Project project;
    private final SortedSet<BigInteger> unsettled = new TreeSet<>();
    private long nextBlock;

    /** {@code wallet} is the one that the connection sends with. */
    public InferenceContract(BridgeConnection link, ChainWallet wallet, Bytes address) {
        BridgeConnection.requireCode(link.chain, address);
        this.link = link;
        this.wallet = wallet;
        this.address = address;
        this.project = link.load(Project::load, EvmWords.hex(address));
        this.nextBlock = link.contracts.firstBlock();
    }

    /** As the owner, sets the price of a request, of which the token's holders get {@code royalty} millionths. */
    public void setTerms(Amount price, Duration timeout, long royalty) {
        long holders = royalty * BASIS_POINTS / Law.WHOLE;
        link.call(project.setInferenceTerms(
                price.units(),
                BigInteger.valueOf(timeout.toSeconds()),
                new Project.IncomeSplit(BigInteger.valueOf(BASIS_POINTS - holders), BigInteger.valueOf(holders))));
    }

    public void setServer(Bytes server, boolean allowed) {
        link.call(project.setServer(EvmWords.hex(server), allowed));
    }

    /** Whether the owner lets this wallet answer. */
    public boolean isServer() {
        return link.call(project.servers(own()));
    }

    private String own() {
        return EvmWords.hex(wallet.address());
    }

    /** The requests that are neither answered nor expired. */
    public List<ChainRequest> open() {
        var unused = link.finishPending();
        long height = link.chain.height();
        if (height >= nextBlock) {
            String topic = EventEncoder.encode(Project.INFERENCEREQUESTED_EVENT);
            link.chain.logsToHead(project.getContractAddress(), nextBlock, height).stream()
                    .filter(log -> log.getTopics().indexOf(topic) == 0)
                    .forEach(log -> unsettled.add(Project.getInferenceRequestedEventFromLog(log).requestId));
            nextBlock = Math.max(nextBlock, height + 1 - LogPager.MAX_LAG_BLOCKS);
        }
        BigInteger now = BigInteger.valueOf(link.chain.timestampSeconds());
        List<ChainRequest> open = new ArrayList<>();
        for (BigInteger id : List.copyOf(unsettled)) {
            Project.InferenceRequest request = link.call(project.requestOf(id));
            if (request.settled || request.expiresAt.compareTo(now) <= 0) {
                unsettled.remove(id);
            } else {
                open.add(new ChainRequest(
                        id,
                        new BlobId(Hash.of(request.modelId)),
                        new BlobId(Hash.of(request.inputId)),
                        new Amount(request.priceWei).share(request.split.serverBps.longValue(), BASIS_POINTS)));
            }
        }
        return open;
    }

    /** Leaves a request out of {@link #open} from now on. */
    public void ignore(ChainRequest request) {
        unsettled.remove(request.id());
    }

    public void fulfil(ChainRequest request, BlobId result) {
        Hash digest = Hash.digest(
                Hash.digest("autonet/inference/1").toArray(),
                word(BigInteger.valueOf(link.chain.chainId())),
                word(new BigInteger(1, address.toArray())),
                word(request.id()),
                request.model().hash().toArray(),
                request.input().hash().toArray(),
                result.hash().toArray());
        link.call(project.fulfil(
                request.id(), result.hash().toArray(), own(), wallet.key().signDigest(digest.toArray())));
    }

    private static byte[] word(BigInteger number) {
        return Numeric.toBytesPadded(number, Hash.SIZE);
    }

    /** Takes what the wallet has earned by answering. */
    public Amount withdrawEarnings() {
        var owed = new Amount(link.call(project.owedWei(own())));
        if (!owed.isZero()) {
            link.call(project.withdraw());
        }
        return owed;
    }

    private ProjectToken token() {
        return link.load(ProjectToken::load, link.call(project.token()));
    }

    /** Starts streaming the royalties that the bridge has paid to the token, and returns them. */
    public Amount streamRoyalties() {
        var arrived = new Amount(link.call(token().unsyncedWei()));
        if (!arrived.isZero()) {
            link.call(token().sync());
        }
        return arrived;
    }

    /** Takes what the wallet's project tokens have earned. */
    public Amount claimIncome() {
        return link.call(token().claimable(own())).signum() == 0
                ? Amount.ZERO
                : new Amount(ProjectToken.getClaimedEvents(link.call(token().claim()))
                        .get(0)
                        .amountWei);
    }
}
