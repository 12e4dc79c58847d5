package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.ATNToken;
import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.EvmWords;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.RemoteCall;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.ReadonlyTransactionManager;
import org.web3j.tx.TransactionManager;
import org.web3j.tx.gas.ContractGasProvider;

/** A connection to the contracts of one bridge, with a wallet or read-only. For one thread. */
public final class BridgeConnection implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** The {@code load} method of a contract class. */
    interface Loader<C> {
        C load(String address, Web3j web3j, TransactionManager sender, ContractGasProvider gas);
    }

    final ChainConnection chain;
    final TransactionManager sender;
    final BridgeContracts contracts;
    final AnchorBridge anchor;
    final ATNToken token;
    private final Optional<TransactionPipeline> pipeline;
    private long gasUsed;

    BridgeConnection(ChainConnection chain, BridgeContracts contracts, Optional<TransactionPipeline> pipeline) {
        this.chain = chain;
        this.contracts = contracts;
        this.pipeline = pipeline;
        this.sender = pipeline.<TransactionManager>map(open -> PipelinedTransactions.over(chain, open, PATIENCE))
                .orElseGet(() -> new ReadOnly(chain));
        this.anchor = AnchorBridge.load(EvmWords.hex(contracts.anchor()), chain.web3j(), sender, BridgeAbi.GAS);
        this.token = ATNToken.load(EvmWords.hex(contracts.token()), chain.web3j(), sender, BridgeAbi.GAS);
    }

    /** @throws ChainException if the endpoint is not of the bridge's chain, or another program is using the wallet */
    public static BridgeConnection open(URI rpc, BridgeContracts contracts, Optional<ChainWallet> wallet) {
        ChainConnection chain = ChainConnection.open(rpc, contracts.chainId(), TIMEOUT);
        try {
            requireCode(chain, contracts.anchor());
            return new BridgeConnection(
                    chain,
                    contracts,
                    wallet.map(payer -> TransactionPipeline.open(
                            chain,
                            payer.credentials(),
                            settings(contracts.chainId(), 1),
                            payer.folder()
                                    .resolve(contracts.chainId() + "-"
                                            + contracts.anchor().toHex() + "-"
                                            + payer.address().toHex()))));
        } catch (RuntimeException e) {
            chain.close();
            throw e;
        }
    }

    /** A transaction to an address without code would succeed and do nothing. */
    static void requireCode(ChainConnection chain, Bytes contract) {
        if (chain.send(
                chain.web3j().ethGetCode(EvmWords.hex(contract), DefaultBlockParameter.valueOf("latest")),
                code -> "0x".equals(code.getCode()))) {
            throw new ChainException(
                    ChainException.Reason.CHAIN_MISMATCH,
                    "this chain has no contract at " + EvmWords.hex(contract),
                    "check the RPC endpoint and the address");
        }
    }

    static TransactionPipeline.Settings settings(long chainId, int confirmations) {
        var usual = chainId == AnvilSettings.LOCAL_CHAIN
                ? TransactionPipeline.Settings.LOCAL
                : TransactionPipeline.Settings.PUBLIC;
        return new TransactionPipeline.Settings(
                usual.gas(),
                confirmations,
                usual.maxPending(),
                usual.roomWithin(),
                usual.poll(),
                usual.stuckAfter(),
                usual.settleAfter());
    }

    /** Waits for transactions that an interrupted run or a timeout left pending. Returns whether there were any. */
    public boolean finishPending() {
        var pending = pipeline.map(TransactionPipeline::underWay).orElse(Map.of());
        pending.values().forEach(BridgeConnection::await);
        return !pending.isEmpty();
    }

    private static void await(CompletableFuture<TransactionReceipt> receipt) {
        try {
            receipt.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new ChainException(
                    ChainException.Reason.NOT_CONFIRMED,
                    "a transaction of this wallet was not confirmed",
                    "check that the chain makes blocks, and retry",
                    e);
        }
    }

    boolean isLocal() {
        return contracts.chainId() == AnvilSettings.LOCAL_CHAIN;
    }

    /** The wallet's address. */
    public Bytes address() {
        return BridgeAbi.address(pipeline.orElseThrow().address());
    }

    public BigInteger etherWei() {
        return chain.balanceWei(EvmWords.hex(address()));
    }

    public void sendEther(Bytes to, BigInteger wei) {
        await(pipeline.orElseThrow().send(EvmWords.hex(to), "0x", wei));
    }

    /** The gas of all contract calls that this connection has sent. */
    public long gasUsed() {
        return gasUsed;
    }

    <C> C load(Loader<C> loader, String address) {
        return loader.load(address, chain.web3j(), sender, BridgeAbi.GAS);
    }

    /** Reads a view or sends a transaction. */
    <T> T call(RemoteCall<T> call) {
        try {
            T result = call.send();
            if (result instanceof TransactionReceipt receipt) {
                gasUsed += receipt.getGasUsed().longValueExact();
            }
            return result;
        } catch (ChainException e) {
            throw e;
        } catch (Exception e) { // web3j declares every exception
            throw new ChainException(
                    ChainException.Reason.REQUEST_REFUSED,
                    "a contract call failed in its block or had no valid result",
                    "another transaction may have come first: check autonet bridge show, and retry",
                    e);
        }
    }

    long number(RemoteCall<BigInteger> call) {
        return call(call).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
    }

    void requireAtn(BigInteger wei) {
        BigInteger held = call(token.balanceOf(sender.getFromAddress()));
        if (held.compareTo(wei) < 0) {
            throw new ChainException(
                    ChainException.Reason.FUNDS_TOO_LOW,
                    sender.getFromAddress() + " holds " + new Amount(held).brief() + " ATN and needs "
                            + new Amount(wei).briefUp(),
                    "send it ATN with autonet bridge send");
        }
    }

    /** Lets a contract take this much of the wallet's ATN. */
    void approve(String spender, BigInteger wei) {
        requireAtn(wei);
        call(token.approve(spender, wei));
    }

    @Override
    public void close() {
        pipeline.ifPresent(TransactionPipeline::close);
        chain.close();
    }

    /** Routes views through {@link ChainConnection}, for its retries and its errors without API keys. */
    private static final class ReadOnly extends ReadonlyTransactionManager {
        private final ChainConnection chain;

        ReadOnly(ChainConnection chain) {
            super(chain.web3j(), null);
            this.chain = chain;
        }

        @Override
        public String sendCall(String to, String data, DefaultBlockParameter block) {
            return chain.send(
                    chain.web3j().ethCall(Transaction.createEthCallTransaction(null, to, data), block),
                    EthCall::getValue);
        }
    }
}
