package computer.autonet.service.batch;

import java.util.List;

/** The inputs that a model does not see whole, the answers that are cut, and a job's notes and warnings (BATCH-11). */
public record InputFindings(
        long cut, long empty, long unreadable, long overlong, long cutAnswers, List<String> warnings) {
    static final InputFindings NONE = new InputFindings(0, 0, 0, 0, 0, List.of());
}
