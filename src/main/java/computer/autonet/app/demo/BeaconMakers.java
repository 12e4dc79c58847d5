package computer.autonet.app.demo;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.DerivedKeys;
import java.util.List;

/** The committee of the governance demo: it makes the beacons by which teams and jurors are drawn. */
final class BeaconMakers {
    private static final List<String> MEMBERS = List.of("ann", "ben");

    private final Citizens people;
    private final ProcessId committee;

    BeaconMakers(Citizens people) {
        this.people = people;
        this.committee = ProcessId.committee(people.network());
    }

    void enrol() {
        for (String member : MEMBERS) {
            ProcessId account = people.account(member);
            for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
                people.act(
                        member,
                        account,
                        AccountCommand.RegisterKey.derived(use, people.key(member), people.network(), 0));
            }
            people.act(member, account, CommitteeCommand.Enrol.stake(committee, Amount.ofTokens(500), people.now()));
        }
    }

    /** What their nodes would do for them: each makes its part of a beacon when one is awaited. */
    void handIn() {
        for (String member : MEMBERS) {
            var state = people.state(committee, CommitteeState.class);
            if (state.awaited().contains(people.who(member))) {
                Bytes proof = DerivedKeys.vrf(people.key(member), people.account(member), 0)
                        .prove(state.beacon().nextInput(people.network()))
                        .proof();
                people.act(member, committee, new CommitteeCommand.HandIn(state.epoch(), proof));
            }
        }
    }
}
