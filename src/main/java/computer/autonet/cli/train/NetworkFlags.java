package computer.autonet.cli.train;

import computer.autonet.terminal.TimeConverters;
import computer.autonet.terminal.Topic;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code train} for a network that others run. */
@Topic("Training on a network")
final class NetworkFlags {
    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "The identity that owns and pays for the project: its name in the keystore.")
    @Nullable
    String owner;

    @Option(names = "--budget", paramLabel = "ATN", description = "The most that all rounds and trials together cost.")
    @Nullable
    String budget;

    @Option(
            names = "--circle",
            paramLabel = "DAO",
            description =
                    "Propose the training to your circle or other organisation, whose treasury pays. The data is uploaded before the vote. With --member, the circle's members can read it too.")
    @Nullable
    String circle;

    @Option(
            names = "--bounty",
            paramLabel = "ATN",
            description =
                    "Pay holders of private data for the loss that they remove on DATA, your test rows, beyond what those achieve alone. Fees add at most a tenth.")
    @Nullable
    String bounty;

    @Option(
            names = "--joining-time",
            paramLabel = "TIME",
            description = "With --bounty: wait this long, and for --solvers holders, before round 1 (default: 10m).")
    @Nullable
    String joiningTime;

    @Option(
            names = "--publish-data",
            description = "Upload the training data unencrypted. Anyone with access to the network can read it.")
    boolean publishData;

    @Option(
            names = "--publish-model",
            description =
                    "Let anyone read the models, updates, column names and labels of a training with --member, or weights of your own that a public training starts from.")
    boolean publishModel;

    @Option(
            names = "--member",
            paramLabel = "ID",
            arity = "1..*",
            split = ",",
            description =
                    "Encrypt the data and the models to these participants, and admit only them: addresses, keystore names or files of addresses. Metrics, sizes and the model's settings stay public.")
    List<String> members = new ArrayList<>();

    @Option(
            names = "--confidential",
            description =
                    "With --member: pay for an encrypted training even if you have ordered the same one with a public model.")
    boolean confidential;

    @Option(
            names = "--phase-seconds",
            paramLabel = "SECONDS",
            converter = TimeConverters.Seconds.class,
            description = "The deadline of each phase of a round. Default: from --worker-speed, at least 60.")
    @Nullable
    Long phaseSeconds;

    @Option(
            names = "--worker-speed",
            paramLabel = "N",
            description =
                    "Set deadlines and quorums for workers that train N examples per second. Workers and --estimate print a machine's speed. Default: this machine's.")
    @Nullable
    Double workerSpeed;

    @Option(
            names = "--wait-for-workers",
            description = "Create the project even if the network has too few workers for it now.")
    boolean waitsForWorkers;

    @Option(
            names = "--buy-features",
            description = "Buy only a frozen encoder's features, and train here. Providers get no labels.")
    boolean buysFeatures;

    @Option(
            names = "--check",
            paramLabel = "SHARE",
            converter = ShareConverter.class,
            description = "With --buy-features: the share to recompute here. Default: 5%%.")
    @Nullable
    Double check;

    @Option(names = "--max-price", paramLabel = "ATN", description = "With --buy-features: the highest price of a row.")
    @Nullable
    String maxPrice;

    @Option(
            names = "--piece-time",
            paramLabel = "TIME",
            description = "With --buy-features: the work in one request (default: 10s).")
    @Nullable
    String pieceTime;

    @Option(
            names = "--detach",
            description =
                    "Exit once the project is funded, or proposed to --circle; the network continues without you.")
    boolean detach;

    @Option(
            names = "--resume",
            paramLabel = "RUN",
            description =
                    "Continue the local run in this folder, or follow a project or a circle's proposal of one, and save its model. Needs no data, and --as only for a confidential project or a running bounty.")
    @Nullable
    String resume;
}
