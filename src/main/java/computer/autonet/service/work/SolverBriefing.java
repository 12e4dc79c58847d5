package computer.autonet.service.work;

import computer.autonet.base.Durations;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.role.Role;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.BountyText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A solver's checked data, and what it must know before it stakes (JOIN-01, JOIN-02). A dry run shows the same.
 *
 * @param facts sentences by topic
 */
public record SolverBriefing(Examples examples, Map<String, String> facts) {
    private static final String RISKS =
            "the owner can keep your update and pay nothing, by solving under a second identity or by running most coordinators;"
                    + " its false labels, or holders that pool their rows, lower your pay; a revealed update stays public if its round fails or is withdrawn,"
                    + " and others can then resubmit it and share its pay; many identities can crowd you out of the draw";

    /** @param recomputed the result of checking the bounty's floor, once test rows are revealed */
    public record DryRun(SolverBriefing briefing, Optional<String> recomputed) {}

    /** {@code worker --dry-run}: only reads from the network. */
    public static DryRun dryRun(NetworkClient client, ProcessId id, ParticipantConfig job, Consumer<String> notes) {
        ProjectState.Founded project = read(client, id);
        if (project.stage() instanceof Stage.Complete) {
            throw new UserError("PROJECT_COMPLETE", id + " has ended", "find an open bounty with project list");
        }
        if (project.terms().ownerData().isPresent()) {
            throw new UserError(
                    "FLAG_INVALID",
                    "the project supplies its own data, so yours would be neither used nor uploaded",
                    "find an open bounty with project list");
        }
        SolverBriefing briefing = of(client, id, project.terms(), job, notes);
        return new DryRun(briefing, checkFloor(client, id, Optional.empty()));
    }

    /**
     * FIT-14: recomputes a bounty's floor before a stake, and throws if it is overstated or cannot be checked. Empty if no test rows are revealed yet.
     * A member may owe an update, so it checks in its round instead.
     */
    static Optional<String> checkFloor(NetworkClient client, ProcessId id, Optional<Identity> holder) {
        ProjectState.Founded project = read(client, id);
        Optional<FloorCheck> check = FloorCheck.of(client, project);
        if (check.isEmpty()
                || project.truths().isEmpty()
                || holder.filter(who -> project.roster().containsKey(new MemberKey(Role.SOLVER, who)))
                        .isPresent()) {
            return Optional.empty();
        }
        DispatchingTrainer trainer = DispatchingTrainer.withThreads(1);
        try {
            BlobSource blobs = blob -> client.getBlob(blob.id(), blob.size());
            long millis = project.terms().phases().revealMillis();
            Optional<FloorCheck.Finding> finding = client.timer()
                    .await(check.get()
                            .run(
                                    trainer.withBlobs(blobs.cached()),
                                    () -> initial(client, project.terms()),
                                    Optional.empty(),
                                    millis)
                            .toCompletableFuture());
            if (finding.filter(FloorCheck.Finding::overstated).isPresent()) {
                throw finding.get().refusal("nothing was staked; try again later, or join another bounty");
            }
            return finding.map(FloorCheck.Finding::text);
        } finally {
            trainer.shutDown();
        }
    }

    private static CompletionStage<Parameters> initial(NetworkClient client, ProjectTerms terms) {
        int count = ((ModelManifest) ModelDefinition.of(terms.recipe())).parameterCount();
        return client.getBlob(terms.initialModel(), Parameters.size(count)).thenApply(Parameters::decode);
    }

    /** Throws if the data does not fit, or would be uploaded against the solver's will. */
    static SolverBriefing of(
            NetworkClient client, ProcessId id, ProjectTerms terms, ParticipantConfig job, Consumer<String> notes) {
        if (terms.bounty().isPresent()) {
            return ofBounty(client, id, terms, job, notes);
        }
        Examples examples = LocalData.of(job.requiredData(), terms.recipe(), client)
                .withNotes(notes)
                .training();
        if (terms.privateData()) {
            return new SolverBriefing(examples, Map.of("uploads", "only model updates are uploaded, not the examples"));
        }
        String disclosure = "all " + examples.count() + " examples are uploaded, and "
                + (terms.safeguardsOrNone().openData() ? "anyone" : "each round's coordinators") + " can read them"
                + (terms.challenges()
                                .filter(challenges -> !challenges.openData())
                                .isPresent()
                        ? "; a challenge makes them public"
                        : "");
        if (job.requiredData().keepPrivate()) {
            throw PrivateSolver.refusal(disclosure);
        }
        return new SolverBriefing(examples, Map.of("uploads", disclosure));
    }

