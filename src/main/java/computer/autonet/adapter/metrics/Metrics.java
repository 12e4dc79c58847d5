package computer.autonet.adapter.metrics;

import computer.autonet.port.training.Trainer;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The meters of one node. Names have dots here; Prometheus sees underscores and a unit. */
public final class Metrics implements AutoCloseable {
    /** The form that {@link #scrape} writes. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** From one synced write to beyond a failover. */
    private static final Duration[] BUCKETS = LongStream.of(
                    1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();

    private record Series(String name, String tag, String value) {}

    private final ConcurrentMap<Series, Counter> counters = new ConcurrentHashMap<>();

    private final List<Runnable> before = new CopyOnWriteArrayList<>();

    /** Starts with the meters of the JVM. */
    public Metrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections.bindTo(registry);
        // The series of pauses begins only with the first of them.
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            FunctionCounter.builder("jvm.gc.collection", collector, asked -> asked.getCollectionTime() / 1e3)
                    .description("Time that the JVM has spent collecting garbage")
                    .baseUnit("seconds")
                    .tag("gc", collector.getName())
                    .register(registry);
        }
    }

    /** @param value asked at each scrape */
    public void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }

    /**
     * A series for each row that is there at a scrape.
     *
     * @param rows the names and values of a row's tags, and its number
     */
    public void table(String name, String description, Supplier<Map<Map<String, String>, Integer>> rows) {
        MultiGauge gauge = MultiGauge.builder(name).description(description).register(registry);
        beforeScrapes(() -> gauge.register(
                rows.get().entrySet().stream()
                        .map(row -> MultiGauge.Row.of(
                                Tags.of(row.getKey().entrySet().stream()
                                        .map(tag -> Tag.of(tag.getKey(), tag.getValue()))
                                        .toList()),
                                row.getValue()))
                        .toList(),
                true));
    }

    /** For what several meters show: it is asked once. */
    public void beforeScrapes(Runnable task) {
        before.add(task);
    }

    /** @param value one of few: each is kept as a series of its own */
    public void count(String name, String tag, String value) {
        counter(name, tag, value).increment();
    }

    /** The registry needs longer to find one than a message takes to be parsed. */
    private Counter counter(String name, String tag, String value) {
        return counters.computeIfAbsent(new Series(name, tag, value), any -> registry.counter(name, tag, value));
    }

    /** @param amount of what the name says, not negative */
    public void add(String name, String tag, String value, double amount) {
        counter(name, tag, value).increment(amount);
    }

    /** Shows them as 0 until they are counted: an alert on a series that is not there would never fire. */
    public void expect(String name, String description, String tag, String... values) {
        for (String value : values) {
            // Of all counters of a name Prometheus reads the first one's.
            Counter.builder(name).description(description).tag(tag, value).register(registry);
        }
    }

    /** A histogram of durations, whose series exist from now on. The result takes nanoseconds. */
    public LongConsumer histogram(String name, String description) {
        Timer timer = Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** The same trainer, whose work is counted and timed, the wait for its one thread included. */
    public Trainer metered(Trainer trainer) {
        return new MeteredTrainer(
                trainer,
                timer("autonet.training", "Trainings, with the wait for the thread that trains"),
                timer("autonet.measuring", "Measurements of models, with the same wait"));
    }

    private Timer timer(String name, String description) {
        return Timer.builder(name).description(description).register(registry);
    }

    /** All meters as Prometheus reads them. */
    public synchronized String scrape() {
        before.forEach(Runnable::run);
        return registry.scrape();
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
