package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyHistory;
import computer.autonet.protocol.account.KeyProof;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.VrfKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Turn;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Vote;
import computer.autonet.testkit.LedgerCapture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A holder of a key that reads states and signs acts; some of its acts it leaves out or gets wrong, by its vices. */
final class Party {
    /** Percent of the occasions. */
    record Vices(int silence, int lies, int reuse, int moves) {
        static final Vices NONE = new Vices(0, 0, 0, 0);
    }

    final Identity identity;
    private final World world;
    private final Vices vices;
    private final Map<ProcessId, Input.Signed> pending = new TreeMap<>();
    private final Map<Input.Signed, Receipt> acknowledged = new HashMap<>();
    private final List<Input.Signed> past = new ArrayList<>();
    private long messages;

    Party(World world, Identity identity, Vices vices) {
        this.world = world;
        this.identity = identity;
        this.vices = vices;
    }

    // Signing

    /** Signs an act and sends it, unless one to that process is still unanswered: then that one again. */
    Optional<Outcome> act(ProcessId target, Command command) {
        Input.Signed message = pending.computeIfAbsent(target, t -> sign(t, command));
        Optional<Outcome> outcome = world.offer(target, message);
        outcome.ifPresent(answer -> {
            pending.remove(target);
            if (answer instanceof Outcome.Record) {
                var host = world.host(target);
                var entry = host.journal.get(host.journal.size() - 1);
                remember(message, Receipt.of(target, entry.draft(), entry.hash()));
            } else if (answer instanceof Outcome.Known known) {
                remember(message, known.receipt());
            }
        });
        return outcome;
    }

    private Input.Signed sign(ProcessId target, Command command) {
        long nonce = Kernel.lastNonce(world.host(target).state(), identity) + 1;
        Hash id = Commitment.tagged("message")
                .with(identity.address())
                .with(messages++)
                .hash();
        long expires = world.nowMillis() + 1_000 + world.random.nextLong(Kernel.MAX_LIFE_MILLIS - 1_000);
        Hash network = world.genesis.networkId();
        return LedgerCapture.keyOf(identity)
                .map(key -> MessageCodec.sign(key, network, target, command, nonce, expires))
                .map(message -> ((MessageCodec.Accepted) MessageCodec.parse(message.raw(), network)).input())
                .orElseGet(() ->
                        new Input.Signed(id, identity, Optional.of(new Turn(nonce, expires)), command, Bytes.EMPTY));
    }

    private void remember(Input.Signed message, Receipt receipt) {
        Receipt before = acknowledged.put(message, receipt);
        assertThat(before == null || before.equals(receipt))
                .as("one receipt per message")
                .isTrue();
        past.add(message);
    }

    /** A client that lost its answer asks again; it must get the same one. */
    void repeatSomething() {
        if (past.isEmpty()) {
            return;
        }
        Input.Signed message = past.get(world.random.nextInt(past.size()));
        Receipt receipt = acknowledged.get(message);
        world.offer(receipt.process(), message).ifPresent(outcome -> {
            if (outcome instanceof Outcome.Known known) {
                assertThat(known.receipt()).isEqualTo(receipt);
            } else {
                var refusal = ((Outcome.Refused) outcome).refusal();
                assertThat(refusal.code()).as("only a forgotten receipt").isIn(Code.NONCE_USED, Code.EXPIRED);
            }
        });
    }

    void checkReceipts() {
        acknowledged.forEach((message, receipt) -> {
            var entry = world.host(receipt.process()).journal.get((int) receipt.slot());
            assertThat(entry.hash()).as("nothing acknowledged is lost").isEqualTo(receipt.entryHash());
            assertThat(entry.draft().input()).isEqualTo(message);
        });
    }

    // Playing

    void play(Set<ProcessId> projects) {
        for (ProcessId target : List.copyOf(pending.keySet())) {
            act(target, pending.get(target).command());
        }
        for (ProcessId project : projects) {
            world.read(project, ProjectState.Founded.class).ifPresent(state -> play(project, state));
        }
        if (world.chance(vices.moves())) {
            withdrawSomething();
        }
    }

