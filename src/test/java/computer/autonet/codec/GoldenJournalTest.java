package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.AwardLock;
import computer.autonet.protocol.account.ReusedStake;
import computer.autonet.protocol.bridge.PrunedHistory;
import computer.autonet.protocol.bridge.WithdrawalFrontier;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.dao.IdLinks;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.ContestedAnswer;
import computer.autonet.protocol.market.MarketDebts;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Applied;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.TimeMark;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.project.DeclaredModel;
import computer.autonet.protocol.project.Lineup;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.project.bounty.BountyLedger;
import computer.autonet.protocol.proposal.ProposalReview;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.protocol.task.BountyFit;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.DataAssignment;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.trial.Exhibit;
import computer.autonet.protocol.trial.ReportedProject;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The bytes of every command, event and state, of entries and of what a host keeps are those of the released format
 * (PROC-13): a renumbered, renamed or retyped field shows here. New lines may be added to the golden file; no line may change.
 */
class GoldenJournalTest {
    private static final String GOLDEN = "/golden/journal-v1.txt";

    /** Optional records that were added after version 1. The samples of version 1 leave them out. */
    private static final List<Type> EXTENSIONS = List.of(
            OwnerData.class,
            ProposalReview.class,
            DataAssignment.class,
            RoundReport.class,
            DeclaredModel.class,
            Safeguards.class,
            ContestedAnswer.class,
            Exhibit.class,
            MarketDebts.class,
            SoldFunction.class,
            WithdrawalFrontier.class,
            PrunedHistory.class,
            ScalingTerms.class,
            BestRound.class,
            ReusedStake.class,
            AwardLock.class,
            ProjectEvent.JoiningOpened.class,
            Lineup.class,
            IdLinks.class,
            ProjectAccess.class,
            TaskProposers.class,
            BountyTerms.class,
            ReportedProject.class,
            ProgramEvent.Spawned.class);

    private static final Map<String, Object> WITH_HEAD_START =
            Map.of("ScalingTerms.headStart", false, "DataAssignment.headStartMillis", 0L);

    /** The other components that came with {@link Safeguards}, and their values in version 1. */
    private static final Map<String, Object> WITH_SAFEGUARDS = Map.of(
            "Docket.challenge",
            Optional.empty(),
            "DataShare.checks",
            Optional.empty(),
            "DataShare.dataKey",
            Optional.empty(),
            "Vote.witnesses",
            Tables.empty(),
            "TaskResult.sampleBeacon",
            Optional.empty(),
            "TaskState.Evidence.missed",
            List.of(),
            "TaskState.Evidence.unopened",
            List.of(),
            "AggregationTerms.challengeable",
            false,
            "ProjectCommand.Published.signers",
            List.of(),
            "ProjectState.Founded.finality",
            Optional.empty());

    /** The components that came with {@link ScalingTerms}, and their earlier values. */
    private static final Map<String, Object> WITH_SCALING = Map.of(
            "DataAssignment.previous",
            Optional.empty(),
            "TaskResult.commitments",
            List.of(),
            "AggregationTerms.quorum",
            Optional.empty(),
            "PendingRound.checks",
            Optional.empty(),
            "ProjectState.Founded.scaling",
            Optional.empty());

    /** The components that came with {@link BestRound}, and their earlier values. */
    private static final Map<String, Object> WITH_BEST_ROUND =
            Map.of("RoundReport.baseLossMicros", 0L, "ScalingState.losses", List.of());

    /** The other components that came with {@link IdLinks}, and their earlier values. */
    private static final Map<String, Object> WITH_ID_LINKS = Map.of(
            "DaoCommand.Register.tree",
            Optional.empty(),
            "Motion.excluded",
            List.of(),
            "IdRow.watchers",
            List.of(),
            "AutoidState.sweep",
            Optional.empty());

    /** The components that came with confidential projects, and their earlier values. */
    private static final Map<String, Object> WITH_CONFIDENTIALITY =
            Map.of("NamedMembers.confidential", false, "DataAssignment.confidentialOwner", Optional.empty());

