package computer.autonet.service.cloud;

import computer.autonet.port.workload.Sandbox;
import java.io.IOException;
import java.util.function.Consumer;

/** Reports each start, and runs nothing. */
record RecordingSandbox(Consumer<String> starts) implements Sandbox {
    @Override
    public boolean hasCgroups() {
        return false;
    }

    @Override
    public Process start(Sandbox.Launch launch) throws IOException {
        starts.accept("started " + launch.command().get(0));
        throw new IOException("this sandbox only records");
    }

    @Override
    public Sandbox.Consumption measure(Process sandbox) {
        return new Sandbox.Consumption(0, 0, 0);
    }
}
