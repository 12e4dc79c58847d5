package computer.autonet.app.aging;

import computer.autonet.audit.BackupSeries;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingRun;
import computer.autonet.service.train.plan.TinyOrders;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures the commands of a settled network's owner, who has created all its earlier projects. */
record OwnerActions(AgingNetwork network, boolean measuresHeap) {
    /** From reading the table to the saved model and its export. */
    Cost train() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(network.folder, "train");
        SigningKey owner = AgingNetwork.OWNER;
        var meter = new CommandMeter(network, measuresHeap);
        TrainSettings settings = TinyOrders.settings(folder, network.ledger.random.nextLong(), 1)
                .with(TrainOption.GATEWAY, meter::connect)
                .with(TrainOption.KEYSTORE, new TrainOption.OwnerKeys(folder, name -> owner, name -> owner.identity()))
                .with(TrainOption.AS, "owner")
                .with(TrainOption.OUT, folder.resolve("model"))
                .with(TrainOption.DATA_DIR, network.folder.resolve("runs"));
        new TrainingRun(settings, TrainingListener.NONE).run();
        return meter.finish();
    }

    /** Adds what has happened since the last call to an incremental backup, and verifies it. */
    Cost backup() throws IOException {
        var meter = new CommandMeter(network, measuresHeap);
        addPart(meter);
        return meter.finish();
    }

    private void addPart(CommandMeter meter) throws IOException {
        try (Session session = meter.connect();
                var series = BackupSeries.open(network.folder.resolve("backup"))) {
            series.add(new GatewayLogSource(session), line -> {}, (part, stored) -> meter.sampleHeap());
        }
    }
}
