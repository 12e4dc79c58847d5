package computer.autonet.port.journal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Detects which logs have grown, far more cheaply than reading their heads (JRN-20). */
public interface Revisions {
    /** The most ids of one question. */
    int MOST = 64;

    /** For each id a positive number that changes when an event is added. An id of which that cannot be told is left out. */
    CompletionStage<Map<String, Long>> revisions(List<String> persistenceIds);
}
