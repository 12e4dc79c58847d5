package computer.autonet.engine.buying;

import computer.autonet.base.Bytes;
import computer.autonet.client.market.CommittedRows;
import java.util.Optional;

/**
 * A row with its output.
 *
 * @param index in its piece, from 0
 * @param piece empty if the provider has not committed to each row
 */
public record BoughtRow(Bytes input, Bytes output, int index, Optional<CommittedRows> piece) {}
