package computer.autonet.cli.storage;

import computer.autonet.protocol.storage.Zones;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Option;

/** {@code blob put --zone}: the zones to which a file is confined (STOR-21). */
final class ZoneOption {
    // Split here: picocli drops empty names, and an unset shell variable must not store a file unconfined.
    @Option(
            names = "--zone",
            paramLabel = "ZONE[,ZONE...]",
            description = "Store it only on nodes in these zones, which overlay show lists. They need a node for each "
                    + "fragment (default: any zone, or those to which you have confined it before).")
    List<String> given = List.of();

    Zones zones() {
        try {
            return new Zones(given.stream()
                    .flatMap(list -> Arrays.stream(list.split(",", -1)))
                    .map(String::strip)
                    .toList());
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "ZONE_INVALID", String.valueOf(e.getMessage()), "write the zones as in --zone paris,berlin");
        }
    }

    /** The number of nodes over which a blob in these zones can be spread. */
    static long nodesIn(Session session, Zones zones) {
        if (!zones.isConfined()) {
            return ProviderCommands.nodes(session).count();
        }
        var request = GetOverlayRequest.newBuilder().setWithZones(true).build();
        List<GetOverlayResponse.Zone> known =
                session.await(session.gateway().getOverlay(request)).getZonesList();
        if (known.isEmpty()) {
            throw CliException.users(
                    "ZONES_UNSUPPORTED",
                    "the gateway runs a release that cannot confine blobs to zones",
                    "upgrade the nodes, or name another --gateway");
        }
        return known.stream()
                .filter(zone -> zones.allows(zone.getName()))
                .mapToLong(GetOverlayResponse.Zone::getNodes)
                .sum();
    }
}
