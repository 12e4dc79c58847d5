package computer.autonet.port.federation;

import java.util.Arrays;
import java.util.Optional;

/** Which sums a study has, and how its model follows from them. A study keeps the protocol that it began with. */
public enum StudyProtocol {
    /** Release d98cdfe3. It has no {@link StudyOptions} and no trees. */
    V1(1),
    V2(2);

    public static final StudyProtocol LATEST = V2;

    private final int number;

    StudyProtocol(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public static Optional<StudyProtocol> numbered(int number) {
        return Arrays.stream(values()).filter(known -> known.number == number).findFirst();
    }
}
