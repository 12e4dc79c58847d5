package computer.autonet.protocol.market;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.Payment;

/**
 * A payment that failed because its tab's lock had been withdrawn (MARKET-16).
 *
 * @param account the buyer's account
 */
public record MarketDebt(ProcessId account, Payment payment) {}
