package computer.autonet.protocol.market;

/**
 * The term of a market that limits fines, withholds the validators' fee, and adds that fee to its providers' records (MARKET-28).
 *
 * @param networkFee in millionths of each earning; the law's rate when the market was created
 * @param discount as the founder sent it. It changes no price, but it is part of the hashed terms of stored markets
 */
public record MarketEconomy(long networkFee, boolean discount) {}
