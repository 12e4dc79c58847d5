package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.TableExcerpt;
import computer.autonet.base.Tables;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.CertifiedAnswer;
import computer.autonet.v1.Head;
import computer.autonet.v1.ProofQuery;
import computer.autonet.v1.PrunedTrie;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Writes and checks the answers to a {@link ProofQuery} (PROOF-03). A state's bytes are decoded only after their hashes have led to
 * the checkpoint's state root. A failed check throws {@link CodecException} or {@link IllegalArgumentException}.
 */
public final class CertifiedAnswers {
    /** Of one table in one answer. */
    public static final int MAX_ROWS = 20_000;

    /** A shorter prefix could match too many ids. */
    private static final Pattern PREFIX = Pattern.compile("[0-9a-f]{6,64}");

    private CertifiedAnswers() {}

    /**
     * The requested part of a certified state.
     *
     * @param rows of the longest table; proved only as far as whether rows follow this page
     */
    public record State(Head head, Message domain, int rows, StateProof proof) {
        /** The same part of a state that the caller has itself. */
        public static State of(ProcessState<?> state, ProofQuery query) {
            var answer = CertifiedAnswer.newBuilder();
            addState(answer, query, state);
            return readState(answer.build(), query, StateCodec.root(state));
        }
    }

    public static boolean isProvable(String idPrefix) {
        return PREFIX.matcher(idPrefix).matches();
    }

    /** @param states gives the certified state of a process that has one */
    public static CertifiedAnswer.Builder write(
            ProofQuery query, CertifiedHeads heads, Function<ProcessId, ProcessState<?>> states) {
        var answer = CertifiedAnswer.newBuilder();
        if (query.hasProcess()) {
            ProcessId process = Ids.fromProto(query.getProcess());
            if (heads.entries(process) < query.getMinEntries()) {
                return answer;
            }
            if (heads.entries(process) > 0) {
                addState(answer, query, states.apply(process));
            }
        }
        prefixes(query)
                .forEach(prefix -> answer.addRoots(
                        toProto(TableExcerpt.ofPrefix(heads.states(), (process, root) -> root.toArray(), prefix))));
        return answer;
    }

    private static void addState(CertifiedAnswer.Builder answer, ProofQuery query, ProcessState<?> state) {
        StateCodec.Parts parts = StateCodec.parts(state);
        answer.setRows(parts.longest())
                .setState(StateProof.of(state, query.getTable(), Ids.bytes(query.getKey()))
                        .orElseGet(() -> StateProof.of(state))
                        .message());
        parts.ownTables()
                .forEach(table -> answer.addTables(
                        toProto(table.excerpt(query.getFromRow(), Math.min(MAX_ROWS, query.getMaxRows())))));
    }

    private static List<TableExcerpt.Prefix> prefixes(ProofQuery query) {
        if (query.hasProcess()) {
            return List.of(TableExcerpt.Prefix.of(Tables.keyBytes(Ids.fromProto(query.getProcess()))));
        }
        return query.getKindsList().stream()
                .filter(kind -> isProvable(query.getIdPrefix()))
                .distinct()
                .map(kind -> HexFormat.of().toHexDigits(kind.intValue()) + query.getIdPrefix())
                .map(hex -> new TableExcerpt.Prefix(Bytes.ofHex(hex + "0".repeat(hex.length() % 2)), 4 * hex.length()))
                .toList();
    }

    public static CertifiedAnswer parse(ByteString bytes) {
        return ProofLimits.parse(CertifiedAnswer.getDefaultInstance(), bytes);
    }

    /** All certified processes that the query matches, with their state roots. */
    public static Map<ProcessId, Hash> roots(CertifiedAnswer answer, ProofQuery query, Hash stateRoot) {
        List<TableExcerpt.Prefix> prefixes = prefixes(query);
        require(answer.getRootsCount() == prefixes.size(), "it answers another question");
        Map<ProcessId, Hash> roots = new TreeMap<>();
        for (int i = 0; i < prefixes.size(); i++) {
            fromProto(answer.getRoots(i))
                    .rows(stateRoot, prefixes.get(i))
                    .forEach(row -> roots.put(
                            process(row.key().toArray()), Hash.of(row.row().toArray())));
        }
        return roots;
    }

