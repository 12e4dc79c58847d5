package computer.autonet.protocol.program;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Computation;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/**
 * What a program's log says: enough for anybody to compute its memory.
 *
 * @param self hash of its id
 * @param spawn absent until it was founded
 * @param next number of its next message; the first, which founds it, is 0
 * @param chain over its messages (PROG-04)
 * @param inbox messages since the last image, by number
 * @param inboxBytes what they take
 * @param answered number of the first message without an answer
 * @param answers for the first message of each recent computation the slot of the entry that has its answers
 * @param root of the program's memory before {@code answered}; that of nothing before the first
 * @param image of its memory, from which computing can go on
 * @param gasSinceImage what the messages that it has not seen have taken
 * @param claimed answers that wait for attesters, by the number of their message
 * @param claim the result that they belong to
 */
public record ProgramState(
        Hash self,
        Optional<Spawn> spawn,
        long next,
        Hash chain,
        SortedMap<Long, Letter> inbox,
        long inboxBytes,
        long answered,
        SortedMap<Long, Long> answers,
        Hash root,
        Optional<Image> image,
        long gasSinceImage,
        Optional<Cron> cron,
        Tank tank,
        SortedMap<Long, Answer> claimed,
        Optional<Claim> claim) {
    /** Messages that may wait for their answers. */
    static final int MOST_WAITING = 1_000;

    private static final long MOST_WAITING_BYTES = 8 << 20;

    /** Of the clock no more are made while so many wait, so that others come to their turn. */
    static final int MOST_TICKS = 100;

    /** PROG-25: when {@code answers} has twice this many rows, this many are removed. */
    static final int KEPT_COMPUTATIONS = 128;

    public ProgramState {
        inbox = Tables.copyOf(inbox);
        answers = Tables.copyOf(answers);
        claimed = Tables.copyOf(claimed);
    }

    static ProgramState none(ProcessId id) {
        return new ProgramState(
                id.hash(),
                Optional.empty(),
                0,
                Hash.digest(id.hash().toArray()),
                Tables.empty(),
                0,
                0,
                Tables.empty(),
                Hash.digest(),
                Optional.empty(),
                0,
                Optional.empty(),
                new Tank(0, 0, 0),
                Tables.empty(),
                Optional.empty());
    }

    long waiting() {
        return next - answered;
    }

    boolean isFull() {
        return waiting() >= MOST_WAITING || inboxBytes >= MOST_WAITING_BYTES && waiting() > 0;
    }

    /**
     * When it acts without a message: for a result that is vouched for; else for its clock, or for its free gas if it waits for that.
     */
    OptionalLong dueMillis() {
        if (standsAtMillis().isPresent()) {
            return standsAtMillis();
        }
        if (tank.isEmpty() && (waiting() > 0 || cron.isPresent())) {
            long refill = tank.refillMillis();
            return OptionalLong.of(cron.map(clock -> Math.min(refill, clock.dueMillis(clock.next())))
                    .orElse(refill));
        }
        return cron.isPresent() && waiting() < MOST_TICKS
                ? OptionalLong.of(cron.get().dueMillis(cron.get().next()))
                : OptionalLong.empty();
    }

    // Messages

    ProgramState spawned(Draft entry, ProgramEvent.Spawned event) {
        Letter first = Letter.of(self, entry, event.gas());
        return new ProgramState(
                        self,
                        Optional.of(new Spawn(first.from(), event.module(), first.tags(), event.strict())),
                        next,
                        chain,
                        inbox,
                        inboxBytes,
                        answered,
                        answers,
                        root,
                        image,
                        gasSinceImage,
                        Cron.of(first.tags(), entry.timestampMillis()),
                        new Tank(event.hourlyGas(), entry.timestampMillis(), 0),
                        claimed,
                        claim)
                .assigned(first);
    }

    ProgramState assigned(Letter letter) {
        return new ProgramState(
                self,
                spawn,
                next + 1,
                chained(self, chain, next, letter),
                Tables.with(inbox, next, letter),
                inboxBytes + letter.size(),
                answered,
                answers,
                root,
                image,
                gasSinceImage,
                cron,
                tank.without(letter.price()),
                claimed,
                claim);
    }

    /** The chain hash after a program's first messages. */
    public static Hash chainOf(Hash program, List<Letter> messages) {
        Hash chain = Hash.digest(program.toArray());
        for (int number = 0; number < messages.size(); number++) {
            chain = chained(program, chain, number, messages.get(number));
        }
        return chain;
    }

    /** PROG-04: as ao links its assignments. */
    private static Hash chained(Hash self, Hash chain, long next, Letter letter) {
        byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(next).array();
        Hash assignment = Hash.digest(self.toArray(), number, letter.id().toArray());
        return Hash.digest(assignment.toArray(), chain.toArray());
    }

    ProgramState ticked(ProgramEvent.Ticked ticks) {
        Cron clock = cron.orElseThrow();
        ProgramState state = this;
        for (long number = ticks.from(); number <= ticks.upTo(); number++) {
            List<Tag> tags = new ArrayList<>(clock.tags());
            tags.add(new Tag("Cron", Long.toString(number)));
            byte[] name = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
            state = state.assigned(new Letter(
                    Hash.digest(self.toArray(), "cron".getBytes(StandardCharsets.US_ASCII), name),
                    self,
                    Optional.empty(),
                    Bytes.EMPTY,
                    tags,
                    Bytes.EMPTY,
                    Optional.empty(),
                    clock.dueMillis(number),
                    ticks.gas()));
        }
        return state.with(Optional.of(clock.after(ticks.upTo())), tank);
    }

    /** PROG-10: without gas the clock stands still until the next hour's. */
    ProgramState stopped() {
        return with(cron.map(clock -> clock.goingOnAt(tank.refillMillis())), tank);
    }

    /** Whether its clock waits for gas. */
    public boolean isStopped() {
        return tank.isEmpty()
                && cron.filter(clock -> clock.dueMillis(clock.next()) == tank.refillMillis())
                        .isPresent();
    }

    /** PROG-07: a clock that has stopped goes on then, unless the hour brings nothing. */
    ProgramState refilled(long hourlyGas, long nowMillis) {
        ProgramState next = with(tank.refilled(hourlyGas, nowMillis));
        return isStopped() && next.tank().isEmpty() ? next.stopped() : next;
    }

    /** PROG-08: a clock that has stopped goes on at once. */
    ProgramState fuelled(long gas, long nowMillis) {
        return with(isStopped() ? cron.map(clock -> clock.goingOnAt(nowMillis)) : cron, tank.with(gas));
    }

    ProgramState with(Optional<Cron> clock, Tank gas) {
        return new ProgramState(
                self,
                spawn,
                next,
                chain,
                inbox,
                inboxBytes,
                answered,
                answers,
                root,
                image,
                gasSinceImage,
                clock,
                gas,
                claimed,
                claim);
    }

    ProgramState with(Tank gas) {
        return with(cron, gas);
    }

    // Answers

    ProgramState answered(Draft entry) {
        return entry.input() instanceof Input.Computed computed
                ? answered((ProgramRequest.Computed) computed.result(), entry.slot())
                : answered(result(claim.orElseThrow()), claim.orElseThrow().slot());
    }

    /** @param slot of the entry that has them */
    private ProgramState answered(ProgramRequest.Computed computed, long slot) {
        long gas = computed.answers().stream().mapToLong(Answer::price).sum();
        SortedMap<Long, Letter> since = inbox;
        long bytes = inboxBytes;
        if (computed.image().isPresent()) {
            for (var seen : inbox.headMap(computed.next()).entrySet()) {
                since = Tables.without(since, seen.getKey());
                bytes -= seen.getValue().size();
            }
        }
        return new ProgramState(
                self,
                spawn,
                next,
                chain,
                since,
                bytes,
                computed.next(),
                Tables.with(answers, computed.from(), slot),
                computed.root(),
                computed.image().or(() -> image),
                computed.image().isPresent() ? 0 : gasSinceImage + gas,
                cron,
                tank.without(gas),
                Tables.empty(),
                Optional.empty());
    }

    ProgramState pruned(int rows) {
        SortedMap<Long, Long> kept = answers;
        for (var oldest : Tables.page(answers, 0, rows)) {
            kept = Tables.without(kept, oldest.getKey());
        }
        return new ProgramState(
                self,
                spawn,
                next,
                chain,
                inbox,
                inboxBytes,
                answered,
                kept,
                root,
                image,
                gasSinceImage,
                cron,
                tank,
                claimed,
                claim);
    }

    // PROG-17: answers that wait for attesters

    public Optional<Attesters> attesters() {
        return spawn.flatMap(founded -> Attesters.of(founded.tags()));
    }

    /** Whether a result waits, and can still come to count. */
    boolean isClaimed() {
        return claim.isPresent() && !claim.get().isDisputed(attesters().orElseThrow());
    }

    /** All others' are messages, whatever they are called. */
    boolean isAttestation(DataItem item) {
        return Claim.isAttestation(item)
                && attesters()
                        .filter(people -> people.named().contains(item.signer().address()))
                        .isPresent();
    }

    /** The claim that counts with this attestation; nothing if it needs others, or this is none. */
    Optional<Claim> accepting(DataItem item) {
        return isAttestation(item)
                ? claim.filter(waiting -> waiting.isOpenTo(item)
                        && waiting.with(item).stands(attesters().orElseThrow()))
                : Optional.empty();
    }

    /** What an attester has to compute. */
    public Optional<Computation> claimedComputation() {
        return claim.map(waiting -> ProgramRules.computation(this, result(waiting)));
    }

    ProgramRequest.Computed result(Claim waiting) {
        return new ProgramRequest.Computed(answered, List.copyOf(claimed.values()), waiting.root(), waiting.image());
    }

    ProgramState claimed(Draft entry) {
        var computed = (ProgramRequest.Computed) ((Input.Computed) entry.input()).result();
        SortedMap<Long, Answer> said = Tables.empty();
        long number = computed.from();
        for (Answer answer : computed.answers()) {
            said = Tables.with(said, number++, answer);
        }
        return with(said, new Claim(computed, entry.slot()), tank);
    }

    /** It is kept for good, as a message is. */
    ProgramState attested(Draft entry) {
        DataItem item = ((ProgramCommand.Take) ((Input.Signed) entry.input()).command()).item();
        Claim heard = claim.orElseThrow().with(item);
        return with(
                claimed,
                heard.isDisputed(attesters().orElseThrow()) ? heard.withoutBonds() : heard,
                tank.without(Letter.of(self, entry, 0).price()));
    }

    // PROG-20: answers that count unless somebody contests them

    public Optional<BondTerms> bondTerms() {
        return spawn.flatMap(founded -> BondTerms.of(founded.tags()));
    }

    /** When the result that waits comes to count by itself. */
    public OptionalLong standsAtMillis() {
        return claim.filter(Claim::isVouched).stream()
                .mapToLong(Claim::untilMillis)
                .findFirst();
    }

    ProgramState bonded(Draft entry) {
        var vouch = (ProgramRequest.Vouch)
                ((Input.FromProcess) entry.input()).payload().command();
        Backing backing = vouch.backing().orElseThrow();
        return with(
                claimed,
                claim.orElseThrow()
                        .with(
                                vouch.result(),
                                new Bond(backing.owner(), backing.lock()),
                                entry.timestampMillis()
                                        + bondTerms().orElseThrow().windowMillis()),
                tank);
    }

    ProgramState extended(long byMillis) {
        return standsAtMillis().isPresent() ? with(claimed, claim.orElseThrow().extended(byMillis), tank) : this;
    }

    /**
     * Whether somebody is to look at the result that waits: attesters if somebody contests it or there are no bonds, and all others
     * to put a bond behind what they find.
     */
    public boolean asks(Hash who) {
        if (!isClaimed()) {
            return false;
        }
        Claim waiting = claim.orElseThrow();
        boolean named = attesters().orElseThrow().named().contains(who);
        return named
                ? !waiting.hasHeard(who)
                        && (bondTerms().isEmpty() || waiting.contested().isPresent())
                : bondTerms().isPresent() && waiting.contested().isEmpty();
    }

    private ProgramState with(SortedMap<Long, Answer> said, Claim waiting, Tank gas) {
        return new ProgramState(
                self,
                spawn,
                next,
                chain,
                inbox,
                inboxBytes,
                answered,
                answers,
                root,
                image,
                gasSinceImage,
                cron,
                gas,
                said,
                Optional.of(waiting));
    }

    // What an entry's input says to a program

    static Optional<BlobId> module(List<Tag> tags) {
        return Letter.value(tags, "Module").flatMap(ProgramState::id).map(BlobId::new);
    }

    /** 32 bytes in base64url, as ao writes ids. */
    public static Optional<Hash> id(String text) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            return bytes.length == Hash.SIZE && text(Hash.of(bytes)).equals(text)
                    ? Optional.of(Hash.of(bytes))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static String text(Hash id) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(id.toArray());
    }
}
