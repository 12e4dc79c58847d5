package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Applied;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * What docs/spec/process.md says is hashed, put together here byte by byte without any of our code, and what that gives
 * for ever: an implementation in another language has these to start from.
 */
class HashesByHandTest {
    private static final Identity ALICE = new Identity(Hash.digest("alice"));
    private static final Identity BOB = new Identity(Hash.digest("bob"));
    private static final Hash NETWORK = Hash.digest("network");
    private static final ProcessId ACCOUNT = ProcessId.owned(Kind.ACCOUNT, NETWORK, ALICE.address());
    private static final ProcessId OTHER = ProcessId.owned(Kind.ACCOUNT, NETWORK, BOB.address());

    private static byte[] sha256(byte[]... parts) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(join(parts));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    /** A number as 32 bytes, big-endian. */
    private static byte[] word(long number) {
        return hex(String.format("%064x", number));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    // The two forms of a protobuf field that are used here, each after its number.

    private static byte[] number(int field, long value) {
        return join(varint(field << 3), varint(value));
    }

    private static byte[] bytes(int field, byte[]... content) {
        byte[] all = join(content);
        return join(varint(field << 3 | 2), varint(all.length), all);
    }

    private static byte[] varint(long value) {
        var out = new ByteArrayOutputStream();
        long rest = value;
        while (rest > 127) {
            out.write((int) (rest & 127 | 128));
            rest >>>= 7;
        }
        out.write((int) rest);
        return out.toByteArray();
    }

    private static byte[] processId(int kind, byte[] hash) {
        return join(number(1, kind), bytes(2, hash));
    }

    @Test
    void proc02IdsAreTheHashesThatThePageSays() {
        byte[] owned = sha256(
                sha256(text("autonet/process/owned/1")), word(2), sha256(text("network")), sha256(text("alice")));
        assertThat(hex(owned)).isEqualTo("d99212b3a9d1b03166db62916269806693a87442c17e605281d0a1e3fba50952");
        assertThat(ACCOUNT.hash().toHex()).isEqualTo(hex(owned));

        byte[] created = sha256(sha256(text("autonet/process/created/1")), word(3), owned, word(5), word(1));
        assertThat(hex(created)).isEqualTo("eea2cffe9b1879ef6421a7cd6581de8d3c6efdec4f151fd439d003a1f52fd916");
        assertThat(ProcessId.created(Kind.PROJECT, ACCOUNT, 5, 1).hash().toHex())
                .isEqualTo(hex(created));
    }

    @Test
    void proc13Proc14AnEntrysHashIsThatOfItsPlaceAndOfItsStoredParts() {
        var credit = new AccountCommand.Credit(ALICE.address(), Amount.ofTokens(2), Asset.ATN, Optional.empty());
        var draft = new Draft(
                0,
                7,
                1_800_000_000_000L,
                Optional.of(Law.FIRST),
                new Input.FromProcess(OTHER, 4, 1, 0, Hash.digest("entry"), 1, new Payload.Ask(credit)),
                List.of(new AccountEvent.Credited(Amount.ofTokens(2), Asset.ATN)),
                Optional.empty(),
                0,
                List.of(new Parcel(OTHER, 1, new Payload.Ask(credit))),
                Optional.empty());
        SealedEntry sealed = EntryCodec.seal(ACCOUNT, draft, ACCOUNT.hash());

        byte[] two = text("2" + "0".repeat(18));
        byte[] self = ACCOUNT.hash().toArray();
        byte[] source = processId(2, OTHER.hash().toArray());
        // AnyCommand{account, "Credit", {owner, amount}}
        byte[] credited = join(bytes(1, sha256(text("alice"))), bytes(2, two));
        byte[] ask = bytes(1, number(1, 2), bytes(2, text("Credit")), bytes(3, credited));
        byte[] input = join(
                bytes(1),
                bytes(
                        5,
                        bytes(1, source),
                        number(2, 4),
                        number(3, 1),
                        bytes(4, sha256(text("entry"))),
                        number(5, 1),
                        bytes(6, ask)));
        // AnyEvent{"Credited", {amount}}
        byte[] events = bytes(1, bytes(1, text("Credited")), bytes(2, bytes(1, two)));
        byte[] outbox = bytes(1, bytes(1, source), number(2, 1), bytes(3, ask));
        byte[] hash = sha256(
                sha256(text("autonet/entry/1")),
                self,
                word(0),
                word(7),
                word(1_800_000_000_000L),
                sha256(input),
                sha256(events),
                sha256(outbox),
                self);
        assertThat(hex(hash)).isEqualTo("f4157bac05a1c541873a62f5bb37461dde4169d66c17d96b2b3507cc92021fd6");
        assertThat(sealed.hash().toHex()).isEqualTo(hex(hash));

        byte[] stored = join(
                bytes(1, processId(2, self)),
                number(3, 7),
                number(4, 1_800_000_000_000L),
                bytes(5, input),
                bytes(6, events),
                bytes(7, outbox),
                bytes(8, self),
                bytes(9, hash));
        assertThat(sealed.stored()).isEqualTo(Bytes.of(stored));
    }

    /** A row of a table as its root has it. */
    private static byte[] leaf(byte[] key, byte[]... row) {
        return sha256(new byte[] {0}, hex(String.format("%08x", key.length)), key, join(row));
    }

    @Test
    void proc16AStateRootIsTheHashOfTheRestAndOfTheTablesRoots() {
        var account = new AccountState(
                Optional.of(ALICE.address()),
                new Amount(BigInteger.valueOf(75)),
                Tables.empty(),
                0,
                Tables.empty(),
                1,
                Tables.with(Tables.empty(), new Asset(Hash.digest("gold")), new Amount(BigInteger.valueOf(5))),
                Tables.empty(),
                List.of());
        var state = new ProcessState<>(
                ACCOUNT,
                Law.FIRST,
                3,
                7,
                1_800_000_000_000L,
                Hash.digest("head"),
                new Nonces(Tables.with(Tables.with(Tables.empty(), ALICE, 2L), BOB, 3L), Tables.empty(), 5),
                Receipts.of(Tables.with(
                        Tables.empty(),
                        Hash.digest("message"),
                        new Applied(2, 1_800_000_000_000L, Hash.digest("head"), List.of()))),
                Tables.with(Tables.empty(), OTHER, 1L),
                Tables.empty(),
                account);

        byte[] domain = join(bytes(1, sha256(text("alice"))), bytes(2, text("75")), number(6, 1));
        byte[] rest = join(
                bytes(1, processId(2, ACCOUNT.hash().toArray())),
                bytes(2),
                number(4, 3),
                number(5, 7),
                number(6, 1_800_000_000_000L),
                bytes(7, sha256(text("head"))),
                bytes(12, domain),
                number(14, 5));
        // alice is 2bd8..., bob 81b6...: the first bit parts them.
        byte[] nonces = sha256(
                new byte[] {1},
                hex("00000000"),
                leaf(sha256(text("alice")), bytes(1, sha256(text("alice"))), number(2, 2)),
                leaf(sha256(text("bob")), bytes(1, sha256(text("bob"))), number(2, 3)));
        byte[] applied = leaf(
                sha256(text("message")),
                bytes(1, sha256(text("message"))),
                bytes(2, number(1, 2), number(2, 1_800_000_000_000L), bytes(3, sha256(text("head")))));
        byte[] other = OTHER.hash().toArray();
        byte[] received = leaf(join(hex("00000002"), other), bytes(1, processId(2, other)), number(2, 1));
        byte[] assets = leaf(sha256(text("gold")), bytes(1, sha256(text("gold"))), bytes(2, text("5")));
        byte[] none = sha256();
        byte[] root = sha256(
                sha256(text("autonet/state/1")),
                sha256(rest),
                nonces,
                none, // older_nonces
                applied,
                received,
                none, // sent
                none, // locks
                none, // mandates
                assets,
                none); // keys
        assertThat(hex(root)).isEqualTo("d57e3f500d22a4bafc56478f78be16d42d48209b913926142d87fb01269226b0");
        assertThat(StateCodec.root(state).toHex()).isEqualTo(hex(root));
    }
}
