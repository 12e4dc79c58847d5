package computer.autonet.process.host;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.Optional;

/**
 * What a process is to tell of itself (HOST-16). Its tables may have millions of rows, so that whoever needs none asks for none.
 *
 * @param sender whose last nonce is asked for
 * @param fromRow first row of each table, counted from 0
 * @param maxRows of each table
 * @param settled whether only a host that may write is to answer: the last entry of another may yet be replaced (HOST-11)
 */
public record Question(Optional<Identity> sender, int fromRow, int maxRows, boolean settled) {
    /** The whole state. */
    public static final Question STATE = new Question(Optional.empty(), 0, Integer.MAX_VALUE, false);

    /** The state without its tables, as it stays. */
    public static final Question SETTLED = new Question(Optional.empty(), 0, 0, true);

    public static Question nonceOf(Identity sender) {
        return new Question(Optional.of(sender), 0, 0, false);
    }

    public static Question rows(int fromRow, int maxRows) {
        return new Question(Optional.empty(), fromRow, maxRows, false);
    }

    static Question of(Request.Query query) {
        Bytes sender = query.sender();
        return new Question(
                sender.isEmpty() ? Optional.empty() : Optional.of(new Identity(Hash.of(sender.toArray()))),
                query.fromRow(),
                query.maxRows(),
                query.settled());
    }
}
