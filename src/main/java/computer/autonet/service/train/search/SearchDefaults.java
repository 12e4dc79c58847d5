package computer.autonet.service.train.search;

import computer.autonet.ml.data.DataException;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.run.NetworkTraining;
import computer.autonet.service.train.run.OwnerPayments;
import computer.autonet.service.train.run.ProjectLauncher;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import java.util.function.Predicate;

/** On a network a search's trials run side by side, so averaging several solvers in each would only add work. */
public final class SearchDefaults {
    private SearchDefaults() {}

    /** One solver for each trial, unless an option decides or needs another number. */
    public static TrainSettings onNetwork(TrainSettings settings) {
        return applies(settings) ? settings.with(TrainOption.SOLVERS, 1) : settings;
    }

    private static boolean applies(TrainSettings settings) {
        return settings.isSearch() && !settings.has(TrainOption.SOLVERS) && !settings.has(TrainOption.AGGREGATION);
    }

    /** The same, except that a search which was launched with three solvers continues, and is not paid for again. */
    public static TrainSettings forLaunch(NetworkTraining given, ProjectLauncher launcher, TrainingOffer offer) {
        TrainSettings settings = given.settings();
        Session session = launcher.session();
        // The releases that defaulted to three cannot use a network that began with its own court.
        boolean continues = applies(settings)
                && NetworkCourt.of(session.await(session.client().genesis())).isEmpty()
                && new OwnerPayments(session, launcher.owner().identity()).hasProjects()
                && isLaunched(given, order -> given.isLaunched(launcher, order, offer));
        return continues ? settings : onNetwork(settings);
    }

    private static boolean isLaunched(NetworkTraining given, Predicate<TrainingOrder> launched) {
        TrainWorkflow workflow = given.workflow();
        workflow.listener().status("looking for an earlier run");
        var silent =
                new TrainWorkflow(TrainingListener.NONE, workflow.importer(), workflow.trainer(), workflow.locations());
        try {
            return launched.test(silent.currentOrPrevious(
                            reading -> reading.prepare(
                                    given.data(), new JobPlanner(given.settings()), JobPlanner.Scaling.ON),
                            workflow.differingRevisions(given.data(), given.settings(), revision -> true),
                            launched)
                    .order());
        } catch (DataException | TrainingException | EnvironmentException | UserError refused) {
            return false;
        }
    }
}
