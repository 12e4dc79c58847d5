package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.ProcessState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Reads a log backwards from a verified head. The hash chain authenticates each entry. */
final class BackwardLog {
    private static final int MAX_PAGE = 64;

    private final NetworkClient network;
    private final ProcessId process;
    private final Deque<Bytes> page = new ArrayDeque<>();
    private int pageSize = 4;
    private long remaining;
    private Hash expected;

    BackwardLog(NetworkClient network, ProcessState<?> head) {
        this.network = network;
        this.process = head.id();
        this.remaining = head.nextSlot();
        this.expected = head.head();
    }

    boolean hasPrevious() {
        return remaining > 0;
    }

    /** Can be called again after a failure. */
    SealedEntry previous() {
        if (page.isEmpty()) {
            readPage();
        }
        try {
            SealedEntry entry = EntryCodec.read(process, page.removeLast());
            if (!entry.hash().equals(expected)) {
                throw notServed();
            }
            remaining--;
            expected = entry.previous();
            return entry;
        } catch (RuntimeException e) {
            page.clear();
            throw e;
        }
    }

    private void readPage() {
        int count = (int) Math.min(pageSize, remaining);
        List<Bytes> entries =
                NetworkLogs.await(network, network.stored(process, remaining - count, count, Integer.MAX_VALUE));
        if (entries.size() < count) {
            throw notServed();
        }
        page.addAll(entries.subList(0, count));
        pageSize = Math.min(MAX_PAGE, 2 * pageSize);
    }

    private IllegalStateException notServed() {
        return new IllegalStateException("the node does not return the certified entry " + (remaining - 1) + " of "
                + process + "; ask another node");
    }
}