    private boolean fails(int percent, String what, Hash occasion) {
        Hash roll = Commitment.tagged("vice")
                .with(identity.address())
                .with(what)
                .with(occasion)
                .hash();
        return Math.floorMod(roll.hashCode(), 100) < percent;
    }

    private boolean isSilent(String what, Hash occasion) {
        return fails(vices.silence(), what, occasion);
    }

    private boolean lies(String what, Hash occasion) {
        return fails(vices.lies(), what, occasion);
    }

    private void play(ProcessId project, ProjectState.Founded state) {
        if (state.stage() instanceof Stage.Proposing stage && stage.awaits(identity)) {
            propose(project, state);
        } else if (state.stage() instanceof Stage.Running running) {
            world.read(running.task(), TaskState.class).ifPresent(task -> play(running.task(), task));
        } else if (state.stage() instanceof Stage.Averaging averaging) {
            var reference = averaging.task().proposal().reference();
            ProcessId aggregator = world.owned(Kind.AGGREGATOR, project.hash());
            world.read(aggregator, AggregatorState.class)
                    .flatMap(AggregatorState::job)
                    .filter(job -> job.terms().reference().equals(reference))
                    .ifPresent(job -> average(aggregator, job));
        }
        Member proposer = state.roster().get(new MemberKey(Role.PROPOSER, identity));
        if (proposer != null && proposer.away() && !proposer.leaving()) {
            act(project, new ProjectCommand.Attend(Role.PROPOSER, true));
        }
        if (world.chance(vices.moves())) {
            Role role = List.of(Role.values()).get(world.random.nextInt(Role.values().length));
            Member member = state.roster().get(new MemberKey(role, identity));
            if (member != null) {
                act(
                        project,
                        member.away() || world.chance(10)
                                ? new ProjectCommand.Attend(role, member.away())
                                : new ProjectCommand.Leave(role));
            } else if (world.chance(50)) {
                join(project, role, Law.FIRST.minimumStake(role));
            }
        }
    }

    /** Stakes; a coordinator first registers the key that others tell it their data with. */
    void join(ProcessId project, Role role, Amount stake) {
        ProcessId account = world.account(identity);
        boolean reachable = world.read(account, AccountState.class)
                .filter(state -> state.keys(KeyUse.ENCRYPTION).now().isPresent())
                .isPresent();
        if (role == Role.COORDINATOR && !reachable) {
            Bytes key = HybridKey.ofSeed(identity.address().toArray()).publicKey();
            act(account, new AccountCommand.RegisterKey(KeyUse.ENCRYPTION, key, Optional.empty()));
        } else {
            Optional<Hash> data = role == Role.SOLVER ? Optional.of(identity.address()) : Optional.empty();
            act(account, ProjectCommand.Join.stake(project, role, data, stake, world.nowMillis()));
        }
    }

    /**
     * On the network's committee: enrols, hands in, and comes back after it was silent.
     *
     * @param always one at least hands in whatever its vices, so that time alone brings a beacon
     */
    void sit(boolean always) {
        ProcessId committee = world.committee();
        world.host(committee);
        CommitteeState state = world.read(committee, CommitteeState.class).orElseThrow();
        CommitteeState.Member member = state.members().get(identity);
        if (member == null) {
            enrol(committee);
        } else if (state.awaited().contains(identity)) {
            if (always || !isSilent("beacon", state.beacon().value())) {
                Bytes input = state.beacon().nextInput(world.genesis.networkId());
                act(
                        committee,
                        new CommitteeCommand.HandIn(
                                state.epoch(), vrf().prove(input).proof()));
            }
        } else if (!member.leaving() && !member.present()) {
            act(committee, new CommitteeCommand.Attend(true));
        } else if (!always && world.chance(vices.moves())) {
            act(committee, world.chance(50) ? new CommitteeCommand.Leave() : new CommitteeCommand.Attend(false));
        } else if (member.countsIn(state.epoch()) && !LedgerCapture.isActive()) {
            // Its checkpoints have invented roots, with which a recording would not verify.
            certify(committee, state);
        }
    }

    private Secp256k1Key chain() {
        return Secp256k1Key.ofSeed(salt("chain", identity.address()).toArray());
    }

