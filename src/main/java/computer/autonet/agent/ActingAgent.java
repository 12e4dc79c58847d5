package computer.autonet.agent;

import computer.autonet.base.Hash;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdStatus;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import java.util.List;
import java.util.Optional;

/** An agent's key and Auto ID, with a connection that serves one call. */
public record ActingAgent(Session session, SigningKey key, AutoId id) {

    /** The agent with this id, or else with the only id that its key has. */
    public static ActingAgent find(Session session, SigningKey key, Optional<String> name) {
        var ids = new IdLookup(session);
        List<AutoId> found =
                name.map(text -> List.of(ids.own(text, key.identity()))).orElseGet(() -> ids.heldBy(key.identity()));
        if (found.size() != 1) {
            throw new UserError(
                    "ID_INVALID",
                    "the key " + key.identity() + " has " + Plural.count(found.size(), "Auto ID"),
                    found.isEmpty() ? "the owner issues one with id issue" : "start the server with --id");
        }
        if (ids.lineage(found.get(0)).row().kind() != HolderKind.AGENT) {
            throw new UserError(
                    "ID_INVALID",
                    found.get(0) + " is not an agent, so no allowance limits it",
                    "give the server a key of its own, with an id from id issue");
        }
        return new ActingAgent(session, key, found.get(0));
    }

    public Hash address() {
        return key.identity().address();
    }

    /** Fails unless the id is active and still has this key. */
    public void requireActive() {
        IdLineage lineage = new IdLookup(session).lineage(id);
        IdStatus status = lineage.status(session.nowMillis());
        if (status == IdStatus.REVOKED) {
            throw new UserError(status.name(), id + " " + status.cause(), status.remedy());
        }
        if (!lineage.row().holder().equals(key.identity())) {
            throw new UserError("NOT_YOURS", id + " has another key", "start the server with that key");
        }
        if (status != IdStatus.ACTIVE) {
            throw new OwnerActionException(
                    status.name(),
                    id + " " + status.cause(),
                    List.of("id", "renew", id.toString(), "--key", address().toHex()));
        }
    }
}
