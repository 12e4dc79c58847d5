package computer.autonet.protocol.market;

/**
 * The term of a market that limits fines, withholds the validators' fee, and adds that fee to its providers' records (MARKET-28).
 *
 * @param networkFee in millionths of each earning; the law's rate when the market was created
 * @param discount whether the founder asks automatic sellers for the base price, whatever the model (SELL-09). No rule reads it
 */
public record MarketEconomy(long networkFee, boolean discount) {}