    /** Proposes, checks and signs certificates; the logs themselves are checked where there are some (CertifiedLogsTest). */
    private void certify(ProcessId committee, CommitteeState state) {
        Certification certification = state.certification();
        Optional<Candidate> open = certification.open();
        if (open.isEmpty()) {
            long at = world.nowMillis();
            if (world.chance(10)
                    && certification
                            .last()
                            .filter(last -> at - last.atMillis() < 10_000)
                            .isEmpty()) {
                var next = new Certificate(
                        certification.number(),
                        certification.parent(),
                        Hash.digest("logs at " + at),
                        Hash.digest("states at " + at),
                        Certificate.NO_WITHDRAWALS,
                        1,
                        BlobId.of(new byte[] {1}));
                act(committee, new CommitteeCommand.Propose(next, at));
            }
            return;
        }
        Hash id = open.get().certificate().id();
        if (open.get().agreed()) {
            if (!open.get().signatures().containsKey(identity) && !isSilent("sign", id)) {
                act(committee, new CommitteeCommand.Sign(id, Bytes.of(chain().signDigest(id.toArray()))));
            }
        } else if (!open.get().opinions().containsKey(identity) && !isSilent("check", id)) {
            act(
                    committee,
                    lies("reject", id)
                            ? new CommitteeCommand.Reject(id, committee)
                            : new CommitteeCommand.Approve(id, open.get().objections()));
        }
    }

    private VrfKey vrf() {
        return VrfKey.ofSeed(salt("vrf", identity.address()).toArray());
    }

    private void enrol(ProcessId committee) {
        ProcessId own = world.account(identity);
        AccountState account = world.read(own, AccountState.class).orElseThrow();
        if (account.locks().values().stream().anyMatch(lock -> lock.holder().equals(committee) && !lock.released())) {
            return;
        }
        if (account.keys(KeyUse.CHAIN).now().isEmpty()) {
            Bytes address = chain().ethereumAddress();
            Hash proved = KeyProof.message(world.genesis.networkId(), identity, KeyUse.CHAIN, address, 0);
            act(own, new AccountCommand.RegisterKey(KeyUse.CHAIN, address, Optional.of(KeyProof.by(chain(), proved))));
            return;
        }
        KeyHistory keys = account.keys(KeyUse.VRF);
        if (keys.now().isPresent()) {
            act(own, CommitteeCommand.Enrol.stake(committee, Amount.ofTokens(500), world.nowMillis()));
            return;
        }
        Bytes key = vrf().publicKey();
        Hash message = KeyProof.message(
                world.genesis.networkId(),
                identity,
                KeyUse.VRF,
                key,
                keys.changes().size());
        act(own, new AccountCommand.RegisterKey(KeyUse.VRF, key, Optional.of(KeyProof.by(vrf(), message))));
    }

    private void withdrawSomething() {
        world.read(world.account(identity), AccountState.class)
                .ifPresent(account -> account.locks().keySet().stream()
                        .findFirst()
                        .ifPresent(lock -> act(world.account(identity), new AccountCommand.Withdraw(lock))));
    }

    private Hash salt(String purpose, Hash occasion) {
        return Commitment.tagged("salt")
                .with(identity.address())
                .with(purpose)
                .with(occasion)
                .hash();
    }

    private BlobId blob(String what, Hash occasion) {
        return new BlobId(
                Commitment.tagged(what).with(identity.address()).with(occasion).hash());
    }

    /** The held-out set of an attempt; a reuser has few of them. */
    private BlobId truth(Hash reference) {
        return fails(vices.reuse(), "reuse", reference) ? blob("truth", identity.address()) : blob("truth", reference);
    }

    private void propose(ProcessId project, ProjectState.Founded state) {
        Hash reference = Commitments.reference(project, state.round(), state.attempt());
        if (isSilent("propose", reference)) {
            return;
        }
        BlobId ciphertext = blob("truth ciphertext", reference);
        Hash truth = Commitments.truth(
                project, state.round(), identity, ciphertext, truth(reference), salt("truth", reference));
        act(
                project,
                new ProjectCommand.Propose(
                        state.round(), truth, ciphertext, state.terms().recipe().withSeed(state.round())));
    }

