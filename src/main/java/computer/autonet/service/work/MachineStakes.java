package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** A machine's keys, and their stakes in markets and at a court, which share one budget with its training (SELL-03). Its methods block. */
record MachineStakes(NetworkClient client, Map<MemberKey, SigningKey> members, JoinPolicy policy, StakeBudget budget) {
    /** So that one lost bond does not end a juror's work. */
    private static final int BONDS = 5;

    /** Jurors are drawn by stake but risk only a bond, so a solver's spare funds make a court expensive to take over. */
    private static final int JUROR_DIVISOR = 10;

    /** Each key once. */
    List<SigningKey> keys() {
        return members.keySet().stream()
                .map(MemberKey::identity)
                .distinct()
                .map(each -> Tables.at(members, member(each)))
                .toList();
    }

    List<SigningKey> keys(Role role) {
        return members.entrySet().stream()
                .filter(row -> row.getKey().role() == role)
                .map(Map.Entry::getValue)
                .toList();
    }

    /** One key sells for the machine. */
    SigningKey seller() {
        return keys(Role.SOLVER).stream().findFirst().orElseGet(() -> keys().get(0));
    }

    private MemberKey member(Identity identity) {
        return members.keySet().stream()
                .filter(each -> each.identity().equals(identity))
                .findFirst()
                .orElseThrow();
    }

    /** The stakes with which a key would enlist, the preferred one first. */
    List<Amount> jurorStakes(SigningKey key, Amount balance, Amount bond) {
        Amount least = bond.share(BONDS, 1);
        Amount funds = balance.min(
                policy.maxStake().map(limit -> limit.share(1, members.size())).orElse(balance));
        Amount share = funds.share(1, JUROR_DIVISOR);
        return member(key.identity()).role() == Role.SOLVER && share.covers(least)
                ? List.of(share, least)
                : List.of(least);
    }

    /** Runs {@code staking}, which locks the stake or gives up, if the budget has room for it. */
    boolean ifGranted(ProcessId holder, SigningKey key, Amount stake, Runnable staking) {
        MemberKey member = member(key.identity());
        if (!budget.grantBesideTraining(
                holder,
                member,
                stake,
                members.keySet(),
                accounts(),
                await(client.at(Freshness.FIXED).law()))) {
            return false;
        }
        try {
            staking.run();
            return true;
        } finally {
            budget.forget(holder, member);
        }
    }

    /** The coordinators for whose seats as validators the budget has room. */
    List<SigningKey> validators(ProcessId committee) {
        Law law = await(client.at(Freshness.FIXED).law());
        Map<Identity, AccountState> accounts = accounts();
        return keys(Role.COORDINATOR).stream()
                .filter(key -> budget.grant(
                        committee,
                        new MemberKey(Role.COORDINATOR, key.identity()),
                        law.amount(Parameter.COMMITTEE_STAKE),
                        accounts,
                        law))
                .toList();
    }

    private Map<Identity, AccountState> accounts() {
        return keys().stream()
                .collect(Collectors.toMap(
                        SigningKey::identity,
                        key -> await(client.live()
                                        .accept(Risk.RECEIPT)
                                        .account(key.identity().address()))
                                .state()));
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
