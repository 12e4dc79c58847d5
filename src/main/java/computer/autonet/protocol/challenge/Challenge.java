package computer.autonet.protocol.challenge;

import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.process.Command;
import java.util.Optional;

/** A command that contests a result of its receiver. It reaches the receiver through a court (COURT-09). */
public interface Challenge extends Command {
    /** The challenger's lock with the court's fees; empty until the court fills it in. */
    Optional<Backing> fees();

    Challenge with(Backing fees);
}
