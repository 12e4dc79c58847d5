package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.Optional;

/**
 * A participant's standing in a project.
 *
 * @param owner whose identity it is: the registered root when it joined, or itself
 * @param pledge where data is public: the root of a solver's data set, the hash of a coordinator's encryption key (PROJ-24)
 * @param since the slot of the project's log in which it joined (TASK-20)
 * @param lock number of the stake in its account
 * @param stake what is left of it
 * @param freeMillis before this the stake does not return, even if the member has left (STAKE-02)
 * @param untilMillis from then on the stake may be gone: its owner can have it back
 * @param leaving takes no more work
 * @param away takes no new work until it says that it is back (PROJ-20)
 * @param earned paid to it so far, after the network fee
 * @param charged taken from its stake so far
 * @param unconfirmed how many of its slashes its account has not confirmed (PROJ-31)
 * @param upgraded whether, under rules version 6, it has joined or returned to a project from before it (STAKE-12)
 */
public record Member(
        Hash owner,
        Optional<Hash> pledge,
        long since,
        long lock,
        Amount stake,
        long freeMillis,
        long untilMillis,
        boolean leaving,
        boolean away,
        Amount earned,
        Amount charged,
        int unconfirmed,
        boolean upgraded) {

    /**
     * PROJ-04: charges for silence alone do not exclude a member at once.
     *
     * @param least what its role has to stake now
     */
    boolean eligible(Amount least, Law law) {
        return !leaving && !away && stake.covers(law.share(Parameter.STAKE_LEFT, least));
    }

    Member upgrade() {
        return new Member(
                owner,
                pledge,
                since,
                lock,
                stake,
                freeMillis,
                untilMillis,
                leaving,
                away,
                earned,
                charged,
                unconfirmed,
                true);
    }

    Member leave() {
        return new Member(
                owner,
                pledge,
                since,
                lock,
                stake,
                freeMillis,
                untilMillis,
                true,
                away,
                earned,
                charged,
                unconfirmed,
                upgraded);
    }

    Member away(boolean value) {
        return new Member(
                owner,
                pledge,
                since,
                lock,
                stake,
                freeMillis,
                untilMillis,
                leaving,
                value,
                earned,
                charged,
                unconfirmed,
                upgraded);
    }

    Member earn(Amount amount) {
        return new Member(
                owner,
                pledge,
                since,
                lock,
                stake,
                freeMillis,
                untilMillis,
                leaving,
                away,
                earned.plus(amount),
                charged,
                unconfirmed,
                upgraded);
    }

    Member charge(Amount amount) {
        return new Member(
                owner,
                pledge,
                since,
                lock,
                stake.minus(amount),
                freeMillis,
                untilMillis,
                leaving,
                away,
                earned,
                charged.plus(amount),
                unconfirmed,
                upgraded);
    }

    Member owing(int slashes) {
        return new Member(
                owner,
                pledge,
                since,
                lock,
                stake,
                freeMillis,
                untilMillis,
                leaving,
                away,
                earned,
                charged,
                slashes,
                upgraded);
    }
}