    /** The components that came with {@link TaskProposers}. They are empty without it. */
    private static final List<String> WITH_PROPOSERS =
            List.of("OwnerData.taskProposers", "DataAssignment.hiddenTasks", "RoundReport.hiddenTasks");

    /** The flags of PROG-24. They are false in programs of the released versions. */
    private static final List<String> WITH_STRICT_MODULES = List.of("ProgramEvent.Spawned.strict", "Spawn.strict");

    /** The components that came with images in an {@link Exhibit} and with model reviews, and their earlier values. */
    private static final Map<String, Object> WITH_IMAGES = Map.of(
            "CourtCommand.Claim.images", List.of(),
            "CourtCommand.Claim.recomputed", false,
            "CourtCommand.Settle.abstainers", List.of(),
            "CourtEvent.Settled.abstainers", List.of(),
            "TrialCommand.Open.images", List.of(),
            "TrialCommand.Submit.image", false,
            "CourtTerms.images", false,
            "Exhibit.image", false,
            "Matter.recomputed", false);

    /** The components that came with {@link SoldFunction}, and their earlier values. */
    private static final Map<String, Object> WITH_FUNCTIONS = Map.of(
            "MarketTerms.function", Optional.empty(),
            "MarketTerms.blobPayloads", false,
            "MarketCommand.Ask.inputBlob", Optional.empty(),
            "MarketCommand.Ask.acceptsBlob", false,
            "MarketCommand.Answer.outputBlob", Optional.empty(),
            "MarketEvent.Answered.outputBlob", Optional.empty(),
            "MarketRequest.acceptsBlob", false,
            "MarketTrial.fees", Optional.empty());

    /** The other components that came with {@link ReportedProject}, and their earlier values. */
    private static final Map<String, Object> WITH_REPORTS = Map.of(
            "CourtTerms.jurors",
            List.of(),
            "ReferredChallenge.jurors",
            List.of(),
            "TrialCommand.Open.statement",
            "",
            "ConstitutionEvent.Referred.amendments",
            "",
            "ConstitutionState.banned",
            List.of(),
            "ProjectEvent.Founded.reportable",
            false,
            "ProjectState.Founded.reportable",
            false,
            "ProjectState.Founded.bannedBy",
            Optional.empty());

    /** The components that came with models that a group owns, and their earlier values. They share the variant of reports. */
    private static final Map<String, Object> WITH_GROUP_MODELS = Map.of(
            "ProposalCommand.Settle.created",
            Optional.empty(),
            "MarketTerms.members",
            List.of(),
            "MarketEvent.Challenged.jurors",
            List.of());

    /** The components of rules version 6. They are empty, zero or false in all earlier samples. */
    private static final Set<String> WITH_VERSION_6 = Set.of(
            "BountyRound.floorMicros",
            "BountyTerms.floor",
            "CommitteeState.pay",
            "ConstitutionCommand.Ban.fees",
            "CourtTerms.judge",
            "Docket.appealJury",
            "Escrow.networkFee",
            "JurySeat.weights",
            "Member.upgraded",
            "MarketProvider.fineLimit",
            "MarketTerms.economy",
            "Matter.appealJury",
            "ProjectCommand.Ban.fees",
            "ProjectEvent.Founded.networkFee",
            "ProjectEvent.Founded.paysJurors",
            "ProjectState.Founded.jurorFees",
            "SolverState.provided");

    /** The same for rules version 7. */
    private static final Set<String> WITH_VERSION_7 = Set.of(
            "MarketCommand.Answer.rows",
            "MarketCommand.ChallengeAnswer.row",
            "MarketEvent.Challenged.confidential",
            "MarketProvider.raises",
            "MarketRequest.commitsRows",
            "SoldFunction.name");

    private static final Map<Class<?>, Object> ABSENT = Map.of(
            Optional.class,
            Optional.empty(),
            List.class,
            List.of(),
            String.class,
            "",
            long.class,
            0L,
            int.class,
            0,
            boolean.class,
            false);

    private boolean inVersion6;
    private boolean inVersion7;
    private Optional<Type> extension = Optional.empty();
    private Asset asset = Asset.ATN;

