package computer.autonet.app.demo;

import computer.autonet.base.Hash;
import computer.autonet.cli.progress.Screen;
import computer.autonet.engine.federation.FederationListener;
import computer.autonet.engine.federation.Study;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.federation.FederatedLearner;
import computer.autonet.ml.federation.StudyResult;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.GreyImages;
import computer.autonet.process.host.Request;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.service.local.LocalFederation;
import computer.autonet.service.train.federation.MemberProgress;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code demo --federation}: five members train on handwritten digits by secure sums, and one of them drops out on the way. */
final class FederationDemo {
    private static final int MEMBERS = 5;
    private static final int LEAVER = MEMBERS - 1;

    /** The three sums that need everyone, and five rounds. */
    private static final int SUMS_BEFORE_LEAVING = 8;

    private static final int TEST_ONE_IN = 6;
    private static final int DIGITS = 10;
    private static final int DIGITS_PER_MEMBER = 6;
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final String LABEL = "digit";
    private static final Set<String> FLAGS = Set.of("--federation", "--seed", "--data-dir", "--json");

    /** Accuracies are on a test set that no member has. */
    record MemberResult(String member, int rows, String digits, double alone, double together, boolean droppedOut) {}

    /** @param identicalModels whether all members ended with the same parameters */
    record Result(List<MemberResult> members, boolean identicalModels, String model) {}

    private record Finished(int rows, StudyResult result) {}

    /** Ends the leaver's run, as a crash would. */
    private static final class Dropout extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final long seed;
    private final Path folder;
    private final Screen screen;

    FederationDemo(long seed, Path folder, Screen screen) {
        this.seed = seed;
        this.folder = folder;
        this.screen = screen;
    }

    /** Refuses the flags of other demos. */
    static void check(ParseResult given) {
        for (OptionSpec option : given.matchedOptions()) {
            if (!FLAGS.contains(option.longestName())) {
                throw new UserError(
                        "FLAG_INVALID",
                        option.longestName() + " with --federation",
                        "omit it: this demo has its own members and data");
            }
        }
    }

    Result run() throws IOException, InterruptedException {
        screen.line(
                "Autonet federation demo: %d members, each with six of the ten digits; files in %s", MEMBERS, folder);
        writeTables();
        try (var network = LocalFederation.open(folder, MEMBERS)) {
            List<String> classes =
                    IntStream.range(0, DIGITS).mapToObj(Integer::toString).toList();
            Study study = network.study(StudySettings.ofTable("digits", LABEL, classes, Optional.empty()), PATIENCE);
            List<Optional<Finished>> first = network.runAll(index -> {
                try {
                    return Optional.of(takePart(network, study, index, index == LEAVER));
                } catch (Dropout dropout) {
                    screen.line("member %s drops out", name(index));
                    return Optional.empty();
                }
            });
            screen.line("the study has ended; member %s returns, and reads the sums that it missed", name(LEAVER));
            List<Finished> finished =
                    new ArrayList<>(first.stream().flatMap(Optional::stream).toList());
            finished.add(takePart(network, study, LEAVER, false));
            return compare(finished);
        }
    }

    private static String name(int index) {
        return LocalFederation.key(index).identity().brief();
    }

    private Path table(int index) {
        return folder.resolve("member-" + index + ".csv");
    }

    private static List<Integer> digitsOf(int member) {
        return IntStream.range(0, DIGITS_PER_MEMBER)
                .mapToObj(offset -> (2 * member + offset) % DIGITS)
                .sorted()
                .toList();
    }

