package computer.autonet.terminal;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.account.Grant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags for acting on another account's behalf under a mandate. */
@Topic("Mandate")
public final class MandateOptions {
    @Mixin
    PrincipalOptions principal = new PrincipalOptions();

    @Option(names = "--mandate", paramLabel = "NUMBER", description = "The mandate in that account; needs --for.")
    @Nullable
    Long number;

    /** Refuses one of the two flags without the other. */
    public void check() {
        if ((principal.owner == null) != (number == null)) {
            throw CliException.users(
                    "USAGE",
                    "--for and --mandate go together",
                    "give the account's owner, and the number of a mandate in it (mandate list OWNER)");
        }
    }

    /** Whose account it is. */
    public Hash owner(SignerOptions signer, KeyFiles files) {
        check();
        return principal.owner(signer, files);
    }

    /** The account's owner, if it is not the signer. */
    public Optional<Hash> owner(KeystoreOptions keystore, KeyFiles files) {
        check();
        return Optional.ofNullable(principal.owner).map(name -> keystore.owner(files, name));
    }

    /** A lock that the owner could sign, or the same in its name, which ends with the mandate at the latest. */
    public AccountCommand lock(AccountCommand.Lock lock, Session session, Hash owner) {
        if (number == null) {
            return lock;
        }
        Grant grant = session.await(session.client().account(owner))
                .state()
                .mandates()
                .get(number);
        long until = grant == null
                ? lock.untilMillis()
                : Math.min(lock.untilMillis(), grant.mandate().untilMillis());
        return new AccountCommand.LockUnder(
                number,
                new AccountCommand.Lock(lock.holder(), lock.purpose(), lock.asset(), lock.amount(), until, lock.act()));
    }

    /** @param funds ATN that are locked for what is founded */
    public AccountCommand create(Founding founding, Amount funds) {
        return number == null
                ? new AccountCommand.Create(founding, funds, Asset.ATN)
                : new AccountCommand.CreateUnder(number, founding, funds, Asset.ATN);
    }
}
