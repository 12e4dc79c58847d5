package computer.autonet.service.train;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.federation.Study;
import computer.autonet.ml.federation.PrivacySpending;
import computer.autonet.ml.federation.StudyPreview;
import computer.autonet.ml.federation.StudyResult;
import computer.autonet.ml.selection.BountyBaseline;
import computer.autonet.port.training.Metric;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.service.batch.PurchaseSummary;
import computer.autonet.service.train.run.BoughtFeatures;
import computer.autonet.service.train.search.SearchResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** What a {@link TrainingRun} ends with. Its options decide the kind. */
public sealed interface TrainingOutcome {
    /** A saved model. */
    record Trained(
            TrainingResult result,
            Optional<SearchResult> search,
            Optional<ProcessId> proposal,
            Optional<FeatureUse> features)
            implements TrainingOutcome {
        public Trained(TrainingResult result, Optional<SearchResult> search) {
            this(result, search, Optional.empty(), Optional.empty());
        }

        public Trained orderedBy(ProcessId circleProposal) {
            return new Trained(result, search, Optional.of(circleProposal), features);
        }

        public Trained with(FeatureUse bought) {
            return new Trained(result, search, proposal, Optional.of(bought));
        }
    }

    /**
     * The features of {@code --buy-features}.
     *
     * @param purchase empty if an earlier command bought them
     * @param reads how often training found a row's features in the file
     */
    record FeatureUse(
            Path file, Optional<PurchaseSummary> purchase, BoughtFeatures bought, long reads, long computedHere) {}

    /** A funded project that continues without its owner. */
    record Detached(ProcessId project, ProjectTerms terms, Optional<ProcessId> proposal) implements TrainingOutcome {}

    /** An order on which a circle has yet to decide. */
    record Proposed(ProcessId proposal) implements TrainingOutcome {}

    /** The expected time and cost of a training or a bounty. */
    record Estimate(
            Duration localTime,
            Duration networkTime,
            Amount cost,
            long uploadBytes,
            Optional<String> refusal,
            EstimateDetails details)
            implements TrainingOutcome {}

    /** The part of an estimate that depends on the kind of project. */
    sealed interface EstimateDetails {}

    /**
     * @param oneSolverTime for a similar loss on this machine; empty where that is not measured
     * @param speed of this machine, in examples per second
     */
    record ProjectDetails(
            Optional<Duration> oneSolverTime,
            int machines,
            Amount reserve,
            long updates,
            Amount updatePay,
            Amount proposerPay,
            Amount solverStake,
            Optional<Double> speed,
            boolean networkGains,
            String advice)
            implements EstimateDetails {}

    /**
     * @param alone what the test rows achieve without any holder, in {@code metric}
     * @param rowsSeen whether the {@code --from} model was trained on the test rows
     */
    record BountyDetails(
            Amount amount, Amount stake, Metric metric, BountyBaseline.Score alone, BountyFloor floor, boolean rowsSeen)
            implements EstimateDetails {}

    /** What taking part in a federation would disclose and spend. */
    record StudyPreviewed(Study study, long rows, StudyPreview disclosure, PrivacySpending spending)
            implements TrainingOutcome {}

    /** @param testScore on the data of {@code --test} */
    record StudyFinished(
            Study study,
            ProcessId process,
            Path folder,
            boolean readOnly,
            long bytesSent,
            long bytesReceived,
            Optional<Double> testScore,
            StudyResult result)
            implements TrainingOutcome {}
}
