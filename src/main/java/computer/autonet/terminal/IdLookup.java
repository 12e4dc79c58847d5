package computer.autonet.terminal;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Replica;
import computer.autonet.client.Risk;
import computer.autonet.client.identity.IdDirectory;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.account.Grant;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidEvent;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.IdAllowance;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.autoid.IdStatus;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.RulesFeature;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Resolves Auto IDs as users type them: a tree's id or short id, then the labels below its root. */
public final class IdLookup {
    /** Keeps an answer small, even if every row has all its authorisations. */
    private static final int MAX_PAGE_ROWS = 100;

    private final Session session;
    private final IdDirectory directory;

    public IdLookup(Session session) {
        this.session = session;
        this.directory = new IdDirectory(session.client(), session::await);
    }

    /** Tells an Auto ID from an address or a keystore name. */
    public static boolean isId(String text) {
        return text.startsWith("autoid:") || text.startsWith("spiffe://") || text.matches("[0-9a-f]{8,64}/.+");
    }

    public static boolean isAddress(String text) {
        return text.matches("\\p{XDigit}{64}");
    }

    public IdDirectory directory() {
        return directory;
    }

    public List<ProcessId> trees() {
        return session.await(session.client().processes(AutoidRules.KIND));
    }

    /** The ids in a tree that have or had these keys. A small tree costs one request, and a large one at most one more per key. */
    public Map<Identity, AutoId> byKeys(ProcessId tree, List<Identity> keys) {
        int rows = Math.min(keys.size() + 1, MAX_PAGE_ROWS);
        Map<Identity, String> page = firstKeys(tree, rows);
        Map<Identity, AutoId> found = new LinkedHashMap<>();
        for (Identity key : keys) {
            String path = page.get(key);
            if (path != null) {
                found.put(key, new AutoId(tree, path));
            } else if (page.size() == rows) {
                directory.byKey(tree, key).ifPresent(id -> found.put(key, id));
            }
        }
        return found;
    }

    private Map<Identity, String> firstKeys(ProcessId tree, int rows) {
        try {
            var page = session.await(session.client().process(tree, 0, rows));
            return ((AutoidState) KindCodec.of(AutoidRules.KIND).stateFromProto(page.state())).keys();
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Map.of();
            }
            throw e;
        }
    }

    /** Somebody else's id. A root's label is not enough, because anybody can take it. */
    public AutoId exact(String text) {
        return resolve(text, tree -> false);
    }

    /** Also accepts the label of a root in whose tree the key has an id. */
    public AutoId own(String text, Identity key) {
        AutoId id = resolve(text, tree -> directory.byKey(tree, key).isPresent());
        String root = text.split("/", 2)[0];
        if (!isTreeId(root)) {
            // A listing can hide the tree that the label meant before.
            session.pins()
                    .require(
                            "name/autoid/" + root + "/" + key.brief(), id.tree().toString());
        }
        return id;
    }

    private static boolean isTreeId(String root) {
        return root.contains(":") || root.matches("[0-9a-fA-F]{8,64}");
    }

    /** Also accepts the label of a root if exactly one of the eligible trees has it. */
    public AutoId resolve(String text, Predicate<ProcessId> eligible) {
        session.require(RulesFeature.AUTO_IDS);
        String local = text.replace(
                "spiffe://" + session.await(session.client().network()).id().toHex() + "/", "");
        if (local.startsWith("spiffe:")) {
            throw CliException.users(
                    "WRONG_NETWORK", "'" + text + "' is not from this network", "name its network's gateway");
        }
        String root = local.split("/", 2)[0];
        String path = local.substring(root.length());
        if (!AutoId.isPath(path)) {
            throw CliException.users(
                    "ID_INVALID",
                    "'" + text + "' has an invalid label or more than " + AutoidRules.MAX_DEPTH + " levels",
                    AutoId.LABEL_SYNTAX);
        }
        if (isTreeId(root)) {
            return new AutoId(session.process(AutoidRules.KIND, root), path);
        }
        List<ProcessId> named = labelled(root, eligible);
        if (named.size() != 1) {
            throw CliException.users(
                    "ID_INVALID",
                    "the label '" + root + "' does not identify one tree here",
                    "write the root's id, as in autoid:1234abcd" + path + "; see id list");
        }
        return new AutoId(named.get(0), path);
    }

    public List<ProcessId> labelled(String label, Predicate<ProcessId> eligible) {
        return trees().stream()
                .filter(eligible)
                .filter(tree -> directory
                        .lineage(new AutoId(tree, ""))
                        .filter(root -> root.row().label().equals(label))
                        .isPresent())
                .toList();
    }

    public IdLineage lineage(AutoId id) {
        return directory
                .lineage(id)
                .orElseThrow(() -> CliException.users(
                        "NOT_IN_LOG",
                        id + " was never issued",
                        "list the tree with id show " + id.tree().brief()));
    }

    /** The row of an id that must be active. */
    public IdRow active(AutoId id) {
        IdLineage lineage = lineage(id);
        IdStatus status = lineage.status(session.nowMillis());
        if (status != IdStatus.ACTIVE) {
            throw CliException.users(status.name(), id + " " + status.cause(), status.remedy());
        }
        return lineage.row();
    }

    /** The ids whose current key this is. It asks every tree. */
    public List<AutoId> heldBy(Identity key) {
        return trees().stream()
                .flatMap(tree -> directory.byKey(tree, key).stream())
                .filter(id -> lineage(id).row().holder().equals(key))
                .toList();
    }

    /** The mandate behind an allowance, unless it was revoked. */
    public Optional<Grant> grant(IdAllowance allowance) {
        return Optional.ofNullable(session.await(session.client()
                        .live()
                        .accept(Risk.RECEIPT)
                        .account(allowance.payer().address()))
                .state()
                .mandates()
                .get(allowance.mandate()));
    }

    /** Waits until the payer's account has sent the money, or returns why the payment ended without. */
    public Optional<RefusedException> awaitPayment(ProcessId tree, long number) {
        // A failure is proved, because the caller may pay again.
        Optional<RefusedException> shown = new IdLookup(session.live().accept(Risk.RECEIPT)).failure(tree, number);
        return shown.isPresent() && session.client().verifies()
                ? new IdLookup(session.at(Freshness.NEXT)).failure(tree, number)
                : shown;
    }

    private Optional<RefusedException> failure(ProcessId tree, long number) {
        return Optional.of(awaitEvent(tree, number, AutoidEvent.PaymentEnded.class, event -> event.number() == number))
                .filter(end -> !end.code().isEmpty())
                .map(end -> new RefusedException(end.code(), end.detail(), end.remedy()));
    }

    /** Waits for the result of the command at a slot. */
    public <E> E awaitEvent(ProcessId process, long slot, Class<E> type, Predicate<E> wanted) {
        Function<Draft, Optional<E>> result = entry -> entry.events().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(wanted)
                .findFirst();
        try {
            return result.apply(session.awaitEntry(
                            process, slot, entry -> result.apply(entry).isPresent()))
                    .orElseThrow();
        } catch (CliException e) {
            throw CliException.ours(
                    "OUTCOME_UNKNOWN",
                    "entry " + slot + " of " + process + " has no result yet",
                    "check id show before retrying, because a retry is a second command");
        }
    }

    /** A process's state with all rows, replayed from its log. */
    public <S> S wholeState(ProcessId process, Class<S> type) {
        Replica replica = Replica.of(process, session.await(session.client().genesis()));
        session.await(session.client().entries(process, replica::nextSlot, replica::take));
        return type.cast(replica.state());
    }
}
