package computer.autonet.port;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Tells whether logs of a journal have grown, at a fraction of the cost of reading their ends (JRN-20). */
public interface Revisions {
    /** The most ids of one question. */
    int MOST = 64;

    /** For each id a positive number that changes when an event is added. An id of which that cannot be told is left out. */
    CompletionStage<Map<String, Long>> revisions(List<String> persistenceIds);
}
