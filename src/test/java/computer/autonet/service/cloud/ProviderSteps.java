package computer.autonet.service.cloud;

import computer.autonet.base.ProcessId;

/** Lets simulations in other packages step a provider's part in one deployment without its threads. */
public final class ProviderSteps implements AutoCloseable {
    private final HostedDeployment hosted;

    public ProviderSteps(ComputeProvider.Setup setup, ProcessId deployment) {
        hosted = new HostedDeployment(setup, deployment);
    }

    public void step() {
        hosted.step(true);
    }

    @Override
    public void close() {
        hosted.close();
    }
}
