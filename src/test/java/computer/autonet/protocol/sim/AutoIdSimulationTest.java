package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidEvent;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.protocol.autoid.KeyConsent;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of Auto IDs on virtual time. Key 0 is the root, 1 /ann, 2 /ann/bot, 3 /sibling, 4 another root, 5 the recovery key. */
class AutoIdSimulationTest {
    private static final List<Ed25519Key> KEYS = IntStream.range(0, 20)
            .mapToObj(i -> Ed25519Key.ofSeed(Hash.digest("key " + i).toArray()))
            .toList();
    private static final List<Identity> PEOPLE =
            KEYS.stream().map(Ed25519Key::identity).toList();
    private static final Amount FUNDS = Amount.ofTokens(1_000);
    private static final Amount ONE = Amount.ofTokens(1);
    private static final long END = 10_000_000;
    private static final String BOT = "/ann/bot";
    private static final String DENIED = "NOT_AUTHORISED";

    private static final class Run {
        final World world;
        final List<Party> parties;
        final ProcessId tree;
        final AutoId shop;

        Run(long seed, int version) {
            world = new World(
                    seed,
                    PEOPLE,
                    FUNDS,
                    PEOPLE.subList(0, 1),
                    World.Faults.NONE,
                    Law.FIRST.with(Parameter.RULES_VERSION, version),
                    false);
            parties = PEOPLE.stream()
                    .map(who -> new Party(world, who, Party.Vices.NONE))
                    .toList();
            tree = ProcessId.created(AutoidRules.KIND, world.account(PEOPLE.get(0)), 0, 0);
            shop = new AutoId(ProcessId.created(AutoidRules.KIND, world.account(PEOPLE.get(4)), 0, 0), "");
        }

        Run(long seed) {
            this(seed, 2);
            assertThat(found(0)
                            + found(4)
                            + certify(0, "", 0)
                            + send(4, shop.tree(), certificate("", 4))
                            + issue(0, "", "ann", HolderKind.HUMAN, 1)
                            + issue(1, "/ann", "bot", HolderKind.AGENT, 2)
                            + issue(0, "", "sibling", HolderKind.AGENT, 3)
                            + allow(BOT, 1)
                            + allow("/sibling", 2))
                    .isEmpty();
        }

        void pass(long millis) {
            long until = world.nowMillis() + millis;
            world.after(millis, () -> {});
            while (world.step(until)) {
                // every step checks its invariants
            }
        }

        /** Returns the refusal's code, or an empty text. */
        String send(int key, ProcessId target, Command command) {
            Outcome outcome = parties.get(key).act(target, command).orElseThrow();
            pass(500);
            return outcome instanceof Outcome.Refused refused
                    ? refused.refusal().code().name()
                    : "";
        }

        String send(int key, AutoidCommand command) {
            return send(key, tree, command);
        }

        String found(int key) {
            return send(
                    key,
                    world.account(PEOPLE.get(key)),
                    new AccountCommand.Create(new AutoidCommand.Found(
                            KEYS.get(key).owner(), "acme", HolderKind.ORGANISATION, Optional.of(PEOPLE.get(5)))));
        }

        static AutoidCommand certificate(String path, int key) {
            return new AutoidCommand.Certify(path, KEYS.get(key).owner(), Bytes.ofHex("01"), END);
        }

        String certify(int issuer, String path, int key) {
            return send(issuer, certificate(path, key));
        }

        KeyConsent consent(int key, String path) {
            return KeyConsent.of(KEYS.get(key), new AutoId(tree, path));
        }

        String issue(int issuer, String parent, String label, HolderKind kind, int key) {
            String path = parent + "/" + label;
            String refusal = send(issuer, new AutoidCommand.Issue(parent, label, kind, true, consent(key, path)));
            return refusal.isEmpty() ? certify(issuer, path, key) : refusal;
        }

        String rotate(int signer, String path, int key) {
            return send(signer, new AutoidCommand.Rotate(path, consent(key, path)));
        }

        String recover(int signer, String path, int key) {
            return send(signer, new AutoidCommand.Recover(path, consent(key, path)));
        }

