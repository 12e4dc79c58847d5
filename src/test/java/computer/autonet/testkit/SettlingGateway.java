package computer.autonet.testkit;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import java.util.Map;
import java.util.Optional;

/** A gateway that verifies signatures, and delivers all messages that follow from a command before it answers. */
class SettlingGateway extends ManualGateway {
    private static final int CHUNK_BYTES = 64 * 1024;

    private final ManualLedger ledger;

    SettlingGateway(ManualLedger ledger, Map<Hash, byte[]> blobs) {
        super(ledger, blobs, CHUNK_BYTES);
        this.ledger = ledger;
    }

    @Override
    protected Optional<Outcome> offer(ProcessId target, Input input) {
        if (!MessageCodec.verify(((Input.Signed) input).raw())) {
            throw new IllegalStateException("a client of ours sent a bad signature");
        }
        Optional<Outcome> outcome = super.offer(target, input);
        ledger.settle();
        return outcome;
    }
}
