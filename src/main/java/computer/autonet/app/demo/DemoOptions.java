package computer.autonet.app.demo;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.protocol.role.Role;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code ./autonet demo}. */
final class DemoOptions {
    private static final String KINDS =
            "A solver can be random, copycat, silent, signflip, idle, forge, lazy, scaled, near-copy, poison, pair (of 2), "
                    + "trio or late-joiner; a coordinator lazy, copy, liar, stamp, rubbish, cartel (of 2) or late-joiner; a proposer "
                    + "withhold, huge, mislabel, insider or late-joiner; an aggregator copy or late-joiner; the host of a solver's account "
                    + "clock; a member of the network's committee withhold.";

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "Rounds to publish (default: ${DEFAULT-VALUE}).")
    int rounds = 10;

    @Option(
            names = "--solvers",
            paramLabel = "N",
            defaultValue = "3",
            description = "Honest solvers (default: ${DEFAULT-VALUE}).")
    int solvers = 3;

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            defaultValue = "3",
            description = "Honest coordinators, at least 3 (default: ${DEFAULT-VALUE}).")
    int coordinators = 3;

    @Option(
            names = "--dataset",
            defaultValue = "digits",
            paramLabel = "digits|fashion|DIR",
            description = "The training data: a bundled set, or a folder with four IDX files, gzipped or not "
                    + "(default: ${DEFAULT-VALUE}).")
    String dataset = "digits";

    @Option(
            names = "--model",
            defaultValue = "mlp",
            paramLabel = "mlp|cnn",
            description = "Model architecture (default: ${DEFAULT-VALUE}).")
    String model = "mlp";

    @Option(
            names = "--split",
            defaultValue = "iid",
            paramLabel = "iid|dirichlet:ALPHA",
            description = "How data is distributed across solvers (default: ${DEFAULT-VALUE}).")
    String split = "iid";

    @Option(
            names = "--private-data",
            description = "Keep solvers' data private. Training is not replayed, and updates get less weight.")
    boolean privateData;

    @Option(
            names = "--chain",
            description =
                    "Also run a local EVM chain and a bridge: anchor the logs, withdraw a reward by proof, and publish the model. Needs npm.")
    boolean chain;

    @Option(
            names = "--adversary",
            paramLabel = "ROLE:KIND",
            description = "Adds a participant that cheats; repeatable. " + KINDS)
    List<String> adversaries = new ArrayList<>();

    @Option(
            names = "--adversary-matrix",
            description = "Run a demo for each kind of adversary and show its earnings, its effect on the model"
                    + " and how it was detected. Resumes if interrupted.")
    boolean adversaryMatrix;

    @Option(
            names = "--programs",
            description = "Run the Lua programs demo instead (half a minute): a token, an order book, two "
                    + "traders and a client of a trained model.")
    boolean programs;

    @Option(
            names = "--governance",
            description = "Run the governance demo instead (a minute): a vote on protocol parameters, a "
                    + "multisignature approval, and a judged amendment.")
    boolean governance;

    @Option(
            names = "--cloud",
            description =
                    "Run the safe cloud demo instead: a model server is approved, heals and is billed. Needs bubblewrap.")
    boolean cloud;

    @Option(
            names = "--self-play",
            description =
                    "Run the self-play demo instead: a tiny language model learns from rewards, on tasks that adapt to it.")
    boolean selfPlay;

    @Option(
            names = "--federation",
            description = "Run the federation demo instead: five members train by secure sums, and one drops out.")
    boolean federation;

    @Option(
            names = "--judge",
            paramLabel = "NAME=URL",
            description = "With --governance: a language model that summarises and judges, such as "
                    + "small=http://127.0.0.1:8080/v1; repeatable. With fewer than two, human jurors judge.")
    Map<String, String> judges = new LinkedHashMap<>();

    @Option(names = "--quick", description = "A matrix of single adversaries, with 3 rounds a run.")
    boolean quick;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed for the data split, initial weights and keys (default: ${DEFAULT-VALUE}).")
    long seed = 1;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The folder of the node's journal. A demo that was killed continues there if it is started "
                    + "with the same folder and flags. Default: a new folder below .autonet.")
    @Nullable
    Path dataDir;

    @Option(names = "--serve", description = "Keep answering queries after the last round, until Ctrl-C.")
    boolean serve;

    @Option(
            names = "--gateway-port",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "Gateway port; 0 picks a free port (default: ${DEFAULT-VALUE}).")
    int gatewayPort;

    /** How many times the usual steps each training has. Only measurements ask for more than one. */
    int stretch = 1;

    List<DemoParticipants.Adversary> parsedAdversaries() {
        return adversaries.stream().map(DemoOptions::adversary).toList();
    }

    private static DemoParticipants.Adversary adversary(String text) {
        for (Role role : Role.values()) {
            for (Behaviour behaviour : kinds(role)) {
                if (behaviour.label(role).equals(text.toLowerCase(Locale.ROOT))) {
                    return new DemoParticipants.Adversary(role, behaviour);
                }
            }
        }
        throw new UserError("ADVERSARY_UNKNOWN", unknown(text), "write one of " + labels(List.of(Role.values())));
    }

    private static List<Behaviour> kinds(Role role) {
        return Arrays.stream(Behaviour.values())
                .filter(behaviour -> behaviour != Behaviour.HONEST && behaviour.fits(role))
                .toList();
    }

    /** Most often a kind is right, and stands beside the wrong role. */
    private static String unknown(String text) {
        String kind = text.substring(text.indexOf(':') + 1).toLowerCase(Locale.ROOT);
        return Arrays.stream(Role.values())
                .filter(role -> kinds(role).stream()
                        .anyMatch(behaviour -> behaviour.label().equals(kind)))
                .findFirst()
                .map(role -> "'" + text + "' does not fit: " + kind + " is a kind of " + role.label())
                .orElse("unknown adversary '" + text + "'");
    }

    private static String labels(List<Role> roles) {
        return String.join(
                ", ",
                roles.stream()
                        .flatMap(role -> kinds(role).stream().map(behaviour -> behaviour.label(role)))
                        .toList());
    }

    List<LanguageModel> models() {
        return judges.entrySet().stream()
                .map(judge -> LanguageModel.at(judge.getKey(), judge.getValue()))
                .toList();
    }

    void check() {
        require(rounds >= 1, "--rounds " + rounds, "ask for at least 1");
        require(solvers >= 2 && solvers <= 32, "--solvers " + solvers, "ask for 2 to 32");
        require(coordinators >= 3 && coordinators <= 32, "--coordinators " + coordinators, "ask for 3 to 32");
        require(!quick || adversaryMatrix, "--quick without --adversary-matrix", "add it, or ask for fewer --rounds");
        require(
                !adversaryMatrix || (adversaries.isEmpty() && !serve),
                "--adversary-matrix with --adversary or --serve",
                "leave them out: the matrix has all adversaries");
        require(
                !(programs || governance) || (adversaries.isEmpty() && !serve && !adversaryMatrix),
                (programs ? "--programs" : "--governance") + " with --adversary, --adversary-matrix or --serve",
                "omit them: this demo has its own participants and exits when done");
        require(
                !chain || !(programs || governance || adversaryMatrix),
                "--chain with another demo",
                "run one after the other");
        require(
                !cloud || (adversaries.isEmpty() && !(programs || governance || adversaryMatrix || chain || serve)),
                "--cloud with another demo, --adversary or --serve",
                "run one after the other");
        require(
                !selfPlay
                        || (adversaries.isEmpty()
                                && !(programs || governance || adversaryMatrix || chain || cloud || serve)),
                "--self-play with another demo, --adversary or --serve",
                "run one after the other");
        require(governance || judges.isEmpty(), "--judge without --governance", "add it");
        require(!(programs && governance), "--programs with --governance", "run one after the other");
        require(gatewayPort >= 0, "--gateway-port " + gatewayPort, "give a port, or 0 for any free one");
    }

    private static void require(boolean condition, String what, String remedy) {
        if (!condition) {
            throw new UserError("FLAG_INVALID", what, remedy);
        }
    }

    /** The command that continues a demo with these flags in its folder. */
    String command(Path folder) {
        var words =
                new ArrayList<String>(List.of(Program.called() + " demo --data-dir", Program.word(folder.toString())));
        var standard = new DemoOptions();
        word(words, "--rounds", rounds, standard.rounds);
        word(words, "--solvers", solvers, standard.solvers);
        word(words, "--coordinators", coordinators, standard.coordinators);
        word(words, "--dataset", dataset, standard.dataset);
        word(words, "--model", model, standard.model);
        word(words, "--split", split, standard.split);
        if (chain) {
            words.add("--chain");
        }
        if (privateData) {
            words.add("--private-data");
        }
        adversaries.forEach(adversary -> word(words, "--adversary", adversary, ""));
        word(words, "--seed", seed, standard.seed);
        return String.join(" ", words);
    }

    private static void word(List<String> words, String flag, Object value, Object standard) {
        if (!value.equals(standard)) {
            words.add(flag + " " + Program.word(value.toString()));
        }
    }

    /** The same demo with these adversaries, in another folder. */
    DemoOptions with(List<String> others, Path folder) {
        var options = new DemoOptions();
        options.rounds = rounds;
        options.solvers = solvers;
        options.coordinators = coordinators;
        options.dataset = dataset;
        options.model = model;
        options.split = split;
        options.privateData = privateData;
        options.adversaries = others;
        options.seed = seed;
        options.dataDir = folder;
        return options;
    }

    /** The settings that must be the same when a demo continues in its folder. */
    String fingerprint(TrainingScenario lesson) {
        return String.join(
                " ",
                "rounds=" + rounds,
                "solvers=" + solvers,
                "coordinators=" + coordinators,
                "dataset=" + lesson.data(),
                "model=" + model,
                "split=" + split,
                "private=" + privateData,
                "adversaries=" + adversaries,
                "seed=" + seed);
    }
}
