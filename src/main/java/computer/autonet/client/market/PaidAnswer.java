package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import java.util.Optional;

/**
 * A provider's decrypted output, and what it costs.
 *
 * @param rows absent if it was bought before rules version 7, or recovered from the log after its input was lost
 */
public record PaidAnswer(
        long request, Hash provider, int round, int units, Amount cost, Bytes output, Optional<CommittedRows> rows) {}