        String allow(String path, long number) {
            var mandate = new Mandate(
                    new Identity(tree.hash()),
                    List.of(Right.TRANSFER),
                    Optional.empty(),
                    Amount.ofTokens(10),
                    0,
                    2 * END,
                    0,
                    Asset.ATN);
            return send(0, world.account(PEOPLE.get(0)), new AccountCommand.GrantMandate(mandate, 0))
                    + send(0, new AutoidCommand.Allow(path, number, ""));
        }

        Amount balance(int key) {
            return world.read(world.account(PEOPLE.get(key)), AccountState.class)
                    .orElseThrow()
                    .balance();
        }

        AutoidState state() {
            return world.read(tree, AutoidState.class).orElseThrow();
        }

        boolean spends(int key, AutoidCommand payment) {
            Amount before = balance(0);
            send(key, payment);
            assertThat(state().payments()).isEmpty();
            return !balance(0).equals(before);
        }

        boolean pays(int key, String path) {
            return spends(key, new AutoidCommand.Pay(path, PEOPLE.get(4).address(), ONE));
        }

        AutoidCommand order() {
            return new AutoidCommand.PayPeer(BOT, shop, "orders", ONE);
        }

        void authorize(long buyerUntil, long shopUntil) {
            send(2, new AutoidCommand.Authorize(BOT, shop, "orders", buyerUntil));
            send(4, shop.tree(), new AutoidCommand.Authorize("", new AutoId(tree, BOT), "orders", shopUntil));
        }
    }

    private final Run run = new Run(1);

    @Test
    void autoid01ATreeNeedsRulesVersion2() {
        assertThat(new Run(1, 1).found(0)).isEqualTo("WRONG_PHASE");
    }

    @Test
    void autoid02OnlyTheParentIssuesAndAtMostFourDeep() {
        assertThat(run.issue(3, BOT, "x", HolderKind.AGENT, 6)).isEqualTo(DENIED);
        assertThat(run.issue(2, BOT, "x", HolderKind.HUMAN, 6)).isEqualTo(DENIED);
        assertThat(run.issue(2, BOT, "x/y", HolderKind.AGENT, 6)).isEqualTo("INVALID_ARGUMENT");
        assertThat(run.issue(2, BOT, "x", HolderKind.AGENT, 6)).isEmpty();
        assertThat(run.issue(2, BOT, "x", HolderKind.AGENT, 7)).isEqualTo("ALREADY_DONE");
        assertThat(run.issue(6, BOT + "/x", "y", HolderKind.AGENT, 7)).isEqualTo(DENIED);
    }

    @Test
    void autoid03RevocationStopsDescendantsAndNoSibling() {
        assertThat(run.send(2, new AutoidCommand.Revoke("/ann"))).isEqualTo(DENIED);
        assertThat(run.pays(2, BOT)).isTrue();
        run.send(0, new AutoidCommand.Revoke("/ann"));
        assertThat(run.pays(2, BOT)).isFalse();
        assertThat(run.pays(3, "/sibling")).isTrue();
    }

    @Test
    void autoid04AnIdExpiresAndCannotRenewItself() {
        assertThat(run.certify(2, BOT, 2)).isEqualTo(DENIED);
        assertThat(run.certify(1, BOT, 6)).isEqualTo("COMMITMENT_MISMATCH");
        run.send(
                1, new AutoidCommand.Certify(BOT, KEYS.get(2).owner(), Bytes.ofHex("02"), run.world.nowMillis() + 100));
        assertThat(run.pays(2, BOT)).isFalse();
        run.certify(1, BOT, 2);
        assertThat(run.pays(2, BOT)).isTrue();
    }

    @Test
    void autoid05RotationKeepsTheAllowanceAndEndsTheOldKey() {
        assertThat(run.send(2, new AutoidCommand.Rotate(BOT, run.consent(6, "/ann"))))
                .isEqualTo("BAD_SIGNATURE");
        assertThat(run.rotate(2, BOT, 6)).isEmpty();
        assertThat(run.pays(2, BOT)).isFalse();
        assertThat(run.pays(6, BOT)).isTrue();
        assertThat(run.rotate(6, BOT, 2)).isEqualTo("ALREADY_JOINED");
    }