    @Test
    void everyMessageOfTheJournalHasItsGoldenBytesAndReadsBack() throws Exception {
        SortedMap<String, String> now = samples();
        for (Type added : EXTENSIONS) {
            extension = Optional.of(added);
            addVariants(now, ".with" + name((Class<?>) added));
        }
        // Some components of version 6 belong to a bounty.
        extension = Optional.of(BountyTerms.class);
        SortedMap<String, String> earlier = samples();
        inVersion6 = true;
        samples().forEach((name, bytes) -> {
            if (!bytes.equals(earlier.get(name))) {
                now.put(name + ".inVersion6", bytes);
            }
        });
        extension = Optional.of(SoldFunction.class);
        SortedMap<String, String> sixth = samples();
        inVersion7 = true;
        samples().forEach((name, bytes) -> {
            if (!bytes.equals(sixth.get(name))) {
                now.put(name + ".inVersion7", bytes);
            }
        });
        inVersion7 = false;
        inVersion6 = false;
        extension = Optional.empty();
        // What counts amounts is there twice: of ATN, as before there were other assets, and of another one.
        asset = new Asset(Hash.digest("asset"));
        addVariants(now, ".ofAnotherAsset");
        if (System.getProperty("autonet.golden.write") != null) {
            write(now);
        }
        SortedMap<String, String> golden = read();
        assertThat(now).containsAllEntriesOf(golden);
        assertThat(now.keySet())
                .as("run once with -Dautonet.golden.write=FILE and add the new lines")
                .isEqualTo(golden.keySet());
    }

    private void addVariants(SortedMap<String, String> now, String suffix) throws Exception {
        samples().forEach((name, bytes) -> {
            if (!bytes.equals(now.get(name))) {
                now.put(name + suffix, bytes);
            }
        });
    }

    private SortedMap<String, String> samples() throws Exception {
        SortedMap<String, String> lines = new TreeMap<>();
        for (Kind kind : Kind.all()) {
            KindCodec<?, ?, ?> codec = KindCodec.of(kind);
            if (!codec.commands().type().getName().startsWith("computer.autonet.protocol.")) {
                continue; // a toy of the tests
            }
            for (Class<?> type : records(codec.commands().type())) {
                Command command = (Command) sample(type);
                lines.put(name(type), hex(KindCodec.anyCommand(command).toByteArray()));
                assertThat(KindCodec.command(KindCodec.anyCommand(command))).isEqualTo(command);
            }
            for (Class<?> type : codec.events().type().getPermittedSubclasses()) {
                Event event = (Event) sample(type);
                lines.put(name(type), hex(codec.anyEvent(event).toByteArray()));
                assertThat(codec.event(codec.anyEvent(event))).isEqualTo(event);
            }
            for (Class<?> type : states(codec)) {
                Object state = sample(type);
                byte[] bytes = codec.stateToProto(state).toByteArray();
                lines.put(name(type), hex(bytes));
                assertThat(codec.stateFromProto(codec.parseState(bytes))).isEqualTo(state);
            }
        }
        journal(lines);
        return lines;
    }

    /** The records of a sealed interface, also of those interfaces that it is made of. */
    private static List<Class<?>> records(Class<?> type) {
        return Stream.of(type.getPermittedSubclasses())
                .flatMap(part -> part.isSealed() ? records(part).stream() : Stream.of(part))
                .toList();
    }

