package computer.autonet.testkit;

import computer.autonet.adapter.sandbox.Bubblewrap;
import computer.autonet.app.demo.LocalCloud;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.port.workload.WorkloadException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** Real sandboxes, and a workload that evaluates the Python expression in each request. */
public final class TestWorkloads {
    public static final String EVALUATOR = """
    import os, socket, time
    from workload import read_lazy, serve

    def answer(path, headers, body):
        try:
            return eval(body)
        except OSError as error:
            return str(error)

    print("started", flush=True)
    serve(answer)
    """;

    private TestWorkloads() {}

    /** Skips the test where no sandbox starts. */
    public static Sandbox sandbox() throws InterruptedException {
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "/usr/bin/python3 is missing");
        try {
            return Bubblewrap.withPrlimit(System.getenv().getOrDefault("PATH", ""));
        } catch (WorkloadException e) {
            return Assumptions.abort(e.getMessage());
        }
    }

    /** @param settings further entries of cloud.json, each after a comma, with single quotes */
    public static Path write(Path app, String script, String settings) throws IOException {
        LocalCloud.copyExample(app);
        Files.writeString(app.resolve("server.py"), script);
        Files.writeString(
                app.resolve("cloud.json"),
                ("{'command': ['python3', 'server.py']" + settings + "}").replace('\'', '"'));
        return app;
    }
}