    private static SolverBriefing ofBounty(
            NetworkClient client, ProcessId id, ProjectTerms terms, ParticipantConfig job, Consumer<String> notes) {
        ParticipantConfig.Data data = job.data()
                .orElseThrow(() -> new UserError(
                        "DATA_MISSING",
                        "a bounty pays for your own data, and none is named",
                        "run " + BountyText.holderCommand(id)));
        var model = (ModelManifest) ModelDefinition.of(terms.recipe());
        BountyRecipe.requireSupported(model);
        LocalData local = LocalData.of(data, terms.recipe(), client).withNotes(notes);
        var reading = Preprocessing.from(client.timer()
                .await(local.blobs().readAll(model.preprocessing()).toCompletableFuture()));
        ListedColumns.of(reading).requireListedIn(terms.bounty().orElseThrow());
        Examples examples = local.training();
        if (examples.count() < BoostedFamily.MIN_PRIVATE_LEAF_ROWS) {
            throw new UserError(
                    "DATASET_TOO_SMALL",
                    data.set() + " has " + Plural.count(examples.count(), "row")
                            + ", so an update would describe single rows",
                    "give at least " + BoostedFamily.MIN_PRIVATE_LEAF_ROWS);
        }
        reading.input()
                .tablePart()
                .ifPresent(table -> warnOfEmptyColumns(table.categorical(), (EncodedExamples) examples, notes));
        ProjectState.Founded project = read(client, id);
        Law law = client.timer().await(client.law().toCompletableFuture());
        long lockMillis = law.lockMillis(Role.SOLVER)
                / client.timer().await(client.network().toCompletableFuture()).timeDivisor();
        BountyStatus status = BountyStatus.of(project).orElseThrow(PrivateSolver::changedTerms);
        Map<String, String> facts = new LinkedHashMap<>();
        if (status.isOwnerAway()) {
            facts.put("owner", BountyText.OWNER_AWAY + "; a worker waits, and stakes only then");
        }
        List<String> columns = reading.input().columns();
        facts.put(
                "reads",
                "the model learns " + Cells.quote(reading.target().column()) + " from "
                        + (columns.isEmpty()
                                ? "your images"
                                : columns.stream().map(Cells::quote).collect(Collectors.joining(", "))));
        facts.put(
                "pay",
                "round " + project.round() + " of " + terms.rounds() + " pays " + BountyText.price(status)
                        + ", divided among up to " + terms.solvers()
                        + " holders by their contributions; round 1 pays the most, and you may earn nothing"
                        + fee(project));
        status.terms()
                .floor()
                .ifPresent(
                        floor -> facts.put(
                                "floor",
                                BountyText.floor(floor)
                                        + "; the worker recomputes that from the revealed rows, and if it is too high, keeps its update secret and leaves without a fine"));
        facts.put(
                "stake",
                "the stake is "
                        + job.stake().of(terms.minimumStake(Role.SOLVER, law)).briefUp()
                        + " ATN, locked for at least " + Durations.format(lockMillis)
                        + "; a missed deadline costs part of it, and an update that does not help costs nothing");
        facts.put(
                "uploads",
                "no row is uploaded; an update that helps on the test rows becomes readable by anyone, under your address");
        facts.put("discloses", disclosure(model));
        facts.put("risks", RISKS);
        return new SolverBriefing(examples, facts);
    }

    private static String fee(ProjectState.Founded project) {
        long micros = project.escrow().fee().millionths();
        return micros == 0
                ? ""
                : "; the network keeps " + BountyText.percent((double) micros / Law.WHOLE) + " of your pay";
    }

    /** The reader reports missing numbers, but takes an empty cell among categories as ordinary. */
    private static void warnOfEmptyColumns(
            List<CategoricalColumn> columns, EncodedExamples rows, Consumer<String> notes) {
        IntStream.range(0, columns.size())
                .filter(column -> IntStream.range(0, rows.count())
                        .allMatch(row -> rows.category(row, column)
                                == columns.get(column).categories().size()))
                .mapToObj(column -> Cells.quote(columns.get(column).column()))
                .distinct()
                .forEach(name -> notes.accept("warning: the column " + name
                        + " has no value that the model knows, so your update cannot use it and may earn less"));
    }

    private static ProjectState.Founded read(NetworkClient client, ProcessId id) {
        if (client.timer()
                        .await(ProvedFacts.projectForWork(client, id).toCompletableFuture())
                        .state()
                instanceof ProjectState.Founded project) {
            return project;
        }
        throw new UserError("NO_SUCH_PROJECT", "there is no " + id, "find an open bounty with project list");
    }

    private static String disclosure(ModelManifest model) {
        return BoostedFamily.shapeOf(model).isPresent()
                ? "an update's trees show thresholds between your values, groups of categories, and in each leaf the mean error of at least "
                        + BoostedFamily.MIN_PRIVATE_LEAF_ROWS
                        + " rows; no noise is added, so they can confirm a guess about a row,"
                        + " and an owner who crafts the model can make one chosen row dominate a leaf"
                : "an update shows how your rows changed each weight; no noise is added, so it can confirm a guess about a row,"
                        + " and an owner who crafts the model or the recipe can reconstruct rows";
    }
}
