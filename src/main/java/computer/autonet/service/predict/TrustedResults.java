package computer.autonet.service.predict;

import computer.autonet.engine.batch.RowResult;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.port.training.TrainingException;
import java.util.Iterator;

/** A job's results, which end with an error if a device that may have computed the earlier ones gives a wrong answer (DEVICE-07). */
public final class TrustedResults implements Iterator<RowResult> {
    private final Iterator<RowResult> results;
    private final GuardedDevice device;
    private boolean usedDevice;

    public TrustedResults(Iterator<RowResult> results, GuardedDevice device) {
        this.results = results;
        this.device = device;
    }

    @Override
    public boolean hasNext() {
        return results.hasNext();
    }

    @Override
    public RowResult next() {
        RowResult next = results.next();
        if (!device.hasAnsweredWrongly()) {
            usedDevice = true;
        } else if (usedDevice) {
            throw new TrainingException(
                    TrainingException.Reason.NOT_REPRODUCIBLE,
                    "the device has given a wrong answer, so the results so far may be wrong",
                    "repeat the command without --engine");
        }
        return next;
    }
}
