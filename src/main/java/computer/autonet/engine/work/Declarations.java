package computer.autonet.engine.work;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.Duty;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Lets an engine's participants declare their projects one after the other. A declaration replaces the previous one, so two
 * concurrent declarations of one identity would lose a project.
 */
final class Declarations {
    /** One per identity in the keystore. */
    private final Map<Identity, CompletionStage<Void>> last = new HashMap<>();

    /** Begins when the identity's earlier declarations have ended, well or not. */
    synchronized CompletionStage<Void> inTurn(Identity who, Supplier<CompletionStage<Void>> declaration) {
        CompletionStage<Void> before = last.getOrDefault(who, Duty.NOTHING);
        CompletionStage<Void> mine =
                before.handle((done, failure) -> failure == null).thenCompose(any -> declaration.get());
        last.put(who, mine);
        return mine;
    }
}
