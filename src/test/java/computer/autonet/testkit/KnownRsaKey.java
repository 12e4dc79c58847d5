package computer.autonet.testkit;

import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.RsaKey;
import java.math.BigInteger;

/** The key of one seed, made from its primes: to find them takes a JVM without its thorough compiler most of a minute. */
public final class KnownRsaKey {
    public static final Hash SEED = Hash.digest("rsa");

    private static final BigInteger P = number("""
        bb9d435604d95ba4c5c0f3cdcac8b58800e0a4d1949836ad40702bac4e5ffe7fd1805e3811be9cbf0cfc214cbb2843b231d2d0a1
        598d28d55fe84d74cedf545735b3c511be0d1abfc747f3905660fdd60119e972daaf515a080fdef6eaa014c810d54917d06f609a
        604bc4b68881af7d2203f4fd9a20a529853577f9129e353da5771a595e10a5168fba35765ef5d15a328664b40a275cab4fe05494
        5dba390fdda8e57bbcdd6c9e0fc000150c990b86fbe18fb4d10b2f8e66cb7a5c6c62cb6a3b624414ac94172b1f5d219c699b6ac0
        84a25d507dc22b1f500ad8bd94e1eb26a52620eae6bb2bbe3fca8331558fb4d69ae970149ad4fa282d3f6565a2b9cec5
        """);
    private static final BigInteger Q = number("""
        b6060725d61d4f8e53ec09ddc7c8933e77439756a8b3896bdb39a87a15aa00800df6e2a02e4b3c559e628ae8b5dc7d9f40edcdd1
        c39d040d6e0ad6b5791d3fadff1d38e2d5e1f2644fde09e2720ad95fc11476c743fc8dac68ad33c580246ab2dca3ff4a6dcaf903
        ed3974f3114d64fdfc9af04af5d4cff3d1de6095770d76c42dc3865bdb167ee99661d29dcad777c409b358bfa6de89d1ae9bf4fb
        1875d2050eabb1a1ee9233d24f896f3a24432b97be10aa4645ac5b113c660508597a83a73e4b0269cfeb14665060a3f6852054ca
        13639b96cd4925db895186911ca07890c57d445f7197c5b3b60e1c67b530c3c81667ace98ad6c6df22b1c3685ae0eca7
        """);

    private KnownRsaKey() {}

    private static BigInteger number(String hex) {
        return new BigInteger(hex.replace("\n", ""), 16);
    }

    /** RFC 8017, 3.2. */
    public static RsaKey get() {
        BigInteger exponent = BigInteger.valueOf(65_537);
        BigInteger belowP = P.subtract(BigInteger.ONE);
        BigInteger belowQ = Q.subtract(BigInteger.ONE);
        BigInteger secret = exponent.modInverse(belowP.multiply(belowQ).divide(belowP.gcd(belowQ)));
        return RsaKey.of(new RsaKey.Numbers(
                P.multiply(Q), exponent, secret, P, Q, secret.mod(belowP), secret.mod(belowQ), Q.modInverse(P)));
    }
}
