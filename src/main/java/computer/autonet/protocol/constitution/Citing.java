package computer.autonet.protocol.constitution;

import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Refusal;
import java.util.Optional;

/** A court's command that the constitution returns with a {@link Citation} (CONST-12). */
public interface Citing extends Command {
    /** Why the command cannot proceed with this citation. The constitution then refuses it. */
    Optional<Refusal> unfit(Citation citation);

    Citing with(Citation citation);
}
