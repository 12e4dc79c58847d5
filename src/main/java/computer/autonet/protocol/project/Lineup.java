package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.List;
import java.util.Optional;

/**
 * The solvers of a round's first attempt, drawn while the previous round is validated (AHEAD-02).
 *
 * @param beacon also gives the round its seed
 * @param solvers in the order of their slots
 * @param eligible all solvers that could have been drawn
 */
public record Lineup(int round, Hash beacon, long drawnMillis, List<Identity> solvers, List<Identity> eligible) {
    public Lineup {
        solvers = List.copyOf(solvers);
        eligible = List.copyOf(eligible);
    }

    /** The lineup of the project's current round. A repeated attempt has none, because the first one's updates may be public. */
    static Optional<Lineup> current(ProjectState.Founded state) {
        return state.scalingOrInitial()
                .lineup()
                .filter(lineup -> lineup.round == state.round() && state.attempt() <= 1);
    }

    /** The lineup whose solvers are not yet invited, as long as its round can be expected to follow. */
    static Optional<Lineup> upcoming(ProjectState.Founded state) {
        Stage stage = state.stage();
        ScalingState scaling = state.scalingOrInitial();
        if (stage instanceof Stage.Running || stage instanceof Stage.Averaging) {
            return scaling.lineup().filter(lineup -> lineup.round > state.round() && !scaling.closing());
        }
        boolean opening = !(stage instanceof Stage.Drawing || stage instanceof Stage.Paused || scaling.closing());
        return current(state).filter(lineup -> opening && state.hasRoundsLeft());
    }
}
