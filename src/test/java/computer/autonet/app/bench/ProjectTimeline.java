package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.SimulatedNode;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.TaskState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records where one simulated project's time goes, and what the node has stored by each round. */
final class ProjectTimeline {
    record Publication(long millis, long storedBytes) {}

    private static final String UPLOADING = "Uploading";

    private final SimulatedNode node;
    private final Map<String, Long> phaseMillis = new LinkedHashMap<>();
    private final List<Publication> publications = new ArrayList<>();
    private String phase = UPLOADING;
    private long sinceMillis;

    ProjectTimeline(SimulatedNode node) {
        this.node = node;
        this.sinceMillis = node.nowMillis();
    }

    void observe(ProjectState.Founded project) {
        phaseMillis.merge(phase, node.nowMillis() - sinceMillis, Long::sum);
        sinceMillis = node.nowMillis();
        phase = phase(project);
        if (project.latestRound() > publications.size()) {
            publications.add(new Publication(sinceMillis, node.storedBytes()));
        }
    }

    private String phase(ProjectState.Founded project) {
        Stage stage = project.stage();
        if (stage instanceof Stage.Running running) {
            return node.read(running.task(), TaskState.class)
                    .map(TaskState::name)
                    .orElse(stage.name());
        }
        return stage instanceof Stage.Gathering && project.latestRound() > 0 ? "AwaitingChecks" : stage.name();
    }

    /** By the name of the task's state or, between tasks, of the project's stage. */
    Map<String, Double> phaseSeconds() {
        Map<String, Double> seconds = new LinkedHashMap<>();
        phaseMillis.forEach((name, millis) -> seconds.put(name, millis / 1e3));
        return seconds;
    }

    /** The time for the upload, and until enough workers have loaded the model and joined. */
    double setupSeconds() {
        return (phaseMillis.getOrDefault(UPLOADING, 0L) + phaseMillis.getOrDefault("Gathering", 0L)) / 1e3;
    }

    /** The time between the publications of the previous round and this one, which is not the first. */
    double roundSeconds(int round) {
        return (publications.get(round - 1).millis()
                        - publications.get(round - 2).millis())
                / 1e3;
    }

    /** What the node stored in that time. */
    long roundBytes(int round) {
        return publications.get(round - 1).storedBytes()
                - publications.get(round - 2).storedBytes();
    }
}
