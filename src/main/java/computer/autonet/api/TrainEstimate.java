package computer.autonet.api;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;

/**
 * The expected time and cost of a training.
 *
 * @param networkTime with workers as fast as this machine
 * @param cost the most ATN that a network is paid; an example if the options have no budget
 * @param refusal why the network would refuse the job
 * @param json the output of {@code train --estimate --json}
 */
public record TrainEstimate(
        Duration localTime,
        Duration networkTime,
        BigDecimal cost,
        long uploadBytes,
        Optional<String> refusal,
        String json) {}
