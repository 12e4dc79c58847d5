package computer.autonet.service.train.plan;

import computer.autonet.base.Asset;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.engine.work.training.DatasetUpload;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.ProjectLauncher;
import computer.autonet.service.train.run.TrainWorkflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;

/** Jobs for a linear model on a small random table, with the terms that {@code train} computes. */
public final class TinyOrders {
    public static final Duration STEP_TIME = Duration.ofMillis(1);
    private static final int ROWS = 80;

    private TinyOrders() {}

    /** Writes the job's table to {@code folder}. Each seed gives other data. */
    public static TrainSettings settings(Path folder, long seed, int rounds) throws IOException {
        var random = new SplittableRandom(seed);
        var table = new StringBuilder("x,y,label\n");
        for (int row = 0; row < ROWS; row++) {
            double x = random.nextDouble();
            double y = random.nextDouble();
            table.append(String.format(Locale.ROOT, "%.4f,%.4f,%s\n", x, y, x > y ? "high" : "low"));
        }
        return TrainSettings.DEFAULTS
                .with(TrainOption.DATA, Files.writeString(folder.resolve("table.csv"), table))
                .with(TrainOption.LABEL, "label")
                .with(TrainOption.MODEL, "toy-linear")
                .with(TrainOption.SOLVERS, 2)
                .with(TrainOption.STEPS, 4)
                .with(TrainOption.ROUNDS, rounds)
                .with(TrainOption.BUDGET, String.valueOf(10 * (rounds + 1)))
                .with(TrainOption.PUBLISH_DATA, true);
    }

    /** Uploads and funds a job. Unlike {@link ProjectLauncher} it reads no real clock, so a simulation repeats from its seed. */
    public static ProcessId launch(TrainSettings settings, NetworkClient client, SigningKey owner, Trainer trainer) {
        try (var importer = new DataImporter(settings.reading(), settings.splitting(), note -> {})) {
            var nowhere = new TrainWorkflow.Locations(
                    Path.of("unused"), Optional.empty(), Optional.empty(), Optional.empty());
            TrainingOrder order = new TrainWorkflow(TrainingListener.NONE, importer, trainer, nowhere)
                    .prepare(settings.get(TrainOption.DATA), new JobPlanner(settings), JobPlanner.Scaling.ON)
                    .order();
            var offer = new TrainingOffer(
                    settings.budget(),
                    List.of(),
                    Optional.empty(),
                    Optional.of(PenguinOrders.machine(STEP_TIME)),
                    Optional.empty());
            var quote = new TrainingQuote(order, offer, KnownWorkers.NONE, await(client, client.law()));
            ImportedData table = order.first().data();
            OwnerData data = await(
                    client,
                    new DatasetUpload(client, owner, Runnable::run)
                            .upload(table.shards().size(), table.shards()::get, table.validation(), List.of()));
            order.forEachModelBlob((model, blob) -> await(client, client.putBlob(owner, blob)));
            ProjectTerms terms = quote.terms(order.names(offer).get(0), order.first(), data, BlobCipher.PLAIN);
            var create = new AccountCommand.Create(
                    new ProjectCommand.Found(owner.identity(), terms), quote.cost(), Asset.ATN);
            ProcessId account = await(client, client.network())
                    .owned(Kind.ACCOUNT, owner.identity().address());
            return await(client, client.submit(owner, account, create))
                    .created()
                    .get(0);
        }
    }

    private static <T> T await(NetworkClient client, CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
