package computer.autonet.peer.overlay;

import computer.autonet.base.Identity;
import computer.autonet.v1.Answer;
import computer.autonet.v1.Question;
import java.util.concurrent.CompletionStage;

/** Handles overlay requests other than routing. */
public interface OverlayHandler {
    /** A no is a stage that fails with a {@link NodeException}. */
    CompletionStage<Answer> answer(Identity asker, Question question);
}
