package computer.autonet.terminal.output;

import computer.autonet.audit.Exporter;
import computer.autonet.protocol.process.Receipt;
import java.nio.file.Path;

/** Results that commands of several features print. */
public final class Reports {
    private Reports() {}

    /** The log position of an accepted command. */
    public static Report applied(Receipt receipt) {
        return new Report()
                .with("process", receipt.process())
                .with("slot", receipt.slot())
                .with("entry", receipt.entryHash());
    }

    public static Report exported(Path folder, Exporter.Exported exported) {
        return new Report()
                .with("folder", folder)
                .with("processes", exported.processes())
                .with("entries", exported.entries())
                .with("messages", exported.messages())
                .with("blobs", exported.blobs())
                .with("absent blobs", exported.absent());
    }
}