    @Test
    void autoid06RecoveryUndoesWhatAThiefDidWithTheRoot() {
        assertThat(run.rotate(0, "", 6) + run.rotate(6, BOT, 7) + run.send(6, new AutoidCommand.Revoke("")))
                .isEmpty();
        assertThat(run.recover(6, "", 8)).isEqualTo(DENIED);
        assertThat(run.recover(5, "", 8) + run.certify(8, "/ann", 1)).isEmpty();
        assertThat(run.rotate(6, "", 9)).isEqualTo(DENIED);
        assertThat(run.pays(7, BOT)).isFalse();
        assertThat(run.recover(1, BOT, 9) + run.certify(1, BOT, 9)).isEmpty();
        assertThat(run.pays(9, BOT)).isTrue();
    }

    @Test
    void autoid06AParentCannotUndoTheRootsRevocation() {
        run.send(1, new AutoidCommand.Revoke(BOT));
        run.send(0, new AutoidCommand.Revoke(BOT));
        assertThat(run.recover(1, BOT, 6)).isEqualTo(DENIED);
    }

    @Test
    void autoid07NobodyBindsAnothersMandateOrLeavesTheScope() {
        assertThat(run.send(2, new AutoidCommand.Allow(BOT, 2, ""))).isEqualTo(DENIED);
        run.send(1, new AutoidCommand.Allow(BOT, 2, ""));
        assertThat(run.pays(2, BOT)).isFalse();
        run.send(0, new AutoidCommand.Allow(BOT, 1, "orders"));
        assertThat(run.pays(2, BOT)).isFalse();
        run.authorize(END, END);
        assertThat(run.spends(2, run.order())).isTrue();
    }

    @Test
    void autoid08APaymentNeedsBothSides() {
        for (long[] until : new long[][] {{END, 0}, {END, END}, {0, END}, {END, END}, {END, 0}}) {
            run.authorize(until[0], until[1]);
            assertThat(run.spends(2, run.order())).isEqualTo(until[0] == until[1]);
        }
        run.authorize(END, run.world.nowMillis() + 900);
        assertThat(run.spends(2, run.order())).isFalse();
    }

    @Test
    void autoid08PeersInOneTreeNeedBothSidesToo() {
        var sibling = new AutoId(run.tree, "/sibling");
        var payment = new AutoidCommand.PayPeer(BOT, sibling, "orders", ONE);
        run.send(2, new AutoidCommand.Authorize(BOT, sibling, "orders", END));
        assertThat(run.spends(2, payment)).isFalse();
        run.send(3, new AutoidCommand.Authorize("/sibling", new AutoId(run.tree, BOT), "orders", END));
        assertThat(run.spends(2, payment)).isTrue();
    }

    @Test
    void autoid08RevocationStopsAPaymentThatAwaitsThePeer() {
        run.authorize(END, END);
        run.parties.get(2).act(run.tree, run.order());
        assertThat(run.state().payments()).hasSize(1);
        assertThat(run.spends(0, new AutoidCommand.Revoke("/ann"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void underFaultsExactlyTheReportedPaymentsAreMadeWithinTheCap(long seed) {
        var faulty = new Run(seed);
        faulty.authorize(END, END);
        faulty.world.disturb(World.Faults.MANY);
        for (int step = 0; step < 80; step++) {
            int holder = PEOPLE.indexOf(
                    faulty.state().lineage(BOT).orElseThrow().row().holder());
            int other = faulty.world.random.nextInt(6, KEYS.size());
            AutoidCommand command = faulty.world.chance(15)
                    ? new AutoidCommand.Rotate(BOT, faulty.consent(other, BOT))
                    : faulty.order();
            faulty.parties.get(faulty.world.chance(70) ? holder : other).act(faulty.tree, command);
            faulty.pass(faulty.world.random.nextLong(2_000));
        }
        faulty.world.calm();
        faulty.pass(200_000);
        long paid = faulty.world.host(faulty.tree).journal.stream()
                .flatMap(entry -> entry.draft().events().stream())
                .filter(event -> event instanceof AutoidEvent.PaymentEnded end
                        && end.code().isEmpty())
                .count();
        assertThat(paid).isBetween(1L, 10L);
        assertThat(faulty.state().payments()).isEmpty();
        assertThat(faulty.balance(0)).isEqualTo(FUNDS.minus(Amount.ofTokens(paid)));
        assertThat(faulty.balance(4)).isEqualTo(FUNDS.plus(Amount.ofTokens(paid)));
        faulty.world.all().forEach(Host::verify);
    }
}
