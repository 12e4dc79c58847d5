package computer.autonet.protocol.dao;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import java.util.SortedMap;

/**
 * The trees in which members' keys have Auto IDs (DAO-13). A link outlasts the membership, because a key that has left still votes
 * on the proposals that were open.
 */
public record IdLinks(SortedMap<Identity, ProcessId> trees) {
    public IdLinks {
        trees = Tables.copyOf(trees);
    }
}
