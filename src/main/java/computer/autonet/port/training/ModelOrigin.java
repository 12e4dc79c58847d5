package computer.autonet.port.training;

import computer.autonet.base.ProcessId;
import java.util.SortedMap;

/**
 * The origin of a model, as far as its project's state tells it.
 *
 * @param pending whether a check or a challenge can still withdraw the round
 * @param curve the validation metric of the project's recent rounds
 */
public record ModelOrigin(ProcessId project, int round, boolean pending, SortedMap<Integer, Double> curve) {}
