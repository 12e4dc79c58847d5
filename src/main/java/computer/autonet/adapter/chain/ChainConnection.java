package computer.autonet.adapter.chain;

import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import computer.autonet.port.EvmChain;
import computer.autonet.support.net.Egress;
import computer.autonet.support.net.EgressHttp;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.web3j.exceptions.MessageDecodingException;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.protocol.core.methods.response.EthEstimateGas;
import org.web3j.protocol.core.methods.response.EthGetBalance;
import org.web3j.protocol.core.methods.response.EthMaxPriorityFeePerGas;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.protocol.http.HttpService;

/** A connection to a node of one EVM chain, whose errors are typed and say what to do. */
public final class ChainConnection implements EvmChain {
    /** The code of JSON-RPC for a revert. */
    private static final int REVERTED = 3;

    private static final Pattern HEX = Pattern.compile("0x[0-9a-fA-F]+");

    /** How a node says that it has no {@code finalized} tag, as opposed to failing for a moment. */
    private static final Pattern NO_FINALIZED_TAG =
            Pattern.compile("(?i)finalized|unknown block|invalid (block|argument|param)");

    private final URI url;
    private final Web3j web3j;
    private final long chainId;
    private volatile boolean reportsFinality;

    private ChainConnection(URI url, Web3j web3j, long chainId) {
        this.url = url;
        this.web3j = web3j;
        this.chainId = chainId;
    }

    /**
     * Connects and makes sure that it is the expected chain.
     *
     * @throws ChainException with {@link Reason#UNREACHABLE} or {@link Reason#CHAIN_MISMATCH}
     */
    public static ChainConnection open(URI url, long chainId, Duration timeout) {
        return open(url, OptionalLong.of(chainId), timeout);
    }

    /**
     * Connects, and makes sure that it is the expected chain where one is expected.
     *
     * @throws ChainException with {@link Reason#UNREACHABLE} or {@link Reason#CHAIN_MISMATCH}
     */
    public static ChainConnection open(URI url, OptionalLong chainId, Duration timeout) {
        return open(url, chainId, timeout, Egress.SYSTEM);
    }

    static ChainConnection open(URI url, OptionalLong chainId, Duration timeout, Egress egress) {
        var http = new EgressHttp(egress)
                .builder()
                .connectTimeout(timeout)
                .readTimeout(timeout)
                .callTimeout(timeout)
                .addInterceptor(RpcFailures::requireSuccess)
                .build();
        var web3j = Web3j.build(new HttpService(url.toString(), http));
        try {
            long actual = answered(url, web3j);
            if (chainId.isPresent() && actual != chainId.getAsLong()) {
                throw new ChainException(
                        Reason.CHAIN_MISMATCH,
                        RpcFailures.redacted(url) + " answers for chain " + actual + ", expected "
                                + chainId.getAsLong(),
                        "correct the chain's number or its address");
            }
            return new ChainConnection(url, web3j, actual);
        } catch (ChainException e) {
            web3j.shutdown();
            throw e;
        }
    }

    private static long answered(URI url, Web3j web3j) {
        return send(url, web3j.ethChainId(), response -> response.getChainId().longValueExact());
    }

    public Web3j web3j() {
        return web3j;
    }

    @Override
    public long chainId() {
        return chainId;
    }

    /** How many transactions of an account the chain has taken. */
    long nonceOf(String address) {
        return send(
                web3j.ethGetTransactionCount(address, DefaultBlockParameterName.LATEST),
                response -> response.getTransactionCount().longValueExact());
    }

    @Override
    public long height() {
        return send(web3j.ethBlockNumber(), r -> r.getBlockNumber().longValueExact());
    }

    /** An account's ether. */
    public BigInteger balanceWei(String address) {
        return send(web3j.ethGetBalance(address, DefaultBlockParameterName.LATEST), EthGetBalance::getBalance);
    }

    /**
     * CHAIN-11. The newest block that has this many confirmations and, on a chain that reports finality, is finalized. One
     * confirmation asks for the newest block.
     */
    public long finalizedHeight(int confirmations) {
        if (confirmations <= 1) {
            return height();
        }
        long deepEnough = Math.max(0, height() - confirmations + 1);
        return Math.min(deepEnough, finalizedTag().orElse(deepEnough));
    }

    /** The block of the {@code finalized} tag. Empty without one, and on the local chain, which only imitates it. */
    OptionalLong finalizedTag() {
        if (chainId == AnvilSettings.LOCAL_CHAIN) {
            return OptionalLong.empty();
        }
        if (!reportsFinality) {
            EthBlock probe = sendAny(web3j.ethGetBlockByNumber(DefaultBlockParameterName.FINALIZED, false));
            if (probe.hasError()
                    ? NO_FINALIZED_TAG.matcher(said(probe.getError())).find()
                    : probe.getBlock() == null) {
                return OptionalLong.empty();
            }
        }
        long number = block(
                DefaultBlockParameterName.FINALIZED, block -> block.getNumber().longValueExact());
        reportsFinality = true;
        return OptionalLong.of(number);
    }

    /** False for a receipt from a block that a reorganisation has replaced. */
    boolean isCanonical(TransactionReceipt receipt) {
        return block(
                DefaultBlockParameter.valueOf(receipt.getBlockNumber()),
                block -> Objects.equals(block.getHash(), receipt.getBlockHash()));
    }