    private void play(ProcessId task, TaskState state) {
        if (state instanceof TaskState.Committing s
                && s.terms().solvers().contains(identity)
                && !s.commitments().containsKey(identity)
                && !isSilent("commit", s.terms().reference())) {
            Hash occasion = s.terms().reference();
            act(
                    task,
                    new TaskCommand.Commit(Commitments.update(
                            task,
                            identity,
                            blob("update ciphertext", occasion),
                            blob("update", occasion),
                            salt("update", occasion),
                            occasion)));
        } else if (state instanceof TaskState.AwaitingTruth s
                && s.awaits(identity)
                && !isSilent("truth", s.terms().reference())) {
            Hash reference = s.terms().reference();
            act(task, new TaskCommand.RevealTruth(truth(reference), salt("truth", reference)));
        } else if (state instanceof TaskState.AwaitingSolutions s
                && s.evidence().commitments().containsKey(identity)
                && !s.evidence().solutions().containsKey(identity)
                && !isSilent("reveal", s.evidence().terms().reference())) {
            Hash occasion = s.evidence().terms().reference();
            act(
                    task,
                    new TaskCommand.RevealSolution(
                            blob("update ciphertext", occasion),
                            blob("update", occasion),
                            occasion,
                            lies("salt", occasion) ? occasion : salt("update", occasion)));
        } else if (state instanceof TaskState.Sharing s
                && s.awaits(identity)
                && !isSilent("share" + s.seating().committee(), task.hash())) {
            act(
                    task,
                    new TaskCommand.ShareData(new DataShare(
                            blob("data", identity.address()),
                            blob("keys", task.hash()),
                            s.seating().evidence().sample(identity).map(sample -> blob("run", sample.seed())),
                            Optional.empty(),
                            Optional.empty())));
        } else if (state instanceof TaskState.Pleading s && s.awaits(identity) && !isSilent("plead", task.hash())) {
            act(task, new TaskCommand.Plead(lies("plead", task.hash())));
        } else if (state instanceof TaskState.Sealing s
                && isSeated(s.seats())
                && !s.seals().containsKey(identity)
                && !isSilent("seal" + s.seating().committee(), task.hash())) {
            var vote = vote(s.seating().evidence());
            // A vote that is no vote: its seal can be made, and never opened.
            Hash seal = vote.scores().values().stream().anyMatch(score -> score < 0)
                    ? task.hash()
                    : Commitments.vote(task, identity, vote, salt("vote", task.hash()));
            act(task, new TaskCommand.SealVote(seal));
        } else if (state instanceof TaskState.Opening s
                && s.seals().containsKey(identity)
                && !s.votes().containsKey(identity)
                && !isSilent("open" + s.seating().committee(), task.hash())) {
            act(task, new TaskCommand.OpenVote(vote(s.seating().evidence()), salt("vote", task.hash())));
        }
    }

    private boolean isSeated(List<Seat> seats) {
        return seats.stream().anyMatch(seat -> seat.coordinator().equals(identity));
    }

