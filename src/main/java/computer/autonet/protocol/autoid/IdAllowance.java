package computer.autonet.protocol.autoid;

import computer.autonet.base.Identity;

/**
 * A mandate of the tree that one Auto ID may spend.
 *
 * @param scope unless empty, only mutually authorised payments in this scope are allowed
 */
public record IdAllowance(Identity payer, long mandate, String scope) {}
