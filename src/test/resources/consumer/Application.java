import com.typesafe.config.ConfigFactory;
import computer.autonet.api.Autonet;
import computer.autonet.api.AutonetException;
import computer.autonet.api.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.slf4j.LoggerFactory;

/** An application that depends on Autonet. MavenConsumerTest builds it. */
class Application {
    public static void main(String[] arguments) throws IOException {
        if (arguments.length == 0) {
            logAndStartActors();
        } else {
            resume(Path.of(arguments[0]));
        }
    }

    private static void logAndStartActors() {
        LoggerFactory.getLogger("shop").info("the shop is open");
        ActorSystem system = ActorSystem.create("shop");
        try {
            // Pekko HTTP checks the versions of its modules on first use.
            Http.get(system).defaultClientHttpsContext();
            System.out.println("provider " + ConfigFactory.load().getString("pekko.actor.provider"));
        } finally {
            system.terminate();
        }
    }

    private static void resume(Path run) throws IOException {
        TrainOptions options = TrainOptions.of(Path.of("examples/penguins.csv")).label("species").rounds(1).steps(4);
        if (!Files.exists(run)) {
            // As if release 0.2 had claimed the folder for this job, and was then killed.
            Autonet.train(options.dataDir(Path.of("light")).out(Path.of("light-model")));
            Files.createDirectories(run.resolve("journal"));
            try (var markers = Files.newDirectoryStream(Path.of("light"), "job-*")) {
                Files.createFile(run.resolve(markers.iterator().next().getFileName()));
            }
        }
        try {
            System.out.println("trained " + Autonet.train(options.dataDir(run).out(Path.of(run + "-model"))).folder());
        } catch (AutonetException e) {
            System.out.println(e.getMessage());
        }
    }
}
