package computer.autonet.app.demo;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A demo that came to its end, with what it showed. */
record Ran(DemoResult result, String screen) {
    /** What they do proves no false signature, and costs them their pay alone; anybody else is charged. */
    private static final List<String> UNCHARGED =
            List.of("poison", "lazy", "liar", "cartel", "insider", "late-joiner", "clock");

    static Ran demo(DemoOptions options) throws IOException, InterruptedException {
        var bytes = new ByteArrayOutputStream();
        var screen = new Screen(new PrintStream(bytes, true, StandardCharsets.UTF_8), false, () -> {});
        List<DemoResult> results = new ArrayList<>();
        new Demo(options, screen, new PyTorchTrainer(PyTorchTrainer.defaultCache())).run(results::add);
        if (results.size() != 1) {
            throw new AssertionError("reported " + results.size() + " times");
        }
        return new Ran(results.get(0), bytes.toString(StandardCharsets.UTF_8));
    }

    /** All that a demo of the usual length says in that folder, without a terminal. */
    String all(Path folder) {
        var bytes = new ByteArrayOutputStream();
        var usual = new DemoOptions();
        new Summary(new PrintStream(bytes, true, StandardCharsets.UTF_8))
                .print(result, usual.command(folder), usual.dataset, usual.privateData);
        return screen + bytes.toString(StandardCharsets.UTF_8);
    }

    List<DemoResult.Participant> adversaries() {
        return result.participants().stream()
                .filter(p -> !p.behaviour().equals("honest"))
                .toList();
    }

    List<DemoResult.Participant> honest(String role) {
        return result.participants().stream()
                .filter(p -> p.behaviour().equals("honest") && p.role().equals(role))
                .toList();
    }

    /** The SHA-256 of each exported log by its file's name, without those that a checkpoint and its payout extend. */
    Map<String, Hash> exportedLogs() throws IOException {
        Hash network = Hash.ofHex(result.network());
        Stream<Hash> validators = honest("coordinator").stream().map(participant -> Hash.ofHex(participant.address()));
        List<String> accounts = Stream.concat(
                        Stream.of(ProcessId.committee(network).hash()), validators)
                .map(owner -> "account-"
                        + ProcessId.owned(Kind.ACCOUNT, network, owner).hash().toHex())
                .toList();
        var logs = new TreeMap<String, Hash>();
        try (var files = Files.newDirectoryStream(Path.of(result.log().path(), "log"))) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (!name.startsWith("committee-") && !accounts.contains(name)) {
                    logs.put(name, Hash.digest(Files.readAllBytes(file)));
                }
            }
        }
        return logs;
    }

    BigDecimal earned() {
        return result.participants().stream()
                .map(DemoResult.Participant::earned)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    static BigDecimal net(DemoResult.Participant participant) {
        return participant.earned().subtract(participant.slashed());
    }

    /** Of the honest ones of a role: what the one with least has. */
    BigDecimal lowestNet(String role) {
        return honest(role).stream().map(Ran::net).min(BigDecimal::compareTo).orElseThrow();
    }

    /**
     * What an adversary may net, in shares of the honest: who does the work gets one, who knows by what it will be judged one and a
     * half (docs/spec/scoring.md), and nobody else anything. That is with public data.
     */
    static BigDecimal mostOfHonest(DemoResult.Participant adversary) {
        if (adversary.behaviour().equals("insider")) {
            return new BigDecimal("1.5");
        }
        return withholdsBeacons(adversary) ? BigDecimal.ONE : BigDecimal.ZERO;
    }

    /** It coordinates honestly. Its fines follow the validators' last payout, which a short demo may not have had (COMM-12). */
    private static boolean withholdsBeacons(DemoResult.Participant adversary) {
        return adversary.role().equals("coordinator") && adversary.behaviour().equals("withhold");
    }

    static boolean breaksCommitments(DemoResult.Participant adversary) {
        boolean forges =
                adversary.role().equals("solver") && adversary.behaviour().equals("lazy");
        return forges || !(UNCHARGED.contains(adversary.behaviour()) || withholdsBeacons(adversary));
    }
}
