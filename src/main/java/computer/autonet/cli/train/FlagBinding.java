package computer.autonet.cli.train;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.api.Keyring;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.client.RemoteGateway;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SessionSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Copies the flags of a parsed {@code train} to the library's options. A flag that was not typed stays unset. */
final class FlagBinding {
    private final TrainCommand command;
    private TrainOptions options;

    private FlagBinding(TrainCommand command) {
        this.command = command;
        options = command.data == null ? TrainOptions.withoutData() : TrainOptions.of(command.data);
    }

    static TrainOptions of(TrainCommand command) {
        var binding = new FlagBinding(command);
        binding.bindData(command.reading);
        binding.bindRecipe(command.recipe);
        binding.bindRewards(command.recipe.rewards);
        binding.bindNetwork(command.network);
        return binding.options;
    }

    private void bindData(ReadingFlags reading) {
        set("--out", command.out, TrainOptions::out);
        set("--test", command.test, TrainOptions::test);
        set("--probe", command.probe, TrainOptions::probe);
        set("--data-dir", command.dataDir, TrainOptions::dataDir);
        set("--threads", command.threads, TrainOptions::threads);
        set("--engine", word(command.engine), TrainOptions::engine);
        set("--device", command.device, TrainOptions::device);
        set("--label", reading.label, TrainOptions::label);
        set("--text", reading.text, TrainOptions::text);
        set("--task", word(reading.task), TrainOptions::task);
        set("--ignore", array(ReadingFlags.columns(reading.ignored)), TrainOptions::ignore);
        set("--categorical", array(ReadingFlags.columns(reading.categorical)), TrainOptions::categorical);
        set("--numeric", array(ReadingFlags.columns(reading.numeric)), TrainOptions::numeric);
        set("--date-order", word(reading.dateOrder), TrainOptions::dateOrder);
        set("--decimal", word(reading.decimal), TrainOptions::decimal);
        set("--encoding", reading.encoding, TrainOptions::encoding);
        set("--sheet", reading.sheet, TrainOptions::sheet);
        set("--image-size", reading.imageSize, TrainOptions::imageSize);
        set("--max-tokens", reading.maxTokens, TrainOptions::maxTokens);
        set("--weight", command.weight.column, TrainOptions::weight);
        set("--validation", command.splitting.validation, TrainOptions::validation);
        set("--split", word(command.splitting.choice), TrainOptions::split);
        set("--split-by", command.splitting.groupColumn, TrainOptions::splitBy);
        set("--split-time", command.splitting.timeColumn, TrainOptions::splitTime);
    }

    private void bindRecipe(RecipeFlags recipe) {
        ModelDesigner.Choice choice = recipe.training.choice();
        set("--model", choice.model().orElse(null), TrainOptions::model);
        set("--lora", choice.loraRank(), TrainOptions::lora);
        set("--lora-targets", array(choice.loraTargets()), TrainOptions::loraTargets);
        set("--from", choice.from().orElse(null), TrainOptions::from);
        set("--train", array(choice.trainable()), TrainOptions::train);
        set("--seed", choice.seed(), TrainOptions::seed);
        set("--steps", recipe.training.steps, TrainOptions::steps);
        set("--batch", recipe.training.batch, TrainOptions::batch);
        set("--solvers", recipe.training.solvers, TrainOptions::solvers);
        set("--coordinators", recipe.training.coordinators, TrainOptions::coordinators);
        set("--name", recipe.name, TrainOptions::name);
        set("--rounds", recipe.rounds, TrainOptions::rounds);
        set("--epochs", recipe.epochs, TrainOptions::epochs);
        set("--beta", recipe.beta, TrainOptions::beta);
        set("--learning-rate", recipe.learningRate, TrainOptions::learningRate);
        set("--samples", recipe.samples, TrainOptions::samples);
        set("--search", recipe.trials, TrainOptions::search);
        set("--refit", recipe.refit, TrainOptions::refit);
        set("--class-weight", word(recipe.classWeight), TrainOptions::classWeight);
        set("--no-forced-errors", !recipe.safeguards.forcedErrors(), TrainOptions::noForcedErrors);
        set("--aggregation", word(recipe.safeguards.aggregation()), TrainOptions::aggregation);
        set("--court", recipe.safeguards.court, TrainOptions::court);
        set("--challenge-window", recipe.safeguards.window().orElse(null), TrainOptions::challengeWindow);
    }