    /** An account's log with an input of every sort, and what its host keeps. */
    private static void journal(SortedMap<String, String> lines) {
        var alice = Ed25519Key.ofSeed(Hash.digest("alice").toArray());
        Hash network = Hash.digest("network");
        ProcessId account =
                ProcessId.owned(Kind.ACCOUNT, network, alice.identity().address());
        ProcessId other = ProcessId.owned(Kind.ACCOUNT, network, Hash.digest("bob"));
        var transfer = new AccountCommand.Transfer(Hash.digest("bob"), Amount.parseTokens("12.5"));
        var credit =
                new AccountCommand.Credit(Hash.digest("bob"), Amount.parseTokens("12.5"), Asset.ATN, Optional.empty());
        var refusal = new Refusal(Code.FULL, "no room", "send it elsewhere");
        var message = MessageCodec.sign(alice, network, account, transfer, 1, 1_800_000_060_000L);
        Input signed = ((MessageCodec.Accepted) MessageCodec.parse(message.raw(), network)).input();
        Input asked = new Input.FromProcess(
                other, 9, 1, 1_799_999_999_990L, Hash.digest("entry"), 1, new Payload.Ask(credit));
        List<Draft> log = List.of(
                new Draft(
                        0,
                        1,
                        1_800_000_000_000L,
                        Optional.of(Law.FIRST),
                        signed,
                        List.of(new AccountEvent.Sent(Hash.digest("bob"), credit.amount(), Asset.ATN)),
                        Optional.empty(),
                        0,
                        List.of(new Parcel(other, 1, new Payload.Ask(credit))),
                        Optional.empty()),
                new Draft(
                        1,
                        1,
                        1_800_000_000_001L,
                        Optional.empty(),
                        asked,
                        List.of(),
                        Optional.of(refusal),
                        0,
                        List.of(new Parcel(other, 2, new Payload.Bounce(credit, refusal))),
                        Optional.empty()),
                new Draft(
                        2,
                        2,
                        1_800_000_005_000L,
                        Optional.empty(),
                        new Input.Tick(1_800_000_001_000L),
                        List.of(),
                        Optional.empty(),
                        6_000,
                        List.of(),
                        Optional.empty()));
        Hash head = account.hash();
        Outbox outbox = Outbox.EMPTY;
        for (Draft draft : log) {
            SealedEntry sealed = EntryCodec.seal(account, draft, head);
            assertThat(EntryCodec.read(account, sealed.stored())).isEqualTo(sealed);
            lines.put(
                    "Entry." + draft.input().getClass().getSimpleName(),
                    hex(sealed.stored().toArray()));
            head = sealed.hash();
            outbox = outbox.after(account, draft, head);
        }
        var mark = new TimeMark(Hash.digest("certificate"), 1_799_999_000_000L);
        SealedEntry marked = EntryCodec.seal(account, log.get(2).naming(Optional.of(mark)), head);
        assertThat(EntryCodec.read(account, marked.stored())).isEqualTo(marked);
        lines.put("Entry.withMark", hex(marked.stored().toArray()));
        var state = new ProcessState<>(
                account,
                Law.FIRST,
                3,
                2,
                1_800_000_005_000L,
                head,
                new Nonces(Tables.with(Tables.empty(), alice.identity(), 1L), Tables.empty(), 0),
                Receipts.of(Tables.with(
                        Tables.empty(),
                        message.id(),
                        new Applied(0, 1_800_000_000_000L, Hash.digest("first"), List.of(other)))),
                Tables.with(Tables.empty(), other, 1L),
                Tables.with(Tables.empty(), other, 2L),
                new AccountState(
                        Optional.of(alice.identity().address()),
                        Amount.parseTokens("87.5"),
                        Tables.empty(),
                        0,
                        Tables.empty(),
                        1,
                        Tables.empty(),
                        Tables.empty(),
                        List.of()));
        Bytes snapshot = OutboxCodec.encode(state, outbox);
        assertThat(OutboxCodec.decode(account, snapshot)).isEqualTo(new OutboxCodec.Snapshot(state, outbox));
        lines.put("HostSnapshot", hex(snapshot.toArray()));
    }

    private static List<Class<?>> states(KindCodec<?, ?, ?> codec) throws ClassNotFoundException {
        String label = codec.kind().label();
        Class<?> type = Class.forName("computer.autonet.protocol." + label + "."
                + Character.toUpperCase(label.charAt(0)) + label.substring(1) + "State");
        return type.isSealed() ? List.of(type.getPermittedSubclasses()) : List.of(type);
    }

    private static String name(Class<?> type) {
        return type.getName()
                .replaceFirst("^computer\\.autonet\\.protocol\\.([a-z]\\w*\\.)+", "")
                .replace('$', '.');
    }

    private static String hex(byte[] bytes) {
        return Bytes.of(bytes).toHex();
    }

