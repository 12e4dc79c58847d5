package computer.autonet.api;

import java.util.List;
import java.util.Optional;

/**
 * The verdict on a model folder, a receipt or a bought file.
 *
 * @param problem the first thing that differs
 * @param reproduced whether training on the given data gave this model, or recomputing gave the signed rows
 * @param notShown what remains unproven although nothing differs
 * @param json the output of {@code verify --json}
 */
public record VerifyResult(Optional<String> problem, boolean reproduced, List<String> notShown, String json) {
    public VerifyResult {
        notShown = List.copyOf(notShown);
    }

    /** Whether nothing differs. */
    public boolean holds() {
        return problem.isEmpty();
    }
}
