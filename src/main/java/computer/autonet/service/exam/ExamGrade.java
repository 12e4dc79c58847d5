package computer.autonet.service.exam;

import java.util.Locale;

/** The outcome of a whole exam. */
public enum ExamGrade {
    FAILED,
    PASSED_WITHOUT_PICTURES,
    PASSED;

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
