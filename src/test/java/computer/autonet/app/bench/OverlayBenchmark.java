package computer.autonet.app.bench;

import computer.autonet.protocol.overlay.SimulatedOverlay;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** Routes messages between simulated nodes: while all are healthy, after some have failed, and while some drop messages. */
final class OverlayBenchmark implements Benchmark {
    private static final int NODES = 100_000;
    private static final int ROUTES = 20_000;
    private static final int FAILED_PERCENT = 10;
    private static final int DROPPING_PERCENT = 20;

    @Override
    public String name() {
        return "overlay";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) {
        var figures = new TreeMap<String, Object>();
        var overlay = new SimulatedOverlay(1, NODES);
        record(figures, "healthy", overlay.send(ROUTES, false));
        overlay.kill(FAILED_PERCENT);
        record(figures, "failed", overlay.send(ROUTES, false));
        overlay.repair();
        record(figures, "repaired", overlay.send(ROUTES, false));
        overlay.corrupt(DROPPING_PERCENT);
        figures.put("oneRouteDeliveredPercent", deliveredPercent(overlay.send(ROUTES, false)));
        figures.put("redundantDeliveredPercent", deliveredPercent(overlay.send(ROUTES, true)));
        return figures;
    }

    private static void record(SortedMap<String, Object> figures, String phase, SimulatedOverlay.Routes routes) {
        figures.put(phase + "MeanHops", routes.meanHops());
        figures.put(phase + "DeliveredPercent", deliveredPercent(routes));
    }

    private static double deliveredPercent(SimulatedOverlay.Routes routes) {
        return 100.0 * routes.delivered() / routes.sent();
    }
}
