package computer.autonet.service.cloud;

import computer.autonet.port.workload.Sandbox;
import java.io.IOException;

/** The right to run one version, which can lapse while its files are fetched or between its restarts (CLOUD-17). */
interface StartPermit {
    /** For a circle that is not pinned: only the deployment's log ends the version. */
    StartPermit UNLIMITED = () -> {};

    /** Throws a {@code WorkloadException} if the permit has lapsed. It does not use the network. */
    void check();

    /** A sandbox that checks this permit before each start, and whenever its supervisor measures it. */
    default Sandbox guard(Sandbox sandbox) {
        return new Sandbox() {
            @Override
            public boolean hasCgroups() {
                return sandbox.hasCgroups();
            }

            @Override
            public Process start(Sandbox.Launch launch) throws IOException {
                check();
                return sandbox.start(launch);
            }

            @Override
            public Sandbox.Consumption measure(Process process) {
                check();
                return sandbox.measure(process);
            }
        };
    }
}
