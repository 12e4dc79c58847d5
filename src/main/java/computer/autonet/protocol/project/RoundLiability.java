package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members that answer for a pending round (CHAL-05).
 *
 * @param sampleBeacon chose the segments that the seats had to replay; empty if they replayed everything
 * @param solvers whose update was accepted and is not convicted
 * @param seats whose votes accepted those updates
 * @param signers of the published average; empty once it is convicted
 * @param dissenters who signed another average; they are slashed only if the published one stands
 */
public record RoundLiability(
        Hash reference,
        Optional<Hash> sampleBeacon,
        List<Identity> solvers,
        List<Identity> seats,
        List<MemberKey> signers,
        List<MemberKey> dissenters) {
    public RoundLiability {
        solvers = List.copyOf(solvers);
        seats = List.copyOf(seats);
        signers = List.copyOf(signers);
        dissenters = List.copyOf(dissenters);
    }

    List<MemberKey> members() {
        return Stream.of(
                        MemberKey.all(Role.SOLVER, solvers),
                        MemberKey.all(Role.COORDINATOR, seats),
                        signers,
                        dissenters)
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the work was accepted and is not convicted yet. */
    public boolean covers(ContestedWork work) {
        return work.solver().map(solvers::contains).orElse(!signers.isEmpty());
    }

    /** The members whom this outcome convicts. */
    List<MemberKey> convicted(ContestedWork work, ChallengeOutcome outcome, ProjectTerms terms) {
        if (!outcome.upholds() || !covers(work)) {
            return List.of();
        }
        if (work.solver().isEmpty()) {
            return signers;
        }
        Identity solver = work.solver().get();
        boolean vouched = outcome == ChallengeOutcome.FALSE && hadToReplay(solver, work.segment(), terms);
        return MemberKey.together(
                List.of(new MemberKey(Role.SOLVER, solver)),
                MemberKey.all(Role.COORDINATOR, vouched ? seats : List.of()));
    }

    private boolean hadToReplay(Identity solver, int segment, ProjectTerms terms) {
        return RoundPolicies.verification(terms).scope().covers(sampleBeacon, reference, solver, segment - 1);
    }

    /** After a conviction, so that nothing is convicted twice. */
    RoundLiability without(ContestedWork work) {
        return work.solver()
                .map(forger -> new RoundLiability(
                        reference,
                        sampleBeacon,
                        solvers.stream()
                                .filter(solver -> !solver.equals(forger))
                                .toList(),
                        seats,
                        signers,
                        dissenters))
                .orElseGet(() -> new RoundLiability(reference, sampleBeacon, solvers, seats, List.of(), List.of()));
    }
}