    /** The time of the newest block. */
    public long timestampSeconds() {
        return head().timestampSeconds();
    }

    record Head(long number, long timestampSeconds) {
        /** By this machine's clock. */
        boolean isOlderThan(Duration age) {
            return Instant.now().getEpochSecond() - timestampSeconds > age.toSeconds();
        }
    }

    Head head() {
        return block(
                DefaultBlockParameterName.LATEST,
                block -> new Head(
                        block.getNumber().longValueExact(), block.getTimestamp().longValueExact()));
    }

    /** The events of a contract in a range of blocks, both ends included, in the chain's order. */
    public List<Log> logs(String contract, long fromBlock, long toBlock) {
        return LogPager.read(this, url, contract, fromBlock, toBlock);
    }

    /** See {@link LogPager#readToHead}. The caller must read the last {@link LogPager#MAX_LAG_BLOCKS} again later. */
    List<Log> logsToHead(String contract, long fromBlock, long head) {
        return LogPager.readToHead(this, url, contract, fromBlock, head);
    }

    /** What the newest block burns for each unit of gas. */
    BigInteger baseFeeWei() {
        return block(DefaultBlockParameterName.LATEST, block -> {
            if (block.getBaseFeePerGasRaw() == null) {
                throw new ChainException(
                        Reason.CHAIN_MISMATCH,
                        "chain " + chainId + " has no base fee",
                        "use a chain with EIP-1559 transactions and the Osaka EVM");
            }
            return block.getBaseFeePerGas();
        });
    }

    /** The tip that the node suggests; 0 if it refuses the method. */
    BigInteger suggestedTipWei() {
        try {
            return send(web3j.ethMaxPriorityFeePerGas(), EthMaxPriorityFeePerGas::getMaxPriorityFeePerGas);
        } catch (ChainException e) {
            if (RpcFailures.isRefusal(e)) {
                return BigInteger.ZERO;
            }
            throw e;
        }
    }

    BigInteger estimateGas(String from, @Nullable String to, String data, BigInteger valueWei) {
        return send(
                web3j.ethEstimateGas(new Transaction(from, null, null, null, to, valueWei, data)),
                EthEstimateGas::getAmountUsed);
    }

    private <T> T block(DefaultBlockParameter which, Function<EthBlock.Block, T> part) {
        return send(web3j.ethGetBlockByNumber(which, false), response -> {
            if (response.getBlock() == null) {
                throw RpcFailures.unusable(url, "eth_getBlockByNumber", null);
            }
            return part.apply(response.getBlock());
        });
    }

    /**
     * The part of an answer that matters.
     *
     * @throws ChainException with {@link Reason#UNREACHABLE} or {@link Reason#REQUEST_REFUSED}
     */
    <R extends Response<?>, T> T send(Request<?, R> request, Function<R, T> part) {
        return send(url, request, part);
    }

    private static <R extends Response<?>, T> T send(URI url, Request<?, R> request, Function<R, T> part) {
        R response = sendAny(url, request);
        if (response.hasError()) {
            throw refused(url, request.getMethod(), response.getError());
        }
        try {
            return part.apply(response);
        } catch (MessageDecodingException | ArithmeticException | NumberFormatException e) {
            throw RpcFailures.unusable(url, request.getMethod(), e);
        }
    }

    /** The answer, an error of the node included. */
    <R extends Response<?>> R sendAny(Request<?, R> request) {
        return sendAny(url, request);
    }

    private static <R extends Response<?>> R sendAny(URI url, Request<?, R> request) {
        try {
            R response = RpcRetries.send(request);
            if (response == null) {
                throw RpcFailures.unusable(url, request.getMethod(), null);
            }
            return response;
        } catch (IOException e) {
            throw RpcFailures.of(url, request.getMethod(), e);
        }
    }

    String said(Response.Error error) {
        return said(url, error);
    }

    private static String said(URI url, Response.Error error) {
        return RpcFailures.scrubbed(url, Objects.requireNonNullElse(error.getMessage(), "error " + error.getCode()));
    }

    ChainException refused(String what, Response.Error error) {
        return refused(url, what, error);
    }

    private static ChainException refused(URI url, String what, Response.Error error) {
        String said = said(url, error);
        if (said.contains("revert") || error.getCode() == REVERTED) {
            // The message repeats the contract's answer as text, which it is not: only its bytes say anything.
            Matcher bytes = HEX.matcher(String.valueOf(error.getData()));
            return new ChainException(
                    Reason.REVERTED,
                    "a contract refused the call" + (bytes.find() ? " with " + bytes.group() : ""),
                    "look up the first four bytes among the contracts' errors");
        }
        if (said.toLowerCase(Locale.ROOT).contains("insufficient funds")) {
            return new ChainException(
                    Reason.FUNDS_TOO_LOW, "the key cannot pay: " + said, "send ether to the key's address");
        }
        return new ChainException(
                Reason.REQUEST_REFUSED,
                what + " was refused: " + said,
                "see what the node at " + RpcFailures.redacted(url) + " says");
    }

    @Override
    public void close() {
        web3j.shutdown();
    }
}
