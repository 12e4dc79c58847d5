package computer.autonet.protocol.trial;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.Optional;

/**
 * A juror's place in one round.
 *
 * @param model of a judge; empty for people
 * @param seal commitment to a vote
 * @param choice the ruling that it opened, from 1; 0: it cannot tell; -1: it has not opened any
 * @param reasoning of a judge
 * @param weights those of a {@link ReplayableModel}, from rules version 6; otherwise empty
 */
public record JurySeat(
        Identity juror, String model, Optional<Hash> seal, int choice, Optional<Reasoning> reasoning, String weights) {
    public static final int SILENT = -1;

    /** Before it has done anything. */
    public static JurySeat of(Identity juror, String model) {
        return new JurySeat(juror, model, Optional.empty(), SILENT, Optional.empty(), "");
    }

    /** The same, with the weights that its model's name declares. */
    public JurySeat withWeights() {
        String declared =
                ReplayableModel.parse(model).map(ReplayableModel::weights).orElse("");
        return new JurySeat(juror, model, seal, choice, reasoning, declared);
    }

    /** TRIAL-05: other prompts or another decoding do not make another model. */
    public String distinctModel() {
        return weights.isEmpty() ? model : weights;
    }

    JurySeat sealed(Hash commitment) {
        return new JurySeat(juror, model, Optional.of(commitment), choice, reasoning, weights);
    }

    public JurySeat opened(int vote, Optional<Reasoning> why) {
        return new JurySeat(juror, model, seal, vote, why, weights);
    }
}
