package computer.autonet.app.demo;

import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.app.Main;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.cloud.WorkloadFolder;
import computer.autonet.cli.progress.Screen;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ProviderBill;
import computer.autonet.service.cloud.DeploymentWatcher;
import computer.autonet.service.node.SiblingJvm;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code demo --cloud}: a circle approves a model server, which survives a dead provider and a tampered one. */
record CloudDemo(Path folder, Screen screen) {
    private static final Amount BUDGET = Amount.ofTokens(50);
    private static final List<String> FARMS = List.of("farm1", "farm2", "farm3", "farm4");
    private static final String PENGUIN =
            "{\"island\": \"Biscoe\", \"bill_length_mm\": 47.5, \"bill_depth_mm\": 14.5, \"flipper_length_mm\": 217, \"body_mass_g\": 5100}";

    /** Amounts are in ATN. {@code holds} says that the logs verify and that the bill adds up to the budget. */
    record Result(
            String answer,
            String answerAfterHealing,
            String refusal,
            BigDecimal paid,
            BigDecimal returned,
            String log,
            boolean holds) {}

    Result run(Sandbox sandbox) throws IOException, InterruptedException {
        if (!Files.isExecutable(Path.of("/usr/bin/python3"))) {
            throw CliException.users(
                    "PYTHON_MISSING",
                    "the example needs /usr/bin/python3",
                    "install it, for example with apt install python3");
        }
        if (Files.exists(folder.resolve("app")) || Files.exists(folder.resolve("node"))) {
            throw CliException.users("DATA_DIR_IN_USE", folder + " holds an earlier run", "name another --data-dir");
        }
        Path app = LocalCloud.copyExample(folder.resolve("app"));
        train(app.resolve("model"));
        try (var cloud = new LocalCloud(folder, sandbox, LocalCloud.MEMBERS.size(), screen)) {
            ProcessId id = cloud.create();
            WorkloadManifest manifest = WorkloadFolder.open(app).upload(cloud.client(), LocalCloud.key("alice"));
            screen.line(
                    "alice proposes manifest %s: 2 replicas, a budget of %s ATN",
                    manifest.id().hash().brief(), BUDGET);
            approve(cloud, cloud.propose(id, manifest.id(), 2, Duration.ofSeconds(2), BUDGET));
            cloud.startProvider("farm1");
            cloud.startProvider("farm2");
            cloud.awaitReplica(id, "farm2");
            String answer = ask(cloud, id, "farm1");
            kill(cloud, id);
            String refusal = tamper(cloud, id, manifest);
            screen.line("farm4 takes the free place");
            cloud.startProvider("farm4");
            String healed = ask(cloud, id, "farm4");
            DeploymentState end = stop(cloud, id);
            Path export = folder.resolve("export");
            new Exporter(GatewayLogSource.of(cloud.node().api()), note -> {}).write(export);
            boolean verified = new Verifier(new ExportFolder(export)).verify().holds();
            screen.line(
                    "the logs %s: %s verify %s",
                    verified ? "verify" : "DO NOT verify", Program.called(), Program.word(export.toString()));
            return new Result(
                    answer,
                    healed,
                    refusal,
                    new BigDecimal(end.paid().toString()),
                    new BigDecimal(end.returned().toString()),
                    export.toString(),
                    verified && end.paid().plus(end.returned()).equals(BUDGET));
        }
    }

    private void train(Path model) throws IOException, InterruptedException {
        screen.line("training a penguin classifier with autonet train");
        Path log = folder.resolve("train.log");
        Process training = SiblingJvm.of(
                        Main.class,
                        "train",
                        LocalCloud.examples().resolve("penguins.csv").toString(),
                        "--label",
                        "species",
                        "--rounds",
                        "1",
                        "--out",
                        model.toString(),
                        "--data-dir",
                        folder.resolve("training").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (training.waitFor() != 0) {
                throw CliException.ours("TRAINING_FAILED", "the model was not trained", "see " + log);
            }
        } finally {
            training.destroy();
        }
    }

    private static void approve(LocalCloud cloud, ProcessId proposal) {
        LocalCloud.MEMBERS.forEach(member -> cloud.approve(member, proposal));
    }

    private String ask(LocalCloud cloud, ProcessId id, String farm) throws IOException, InterruptedException {
        String answer = cloud.post(cloud.awaitReplica(id, farm) + "/predict", PENGUIN);
        screen.line("%s answers: %s", farm, answer);
        LocalCloud.await(
                "the first payment",
                () -> cloud.client().state(id).bill(identity(farm)).periods() > 0);
        return answer;
    }

    private void kill(LocalCloud cloud, ProcessId id) throws InterruptedException {
        screen.line("farm1 (%s) is killed", identity("farm1").brief());
        cloud.kill("farm1");
        var watcher = new DeploymentWatcher(
                cloud.client(), LocalCloud.key("bot"), id, 0, true, line -> screen.line("    watcher: %s", line));
        LocalCloud.await(
                "the free place",
                () -> watcher.turn() && !cloud.client().state(id).leases().containsKey(identity("farm1")));
    }

    private String tamper(LocalCloud cloud, ProcessId id, WorkloadManifest manifest)
            throws IOException, InterruptedException {
        screen.line("farm3 takes the free place, but one bit of the code on its disk was changed");
        String segment = manifest.archive().segments().get(0);
        byte[] code = cloud.client().fetch(BlobId.ofHex(segment), WorkloadManifest.SEGMENT_BYTES);
        code[code.length - 1] ^= 1;
        Files.write(Files.createDirectories(cloud.cache("farm3", id)).resolve(segment), code);
        cloud.startProvider("farm3");
        Supplier<String> refusal =
                () -> Optional.ofNullable(cloud.client().state(id).bills().get(identity("farm3")))
                        .map(ProviderBill::lastEnd)
                        .orElse("");
        LocalCloud.await("the refusal", () -> !refusal.get().isEmpty());
        return refusal.get();
    }

    private DeploymentState stop(LocalCloud cloud, ProcessId id) throws InterruptedException {
        screen.line("the circle stops the deployment");
        approve(
                cloud,
                cloud.propose(DeploymentCommand.Stop.lock(id, cloud.client().nowMillis())));
        LocalCloud.await(
                "the refund",
                () -> cloud.treasury().plus(cloud.client().state(id).paid()).equals(LocalCloud.TREASURY));
        FARMS.stream().skip(1).forEach(cloud::kill);
        DeploymentState end = cloud.client().state(id);
        screen.line("the bill");
        for (String farm : FARMS) {
            ProviderBill bill = end.bill(identity(farm));
            screen.line("    %s %12s %6s ATN", farm, Plural.count(bill.periods(), "period"), bill.earned());
        }
        screen.line("    %s ATN paid and %s returned, of %s", end.paid(), end.returned(), BUDGET);
        return end;
    }

    private static Identity identity(String name) {
        return LocalCloud.key(name).identity();
    }
}