    /** What everybody measures who measures; a liar invents a part of it. */
    private Vote vote(TaskState.Evidence evidence) {
        TaskTerms terms = evidence.terms();
        var scores = new TreeMap<Identity, Long>();
        var rejected = new ArrayList<Identity>();
        var unreadable = new ArrayList<Identity>();
        var forged = new ArrayList<Identity>();
        int day = Math.floorMod(terms.reference().hashCode(), 20);
        List<Identity> truths = List.copyOf(evidence.truths().keySet());
        // Of three truths one may be unreadable, or unlike the others.
        boolean three = truths.size() == 3;
        List<Identity> unread = three && day % 7 == 2 ? truths.subList(0, 1) : List.of();
        List<Identity> odd = three && day % 7 == 3 ? truths.subList(1, 2) : List.of();
        for (Identity solver : evidence.solutions().keySet()) {
            int roll = Math.floorMod(
                    Commitment.tagged("score")
                            .with(solver.address())
                            .with(terms.reference())
                            .hash()
                            .hashCode(),
                    10);
            if (day == 0 || roll == 0) {
                scores.put(solver, 0L);
            } else if (roll == 1) {
                unreadable.add(solver);
            } else if (roll == 3 && terms.isPublic()) {
                forged.add(solver);
            } else if (roll == 2) {
                rejected.add(solver);
            } else {
                scores.put(solver, 80_000L + 50_000L * roll);
            }
        }
        var copied = new TreeMap<Identity, Long>();
        if (terms.isPublic() && scores.size() > 1) {
            copied.put(scores.lastKey(), 333_333L);
        }
        List<Identity> unaveraged = day == 0 && !scores.isEmpty() ? List.of(scores.firstKey()) : List.of();
        Hash evidenceDigest = terms.reference();
        if (!lies("vote", terms.reference())) {
            return day == 1
                    ? Vote.blind(truths, evidenceDigest)
                    : new Vote(
                            unread,
                            odd,
                            scores,
                            unaveraged,
                            rejected,
                            unreadable,
                            forged,
                            copied,
                            evidenceDigest,
                            Optional.empty(),
                            Tables.empty());
        }
        return switch (Math.floorMod(salt("lie", terms.reference()).hashCode(), 7)) {
            case 0 ->
                new Vote(
                        unread,
                        odd,
                        scores,
                        unaveraged,
                        rejected,
                        unreadable,
                        forged,
                        copied,
                        identity.address(),
                        Optional.empty(),
                        Tables.empty());
            case 1 -> Vote.blind(truths, evidenceDigest);
            case 2 -> {
                scores.replaceAll((solver, score) -> score / 2 + 50_000);
                yield new Vote(
                        unread,
                        odd,
                        scores,
                        unaveraged,
                        rejected,
                        unreadable,
                        forged,
                        copied,
                        evidenceDigest,
                        Optional.empty(),
                        Tables.empty());
            }
            case 3 -> {
                scores.replaceAll((solver, score) -> -1L);
                yield new Vote(
                        unread,
                        odd,
                        scores,
                        unaveraged,
                        rejected,
                        unreadable,
                        forged,
                        copied,
                        evidenceDigest,
                        Optional.empty(),
                        Tables.empty());
            }
            case 4 ->
                new Vote(
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        List.of(),
                        List.of(),
                        List.copyOf(evidence.solutions().keySet()),
                        List.of(),
                        Tables.empty(),
                        evidenceDigest,
                        Optional.empty(),
                        Tables.empty());
            case 5 -> {
                scores.replaceAll((solver, score) -> Long.MAX_VALUE);
                yield new Vote(
                        unread,
                        odd,
                        scores,
                        unaveraged,
                        rejected,
                        unreadable,
                        forged,
                        copied,
                        evidenceDigest,
                        Optional.empty(),
                        Tables.empty());
            }
            default ->
                new Vote(
                        truths,
                        truths,
                        scores,
                        unaveraged,
                        rejected,
                        unreadable,
                        forged,
                        copied,
                        evidenceDigest,
                        Optional.empty(),
                        Tables.empty());
        };
    }

    private void average(ProcessId aggregator, AggregatorState.Job job) {
        Hash reference = job.terms().reference();
        if (!job.awaits(identity) || isSilent(job.opening() ? "open model" : "seal model", reference)) {
            return;
        }
        BlobId model = model(job.terms(), lies("model", reference));
        Hash salt = salt("model", reference);
        act(
                aggregator,
                job.opening()
                        ? new AggregatorCommand.OpenModel(reference, model, salt)
                        : new AggregatorCommand.SealModel(
                                reference, Commitments.model(reference, identity, model, salt)));
    }

    private BlobId model(AggregationTerms terms, boolean wrong) {
        return wrong
                ? blob("wrong model", terms.reference())
                : new BlobId(Commitment.tagged("average")
                        .withAll(terms.updates().stream()
                                .map(update -> update.plaintext().hash())
                                .toList())
                        .with(terms.reference())
                        .hash());
    }

    Amount balance() {
        return world.read(world.account(identity), AccountState.class)
                .map(AccountState::balance)
                .orElse(Amount.ZERO);
    }
}