    /** A table per member and one for testing, with a column per pixel. */
    private void writeTables() throws IOException {
        GreyImages images = DataSets.digits().examples();
        int pixels = images.rows() * images.cols();
        String header = IntStream.range(0, pixels)
                .mapToObj(pixel -> "pixel" + pixel)
                .collect(Collectors.joining(",", LABEL + ",", "\n"));
        List<StringBuilder> tables = Stream.generate(() -> new StringBuilder(header))
                .limit(MEMBERS + 1)
                .toList();
        var random = new Random(seed);
        for (int image = 0; image < images.count(); image++) {
            int digit = images.label(image);
            int[] owners = IntStream.range(0, MEMBERS)
                    .filter(member -> digitsOf(member).contains(digit))
                    .toArray();
            StringBuilder table =
                    tables.get(random.nextInt(TEST_ONE_IN) == 0 ? MEMBERS : owners[random.nextInt(owners.length)]);
            table.append(digit);
            for (int pixel = 0; pixel < pixels; pixel++) {
                table.append(',').append(images.pixel(image, pixel));
            }
            table.append('\n');
        }
        Files.createDirectories(folder);
        for (int index = 0; index < MEMBERS; index++) {
            Files.writeString(table(index), tables.get(index));
        }
        Files.writeString(folder.resolve("test.csv"), tables.get(MEMBERS));
    }

    private Finished takePart(LocalFederation network, Study study, int index, boolean leaves)
            throws InterruptedException {
        Path ledger = network.workFolder(index, study).resolveSibling("privacy-ledger");
        try (var learner = FederatedLearner.open(
                        study.settings(), table(index), ReadOptions.DEFAULTS, ledger, 1, line -> {});
                var member = network.member(
                        index,
                        study,
                        index == 0
                                ? new MemberProgress(screen::note, text -> screen.status("%s", text))
                                : FederationListener.NONE)) {
            if (index == 0) {
                learner.disclosure(member.quorum()).forEach(screen::note);
            }
            member.join(learner.columns(), learner.fingerprint());
            return new Finished(learner.rows(), learner.run(leaves ? leaving(member) : member));
        }
    }

    private static SecureSums leaving(SecureSums sums) {
        return new SecureSums() {
            @Override
            public Quorum quorum() {
                return sums.quorum();
            }

            @Override
            public int maxLength() {
                return sums.maxLength();
            }

            @Override
            public byte[] localSecret() {
                return sums.localSecret();
            }

            @Override
            public Hash runId() {
                return sums.runId();
            }

            @Override
            public List<String> absent(int number) {
                return sums.absent(number);
            }

            @Override
            public long[] sum(Request request, Supplier<long[]> contribution) throws InterruptedException {
                if (request.number() == SUMS_BEFORE_LEAVING) {
                    throw new Dropout();
                }
                return sums.sum(request, contribution);
            }
        };
    }

    private Result compare(List<Finished> finished) {
        screen.status("training each member's own model, for comparison");
        Path test = folder.resolve("test.csv");
        Path model = folder.resolve("model");
        finished.get(0).result().save(model);
        List<MemberResult> members = new ArrayList<>();
        for (int index = 0; index < MEMBERS; index++) {
            StudyResult result = finished.get(index).result();
            members.add(new MemberResult(
                    name(index),
                    finished.get(index).rows(),
                    digitsOf(index).stream().map(String::valueOf).collect(Collectors.joining()),
                    StudyResult.score(result.alone(), test),
                    StudyResult.score(result.model(), test),
                    index == LEAVER));
        }
        screen.endStatus();
        long models = finished.stream()
                .map(member -> member.result().model().id())
                .distinct()
                .count();
        return new Result(members, models == 1, model.toString());
    }

    void print(Result result) {
        screen.note("");
        screen.note("member    rows  digits   alone  together  (accuracy on test images of all digits)");
        for (MemberResult member : result.members()) {
            screen.line(
                    "%s  %4d  %s  %5.1f%%    %5.1f%%%s",
                    member.member(),
                    member.rows(),
                    member.digits(),
                    100 * member.alone(),
                    100 * member.together(),
                    member.droppedOut() ? "  dropped out" : "");
        }
        screen.note("");
        screen.note(result.identicalModels() ? "all members have the same model" : "the members' models differ");
        screen.line(
                "use it     %s predict %s %s",
                Program.called(),
                Program.word(result.model()),
                Program.word(folder.resolve("test.csv").toString()));
    }
}
