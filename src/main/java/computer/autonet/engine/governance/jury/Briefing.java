package computer.autonet.engine.governance.jury;

import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import java.util.List;

/** What a judge has made of a trial before it asks its model. */
sealed interface Briefing {
    /**
     * @param unread how many files the brief could not include
     * @param missing the indices of the exhibits whose files could not be fetched, and may still arrive
     */
    record Ready(Judge.Brief brief, List<EvidenceImage> images, int unread, List<Integer> missing)
            implements Briefing {}

    /** @param provisional whether what is missing may still arrive */
    record Abstention(String reason, boolean provisional) implements Briefing {}

    /** The evidence of a model review is not genuine (TRIAL-16). */
    record Rejection(String reason) implements Briefing {}
}
