package computer.autonet.service.train.federation;

import computer.autonet.engine.federation.FederationListener;
import java.util.function.Consumer;

/** Passes on the progress of a federation's member. */
public record MemberProgress(Consumer<String> lines, Consumer<String> activity) implements FederationListener {
    @Override
    public void note(String line) {
        lines.accept(line);
    }

    @Override
    public void status(String line) {
        activity.accept(line);
    }
}
