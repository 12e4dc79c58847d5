package computer.autonet.protocol.project;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * The participants to whom an owner's data is encrypted; nobody else may join (OWNED-11).
 *
 * @param keys blob with the data key, encrypted to each member (KEY-07)
 * @param confidential whether models, updates, frozen weights and preprocessing are encrypted too (OWNED-21)
 */
public record NamedMembers(List<Identity> members, BlobId keys, boolean confidential) {
    public static final int MAX_MEMBERS = 256;

    public NamedMembers {
        members = List.copyOf(members);
    }

    Optional<Refusal> unfit(int needed) {
        long distinct = members.stream().distinct().count();
        return distinct >= needed && members.size() <= MAX_MEMBERS
                ? Optional.empty()
                : ProjectTerms.no(
                        distinct + " different members are named, and a round needs " + needed
                                + " solvers and coordinators",
                        "name " + needed + " to " + MAX_MEMBERS + " members");
    }
}