    private boolean isScaled() {
        return extension.equals(Optional.of(ScalingTerms.class)) || isRanked() || hasJoiningTime() || hasHeadStart();
    }

    private boolean hasHeadStart() {
        return extension.equals(Optional.of(Lineup.class));
    }

    private boolean hasJoiningTime() {
        return extension.equals(Optional.of(ProjectEvent.JoiningOpened.class));
    }

    private boolean isConfidential() {
        return extension.equals(Optional.of(ProjectAccess.class));
    }

    private boolean hasProposers() {
        return extension.equals(Optional.of(TaskProposers.class));
    }

    private boolean isRanked() {
        return extension.equals(Optional.of(BestRound.class));
    }

    private Object sample(Type type) throws Exception {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType() == List.class) {
                return List.of(sample(arguments[0]));
            }
            if (generic.getRawType() == Optional.class) {
                boolean holdsScaling = (isScaled() || isConfidential())
                        && List.<Type>of(OwnerData.class, DataAssignment.class).contains(arguments[0]);
                boolean holdsRanking = isRanked()
                        && List.<Type>of(ScalingTerms.class, RoundReport.class).contains(arguments[0]);
                boolean holdsProposers = hasProposers()
                        && List.<Type>of(OwnerData.class, DataAssignment.class, RoundReport.class)
                                .contains(arguments[0]);
                boolean hasBounty = extension.equals(Optional.of(BountyTerms.class));
                if (!hasBounty
                        && List.<Type>of(BountyFit.class, BountyLedger.class).contains(arguments[0])) {
                    return Optional.empty();
                }
                boolean holdsBounty = hasBounty
                        && List.<Type>of(Safeguards.class, RoundReport.class).contains(arguments[0]);
                return EXTENSIONS.contains(arguments[0])
                                && !holdsBounty
                                && !holdsProposers
                                && !holdsRanking
                                && !((hasJoiningTime() || hasHeadStart()) && arguments[0] == ScalingTerms.class)
                                && !holdsScaling
                                && !extension.equals(Optional.of(arguments[0]))
                        ? Optional.empty()
                        : Optional.of(sample(arguments[0]));
            }
            return table(sample(arguments[0]), sample(arguments[1]));
        }
        Class<?> c = (Class<?>) type;
        Map<Class<?>, Object> plain = Map.of(
                long.class,
                7L,
                Long.class,
                8L,
                int.class,
                3,
                Integer.class,
                4,
                boolean.class,
                true,
                String.class,
                "text",
                Hash.class,
                Hash.digest("hash"),
                Amount.class,
                Amount.parseTokens("12.5"));
        if (plain.containsKey(c)) {
            return plain.get(c);
        }
        if (c == Identity.class) {
            return new Identity(Hash.digest("identity"));
        }
        if (c == Law.class) {
            return Law.FIRST.with(Parameter.SOLVER_STAKE, 60_000_000);
        }
        if (c == Asset.class) {
            return asset;
        }
        if (c == BlobId.class) {
            return new BlobId(Hash.digest("blob"));
        }
        if (c == ProcessId.class) {
            return new ProcessId(Kind.PROJECT, Hash.digest("process"));
        }
        if (c == Command.class) {
            return new AccountCommand.Sweep(Hash.digest("owner"));
        }
        if (c == Bytes.class) {
            return Bytes.of(new byte[] {1, 2, 3});
        }
        if (c == DataItem.class) {
            return DataItem.sign(
                    Ed25519Key.ofSeed(Hash.digest("alice").toArray()),
                    Optional.of(Hash.digest("process")),
                    Optional.empty(),
                    List.of(new Tag("name", "value")),
                    Bytes.of(new byte[] {1, 2, 3}));
        }
        if (c.isEnum()) {
            return c.getEnumConstants()[0];
        }
        if (c.isSealed()) {
            // By name: the compiler promises no order.
            return sample(Stream.of(c.getPermittedSubclasses())
                    .min(Comparator.comparing(Class::getSimpleName))
                    .orElseThrow());
        }
        List<Object> values = new ArrayList<>();
        List<Class<?>> types = new ArrayList<>();
        for (RecordComponent component : c.getRecordComponents()) {
            types.add(component.getType());
            String qualified = name(c) + "." + component.getName();
            if ((!inVersion6 && WITH_VERSION_6.contains(qualified))
                    || (!inVersion7 && WITH_VERSION_7.contains(qualified))) {
                values.add(ABSENT.get(component.getType()));
                continue;
            }
            if (c == Charter.class
                    && component.getName().equals("judges")
                    && !extension.equals(Optional.of(ProposalReview.class))) {
                values.add(Optional.empty());
                continue;
            }
            Object unscaled = WITH_SCALING.get(name(c) + "." + component.getName());
            if (unscaled != null && !isScaled()) {
                values.add(unscaled);
                continue;
            }
            if (component.getName().equals("joiningMillis") && c == ScalingTerms.class && !hasJoiningTime()) {
                values.add(0L);
                continue;
            }
            Object sequential = WITH_HEAD_START.get(name(c) + "." + component.getName());
            if (sequential != null && !hasHeadStart()) {
                values.add(sequential);
                continue;
            }
            if (component.getName().equals("votingMillis") && c == Quorum.class) {
                values.add(0L);
                continue;
            }
            Object unranked = WITH_BEST_ROUND.get(name(c) + "." + component.getName());
            if (unranked != null && !isRanked()) {
                values.add(unranked);
                continue;
            }
            Object readable = WITH_CONFIDENTIALITY.get(name(c) + "." + component.getName());
            if (readable != null && !isConfidential()) {
                values.add(readable);
                continue;
            }
            if (WITH_STRICT_MODULES.contains(name(c) + "." + component.getName())) {
                values.add(extension.equals(Optional.of(ProgramEvent.Spawned.class)));
                continue;
            }
            if (WITH_PROPOSERS.contains(name(c) + "." + component.getName()) && !hasProposers()) {
                values.add(Optional.empty());
                continue;
            }
            Object inline = WITH_FUNCTIONS.get(name(c) + "." + component.getName());
            if (inline != null && !extension.equals(Optional.of(SoldFunction.class))) {
                values.add(inline);
                continue;
            }
            String field = name(c) + "." + component.getName();
            Object unreported = WITH_REPORTS.getOrDefault(field, WITH_GROUP_MODELS.get(field));
            if (unreported != null && !extension.equals(Optional.of(ReportedProject.class))) {
                values.add(unreported);
                continue;
            }
            Object textOnly = WITH_IMAGES.get(name(c) + "." + component.getName());
            if (textOnly != null && !extension.equals(Optional.of(Exhibit.class))) {
                values.add(textOnly);
                continue;
            }
            Object unlinked = WITH_ID_LINKS.get(name(c) + "." + component.getName());
            if (unlinked != null && !extension.equals(Optional.of(IdLinks.class))) {
                values.add(unlinked);
                continue;
            }
            Object absent = WITH_SAFEGUARDS.get(name(c) + "." + component.getName());
            values.add(
                    absent != null && !extension.equals(Optional.of(Safeguards.class))
                            ? absent
                            : sample(component.getGenericType()));
        }
        var constructor = c.getDeclaredConstructor(types.toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(values.toArray());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object table(Object key, Object value) {
        return key.equals(Asset.ATN) ? Tables.empty() : Tables.copyOf((Map) Map.of(key, value));
    }

    private static void write(SortedMap<String, String> lines) throws IOException {
        var text = new StringBuilder();
        lines.forEach(
                (name, bytes) -> text.append(name).append(' ').append(bytes).append('\n'));
        Files.writeString(Path.of(System.getProperty("autonet.golden.write")), text);
    }

    private static SortedMap<String, String> read() throws IOException {
        SortedMap<String, String> lines = new TreeMap<>();
        try (InputStream in = GoldenJournalTest.class.getResourceAsStream(GOLDEN)) {
            assertThat(in).as(GOLDEN).isNotNull();
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                if (!line.isEmpty()) {
                    lines.put(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1));
                }
            }
        }
        return lines;
    }
}
