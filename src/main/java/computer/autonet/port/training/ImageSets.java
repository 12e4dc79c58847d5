package computer.autonet.port.training;

import java.util.Optional;
import java.util.OptionalInt;

/** Looks up labelled image sets by name. */
public interface ImageSets {
    /** The images to test with; nothing if no set has that name. */
    Optional<GreyImages> test(String name);

    /** For how many rounds a set has fresh truth (DATA-02); nothing if no set has that name. */
    OptionalInt rounds(String name);

    /** How many held-out images all proposers together have for one round; nothing if no set has that name. */
    OptionalInt heldOutPerRound(String name);
}
