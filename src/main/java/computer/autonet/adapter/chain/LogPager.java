package computer.autonet.adapter.chain;

import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.DefaultBlockParameterNumber;
import org.web3j.protocol.core.methods.request.EthFilter;
import org.web3j.protocol.core.methods.response.EthLog;
import org.web3j.protocol.core.methods.response.Log;

/**
 * CHAIN-14. Reads a contract's events in pages. Providers limit the blocks or the results of {@code eth_getLogs}, each with its own
 * number and wording, so any refusal halves the page.
 */
final class LogPager {
    /** How far apart the nodes behind one endpoint may be (BRIDGE-20). An answer about newer blocks may be cut short. */
    static final int MAX_LAG_BLOCKS = 16;

    private static final long LATEST = Long.MAX_VALUE;
    private static final long FIRST_PAGE_BLOCKS = 10_000;
    /** The page doubles after this many successes, so that one crowded range does not slow down the rest. */
    private static final int GROW_AFTER = 16;

    private LogPager() {}

    static List<Log> read(ChainConnection chain, URI url, String contract, long fromBlock, long toBlock) {
        // A node that lags behind may answer for blocks that it does not have, with no events.
        if (fromBlock <= toBlock && chain.height() < toBlock) {
            throw new ChainException(
                    Reason.UNREACHABLE,
                    RpcFailures.redacted(url) + " does not have block " + toBlock,
                    "wait until it has synced, or use another RPC address");
        }
        return pages(chain, url, contract, fromBlock, toBlock, false);
    }

    /** Reads up to about {@code head}, a newest block that the endpoint has named: the node that answers may have another. */
    static List<Log> readToHead(ChainConnection chain, URI url, String contract, long fromBlock, long head) {
        return pages(chain, url, contract, fromBlock, head, true);
    }

    private static List<Log> pages(
            ChainConnection chain, URI url, String contract, long fromBlock, long toBlock, boolean toHead) {
        var logs = new ArrayList<Log>();
        long pageBlocks = FIRST_PAGE_BLOCKS;
        int successes = 0;
        long from = fromBlock;
        while (from <= toBlock) {
            long to = Math.min(toBlock, from + pageBlocks - 1);
            try {
                logs.addAll(
                        toHead && to == toBlock
                                ? lastPage(chain, url, contract, from, to)
                                : page(chain, url, contract, from, to));
                from = to + 1;
                if (++successes % GROW_AFTER == 0) {
                    pageBlocks = Math.min(FIRST_PAGE_BLOCKS, 2 * pageBlocks);
                }
            } catch (ChainException e) {
                boolean mayLag = toHead && from > Math.max(fromBlock, toBlock - MAX_LAG_BLOCKS);
                if (to == from && mayLag && RpcFailures.isRefusal(e)) {
                    break;
                }
                if (to == from || !RpcFailures.isRefusal(e)) {
                    throw e;
                }
                pageBlocks = (to - from + 1) / 2;
            }
        }
        return logs;
    }

    /** Some nodes refuse a range that ends after their own newest block. */
    private static List<Log> lastPage(ChainConnection chain, URI url, String contract, long from, long head) {
        try {
            return page(chain, url, contract, from, head);
        } catch (ChainException e) {
            if (!RpcFailures.isRefusal(e)) {
                throw e;
            }
            return page(chain, url, contract, from, LATEST);
        }
    }

    private static List<Log> page(ChainConnection chain, URI url, String contract, long from, long to) {
        var filter = new EthFilter(
                new DefaultBlockParameterNumber(from),
                to == LATEST ? DefaultBlockParameterName.LATEST : new DefaultBlockParameterNumber(to),
                contract);
        return chain.send(chain.web3j().ethGetLogs(filter), response -> {
            if (response.getLogs() == null) {
                throw RpcFailures.unusable(url, "eth_getLogs", null);
            }
            var sorted =
                    new TreeSet<Log>(Comparator.comparing(Log::getBlockNumber).thenComparing(Log::getLogIndex));
            for (EthLog.LogResult<?> result : response.getLogs()) {
                if (!(result instanceof Log log) || !wasAskedFor(log, contract, from, to) || !sorted.add(log)) {
                    throw RpcFailures.unusable(url, "eth_getLogs", null);
                }
            }
            return List.copyOf(sorted);
        });
    }

    private static boolean wasAskedFor(Log log, String contract, long from, long to) {
        if (log.isRemoved() || log.getBlockNumberRaw() == null || log.getLogIndexRaw() == null) {
            return false;
        }
        long block = log.getBlockNumber().longValueExact();
        return contract.equalsIgnoreCase(log.getAddress()) && block >= from && block <= to;
    }
}
