package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A project as the command {@code train} creates it: the owner supplies the data, and checkers replay the updates.
 *
 * @param folder for the command's files
 */
public record PenguinProject(Path folder, ProcessId id, int rounds) {
    private static final long SECONDS = 60;

    /**
     * Returns once the project is funded.
     *
     * @param network the folder that {@code network create} wrote, whose owner pays
     * @param gateway HOST:PORT
     */
    public static PenguinProject create(Path folder, Path network, String gateway, int rounds, long phaseSeconds)
            throws IOException {
        JsonNode created = train(
                folder,
                gateway,
                "examples/penguins.csv",
                "--label=species",
                "--model=mlp",
                "--solvers=3",
                "--rounds=" + rounds,
                "--budget=" + 50 * rounds,
                "--phase-seconds=" + phaseSeconds,
                "--publish-data",
                "--wait-for-workers",
                "--detach",
                "--as=owner",
                "--keystore=" + network.resolve("owner.p12"),
                "--password-file=" + network.resolve("owner.password"));
        return new PenguinProject(folder, ProcessId.parse(created.get("project").asText()), rounds);
    }

    /** Fails unless checkers have approved every round of the complete project, and its owner can fetch a good model. */
    public void requireDelivered(NetworkClient client, String gateway) throws IOException {
        var state =
                (ProjectState.Founded) Local.await(client.project(id), SECONDS).state();
        assertThat(state.terms().ownerData()).isPresent();
        assertThat(state.terms().scalingOrNone().checkers()).isTrue();
        assertThat(state.stage()).isInstanceOf(Stage.Complete.class);
        assertThat(state.countedRounds()).isEqualTo(rounds);
        assertThat(state.settledRound()).isEqualTo(state.latestRound());
        assertThat(train(folder, gateway, "--resume=" + id)
                        .at("/metrics/accuracy")
                        .asDouble())
                .isGreaterThan(0.9);
    }

    private static JsonNode train(Path folder, String gateway, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(
                "train",
                "--gateway=" + gateway,
                "--out=" + folder.resolve("model"),
                "--data-dir=" + folder.resolve("run"),
                "--json"));
        command.addAll(List.of(arguments));
        return new ObjectMapper().readTree(Printed.by(command.toArray(String[]::new)));
    }
}