    private static ProcessId process(byte[] key) {
        return new ProcessId(
                Kind.ofNumber(ByteBuffer.wrap(key).getInt()).orElseThrow(),
                Hash.of(Arrays.copyOfRange(key, Integer.BYTES, key.length)));
    }

    /** Empty if the answer proves that the process has no certified entry. */
    public static Optional<State> state(CertifiedAnswer answer, ProofQuery query, Hash stateRoot) {
        return roots(answer, query, stateRoot).values().stream()
                .findFirst()
                .map(root -> readState(answer, query, root));
    }

    private static State readState(CertifiedAnswer answer, ProofQuery query, Hash root) {
        StateProof proof = StateProof.read(answer.getState());
        require(StateProof.root(proof.rest(), proof.tables()).equals(root), "the state differs from the checkpoint");
        ProcessState<?> state = proof.check().state();
        StateCodec.Parts parts = StateCodec.parts(state);
        List<String> names = parts.tables().stream().map(StateTable::name).toList();
        List<String> own = parts.ownTables().map(StateTable::name).toList();
        require(answer.getTablesCount() == own.size(), "it has a wrong number of tables");
        require(
                proof.asked()
                        .map(asked -> asked.table().equals(query.getTable())
                                && asked.key().equals(Ids.bytes(query.getKey())))
                        .orElseGet(() -> !names.contains(query.getTable())),
                "it does not show the requested row");
        Map<String, List<Bytes>> tables = new LinkedHashMap<>();
        int rows = 0;
        boolean whole = query.getFromRow() == 0;
        for (int i = 0; i < own.size(); i++) {
            TableExcerpt excerpt = fromProto(answer.getTables(i));
            List<TableExcerpt.Row> page =
                    excerpt.page(proof.tables().get(names.indexOf(own.get(i))), query.getFromRow(), query.getMaxRows());
            tables.put(own.get(i), page.stream().map(TableExcerpt.Row::row).toList());
            if (!page.isEmpty()) {
                rows = Math.max(rows, query.getFromRow() + page.size() + (excerpt.continues() ? 1 : 0));
            }
            whole &= !excerpt.continues();
        }
        return new State(
                Head.newBuilder()
                        .setProcess(query.getProcess())
                        .setNextSlot(state.nextSlot())
                        .setEntryHash(Ids.bytes(state.head()))
                        .setStateRoot(Ids.bytes(root))
                        .build(),
                StateCodec.domain(
                        state.id().kind(),
                        Ids.bytes(StateCodec.compose(proof.rest(), tables).getDomain())),
                whole ? rows : Math.max(rows, answer.getRows()),
                proof);
    }

    private static PrunedTrie toProto(TableExcerpt excerpt) {
        var trie = PrunedTrie.newBuilder();
        for (TableExcerpt.Node node : excerpt.nodes()) {
            var proto = PrunedTrie.Node.newBuilder();
            if (node instanceof TableExcerpt.Fork fork) {
                proto.setForkBit(fork.bit());
            } else if (node instanceof TableExcerpt.Row row) {
                proto.setKey(Ids.bytes(row.key())).setRow(Ids.bytes(row.row()));
            } else {
                proto.setHash(Ids.bytes(((TableExcerpt.Pruned) node).hash()));
            }
            trie.addNodes(proto);
        }
        return trie.build();
    }

    private static TableExcerpt fromProto(PrunedTrie trie) {
        return new TableExcerpt(trie.getNodesList().stream()
                .<TableExcerpt.Node>map(node -> switch (node.getVariantCase()) {
                    case FORK_BIT -> new TableExcerpt.Fork(node.getForkBit());
                    case KEY -> new TableExcerpt.Row(Ids.bytes(node.getKey()), Ids.bytes(node.getRow()));
                    case HASH, VARIANT_NOT_SET -> new TableExcerpt.Pruned(Ids.hash(node.getHash()));
                })
                .toList());
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new CodecException(otherwise);
        }
    }
}
