package computer.autonet.service.work;

import com.typesafe.config.Config;
import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Stake;
import computer.autonet.port.keys.Keys;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Parse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which projects {@code --auto} joins (JOIN-03).
 *
 * @param minPay for one solver's update in one round
 * @param maxStake over all identities and projects; empty if only balances limit it
 * @param approvedBy the court that must have approved a project's description (JOIN-05)
 */
public record JoinPolicy(Amount minPay, Optional<Amount> maxStake, Optional<ProcessId> approvedBy) {
    private static final Pattern ROLE_NAME = Pattern.compile("(solver|coordinator|aggregator)(-\\d+)?");

    /** From amounts in ATN; an empty {@code maxStake} sets no limit. */
    public static JoinPolicy parse(String minPay, String maxStake) {
        return new JoinPolicy(
                Parse.amount(minPay),
                maxStake.isEmpty() ? Optional.empty() : Optional.of(Parse.amount(maxStake)),
                Optional.empty());
    }

    /** The same with the full id of an approving court; empty for none. */
    public JoinPolicy withApproval(String court) {
        return court.isEmpty() ? this : new JoinPolicy(minPay, maxStake, Optional.of(Parse.process(Kind.COURT, court)));
    }

    /** CHAL-09: only full ids, because anyone can create a court whose id has a chosen prefix. */
    public static List<ProcessId> courts(List<String> ids) {
        return ids.stream().map(id -> Parse.process(Kind.COURT, id)).toList();
    }

    /** A node's policy, if it joins automatically. */
    public static Optional<JoinPolicy> of(Config config) {
        return config.getBoolean("autonet.auto")
                ? Optional.of(parse(config.getString("autonet.min-pay"), config.getString("autonet.max-stake"))
                        .withApproval(config.getString("autonet.approved-by")))
                : Optional.empty();
    }

    /** A node's configured participants, and each other key that is named after a role, such as {@code solver-2}. */
    public static List<ParticipantConfig> candidates(List<ParticipantConfig> configured, Keys keys) {
        List<ParticipantConfig> all = new ArrayList<>(configured);
        for (String name : keys.names()) {
            Matcher role = ROLE_NAME.matcher(name);
            if (role.matches()
                    && configured.stream().noneMatch(job -> job.identity().equals(name))) {
                all.add(new ParticipantConfig(
                        ParticipantConfig.role(role.group(1)), name, Stake.USUAL, Optional.empty()));
            }
        }
        all.removeIf(job -> job.role() == Role.PROPOSER);
        if (all.isEmpty()) {
            throw new UserError(
                    "CONFIG_INVALID",
                    "--auto finds no key named solver, coordinator or aggregator",
                    "use the settings that network create wrote for this node (--config DIR/a.node.conf), or name participants with --work");
        }
        // One of each role first, so that a small --max-stake is not spent on a single role.
        all.sort(Comparator.comparing(job -> job.identity().replaceAll("\\D", "")));
        return all;
    }

    /** The coordinators whose seats in the validator set are within the stake limit, and any that are configured by name. */
    public List<ParticipantConfig> validators(List<ParticipantConfig> configured, Keys keys, Law law) {
        List<ParticipantConfig> seated = new ArrayList<>(configured.stream()
                .filter(job -> job.role() == Role.COORDINATOR)
                .toList());
        for (ParticipantConfig job : candidates(configured, keys)) {
            Amount total = law.amount(Parameter.COMMITTEE_STAKE).share(seated.size() + 1, 1);
            if (job.role() == Role.COORDINATOR && !seated.contains(job) && allows(total)) {
                seated.add(job);
            }
        }
        return seated;
    }

    /** Why a project with this much unreserved money in its escrow is not worth joining. */
    Optional<String> objection(ProjectState.Founded project, Amount escrow, Law law) {
        return OpenProjects.objection(project, escrow, law, minPay);
    }

    /** The stake to try first in a project with this minimum. */
    Amount stake(ParticipantConfig job, Amount minimum, Law law) {
        if (!job.stake().equals(Stake.USUAL)) {
            return job.stake().of(minimum);
        }
        // One aggregator serves every trial of a search, and its minimum is the largest.
        if (job.role() == Role.AGGREGATOR) {
            return minimum;
        }
        // Doubling a bond could spend the whole limit on one project.
        Amount usual = Stake.USUAL.of(maxStake.isPresent() ? law.minimumStake(job.role()) : minimum);
        return usual.covers(minimum) ? usual : minimum;
    }

    /** Whether this total stake is within the limit. */
    boolean allows(Amount total) {
        return maxStake.map(limit -> limit.covers(total)).orElse(true);
    }
}
