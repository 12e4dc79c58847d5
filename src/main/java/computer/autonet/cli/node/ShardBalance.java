package computer.autonet.cli.node;

import computer.autonet.support.Plural;
import computer.autonet.v1.ClusterMember;
import computer.autonet.v1.GetClusterResponse;
import computer.autonet.v1.HostedShard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What keeps the shards of a cluster from being even, over several looks at it. A shard that moves is nowhere for a moment, and none
 * is ever given up: so of each kind there are as many as were seen at once before.
 */
final class ShardBalance {
    private final Map<String, Integer> known = new HashMap<>();

    /** Nothing if each kind's shards are even, within one, over the members that take them. */
    List<String> missing(GetClusterResponse cluster) {
        List<String> missing = new ArrayList<>();
        cluster.getMembersList().stream().filter(ClusterMember::getHosts).forEach(member -> {
            String name = member.getName().isEmpty() ? member.getAddress() : member.getName();
            if (!member.getReachable()) {
                missing.add(name + " does not answer the others");
            } else if (member.getStatus().equals("joining")
                    || member.getStatus().equals("weaklyup")) {
                missing.add(name + " has not joined yet");
            }
        });
        if (cluster.getUnansweredKindsCount() > 0) {
            missing.add("not all shards answer (" + String.join(", ", cluster.getUnansweredKindsList()) + ")");
        }
        Set<String> takers = cluster.getMembersList().stream()
                .filter(member -> member.getHosts() && member.getStatus().equals("up"))
                .map(ClusterMember::getAddress)
                .collect(Collectors.toSet());
        Map<String, Map<String, Integer>> hosted = new TreeMap<>();
        known.keySet().forEach(kind -> hosted.put(kind, new HashMap<>()));
        for (HostedShard shard : cluster.getShardsList()) {
            hosted.computeIfAbsent(shard.getKind(), kind -> new HashMap<>()).merge(shard.getAddress(), 1, Integer::sum);
        }
        Map<String, Integer> moves = new TreeMap<>();
        hosted.forEach((kind, shards) -> {
            int all =
                    known.merge(kind, shards.values().stream().mapToInt(i -> i).sum(), Math::max);
            int ahead = moves(
                    all,
                    takers.stream().map(taker -> shards.getOrDefault(taker, 0)).toList());
            if (ahead > 0) {
                moves.put(kind, ahead);
            }
        });
        if (!moves.isEmpty()) {
            int ahead = moves.values().stream().mapToInt(i -> i).sum();
            missing.add(Plural.count(ahead, "shard") + " yet to move ("
                    + moves.entrySet().stream()
                            .map(kind -> kind.getKey() + " " + kind.getValue())
                            .collect(Collectors.joining(", "))
                    + ")");
        }
        return missing;
    }

    /** How many of these shards are not yet where they are to be, if those who have more keep more. */
    private static int moves(int all, List<Integer> hosted) {
        List<Integer> most = new ArrayList<>(hosted);
        most.sort(Collections.reverseOrder());
        int settled = 0;
        for (int i = 0; i < most.size(); i++) {
            settled += Math.min(most.get(i), all / most.size() + (i < all % most.size() ? 1 : 0));
        }
        return all - settled;
    }
}
