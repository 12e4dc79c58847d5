package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.law.Parameter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Changes the law of a {@link World} whose only guardian is known. */
final class Enactment {
    private Enactment() {}

    /** Proposes and adopts the change, and waits until it is in force. */
    static void of(World world, Party guardian, Parameter parameter, long value) {
        var changes = new TreeMap<>(Map.of(parameter.label(), value));
        guardian.act(
                world.constitution(),
                new ConstitutionCommand.ProposeAmendment(
                        "Change", "b", "", changes, Optional.empty(), Optional.empty()));
        var amendments = world.read(world.constitution(), ConstitutionState.class)
                .orElseThrow()
                .amendments();
        guardian.act(world.constitution(), new ConstitutionCommand.GiveOpinion(amendments.lastKey(), true, ""));
        pass(world, world.genesis.law().get(Parameter.ENACTMENT_NOTICE) + 1_000);
        if (world.laws().at(world.nowMillis()).get(parameter) != value) {
            // The constitution's host may have a clock that is ahead.
            pass(world, 10_000);
        }
        assertThat(world.laws().at(world.nowMillis()).get(parameter)).isEqualTo(value);
    }

    private static void pass(World world, long millis) {
        long until = world.nowMillis() + millis;
        world.after(millis, () -> {});
        while (world.step(until)) {
            // Each step checks that the money adds up.
        }
    }
}