    private void bindRewards(EnvironmentFlags rewards) {
        set("--environment", rewards.environment, TrainOptions::environment);
        set("--reward", rewards.reward, TrainOptions::reward);
        set("--curriculum", rewards.curriculum, TrainOptions::curriculum);
        set("--proposers", rewards.proposers, TrainOptions::proposers);
        set("--group-size", rewards.groupSize, TrainOptions::groupSize);
        set("--answer-tokens", rewards.answerTokens, TrainOptions::answerTokens);
        set("--kl", (double) rewards.kl, TrainOptions::kl);
        set("--exploration", (double) rewards.exploration, TrainOptions::exploration);
        set("--gas", rewards.gas, TrainOptions::gas);
        set("--tasks", rewards.tasks, TrainOptions::tasks);
    }

    private void bindNetwork(NetworkFlags network) {
        set("--as", network.owner, TrainOptions::as);
        set("--budget", network.budget, TrainOptions::budget);
        set("--circle", network.circle, TrainOptions::circle);
        set("--bounty", network.bounty, TrainOptions::bounty);
        set(
                "--joining-time",
                network.joiningTime,
                (given, time) -> given.joiningTime(Parse.time("--joining-time", time)));
        set("--publish-data", network.publishData, TrainOptions::publishData);
        set("--publish-model", network.publishModel, TrainOptions::publishModel);
        set("--member", array(network.members), TrainOptions::members);
        set("--confidential", network.confidential, TrainOptions::confidential);
        set("--phase-seconds", network.phaseSeconds, TrainOptions::phaseSeconds);
        set("--worker-speed", network.workerSpeed, TrainOptions::workerSpeed);
        set("--wait-for-workers", network.waitsForWorkers, TrainOptions::waitForWorkers);
        set("--buy-features", network.buysFeatures, TrainOptions::buyFeatures);
        set("--check", network.check, TrainOptions::check);
        set("--max-price", network.maxPrice, TrainOptions::maxPrice);
        set("--piece-time", network.pieceTime, (given, time) -> given.pieceTime(Parse.time("--piece-time", time)));
        set("--resume", network.resume, TrainOptions::resume);
        set("--federation", command.federation.study, TrainOptions::federation);
        set("--max-epsilon", command.federation.maxEpsilon, TrainOptions::maxEpsilon);
        set("--cohort", command.federation.cohort, TrainOptions::cohort);
        
        options = options.keystore(new FlagKeyring(command.keystore));
        if (command.usesNetwork() && command.hasGateway()) {
            options = command.keystore
                    .identity(network.owner)
                    .map(options::as)
                    .orElse(options)
                    .gateway(new FlagNetwork(command.gateway));
            if (network.buysFeatures && !command.isGiven("--court")) {
                command.gateway.gateway.court().ifPresent(court -> options = options.court(court.toString()));
            }
        }
    }

    private <T> void set(String flag, @Nullable T value, BiFunction<TrainOptions, T, TrainOptions> option) {
        if (value != null && command.isGiven(flag)) {
            options = option.apply(options, value);
        }
    }

    private static String[] array(List<String> values) {
        return values.toArray(String[]::new);
    }

    private static @Nullable String word(@Nullable Enum<?> value) {
        return value == null ? null : value.name().replace('_', '-');
    }

    /** Asks for the password only when a key is needed. */
    private record FlagKeyring(KeystoreOptions flags) implements Keyring {
        @Override
        public Path file() {
            return flags.keystore;
        }

        @Override
        public SigningKey signer(String name) {
            return flags.signer(new Pkcs12KeyFiles(), name);
        }

        @Override
        public Identity identity(String addressOrName) {
            return new Identity(flags.owner(new Pkcs12KeyFiles(), addressOrName));
        }
    }

    record FlagNetwork(GatewayOptions flags) implements RemoteNetwork, SessionSource {
        @Override
        public Session open() {
            return flags.open(new GrpcConnector());
        }

        @Override
        public RemoteGateway connect() {
            return GrpcConnector.forSession(flags.gateway, timeout());
        }

        @Override
        public HostPort address() {
            return flags.gateway.address();
        }

        @Override
        public Duration timeout() {
            return flags.checkedTimeout();
        }
    }
}
