package computer.autonet.cli.audit;

import picocli.CommandLine.Option;

/** The zone of the machine that writes a backup or spore (STOR-25). */
final class LocalZone {
    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The zone in which the copy is kept. Files that blob put confined to other zones are left "
                    + "out (default: all confined files are).")
    String name = "";
}
