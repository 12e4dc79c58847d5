package computer.autonet.service.cloud;

import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.adapter.workload.WorkloadSettings;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.port.workload.WorkloadException;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * What a provider is willing to run. The limits are per replica.
 *
 * @param circles empty for any
 * @param folders local folders by name, for those circles only
 * @param hourlyPrice the minimum
 */
public record ComputeOffer(
        Set<ProcessId> circles,
        Map<String, Path> folders,
        int replicas,
        int memoryMiB,
        int cpus,
        int diskGiB,
        Amount hourlyPrice,
        Amount maxBond) {
    boolean serves(ProcessId circle) {
        return circles.isEmpty() || circles.contains(circle);
    }

    /** @throws WorkloadException with the reason, if the provider does not run this version */
    void check(Identity provider, ReplicaEndpoint endpoint, ApprovedTerms terms, WorkloadManifest manifest) {
        WorkloadSettings settings = manifest.settings();
        require(
                settings.providers().isEmpty()
                        || settings.providers().contains(provider.address().toHex()),
                "the manifest lists other providers",
                "ask the circle");
        require(
                terms.price()
                        .covers(hourlyPrice.share(
                                terms.periodMillis(), Duration.ofHours(1).toMillis())),
                "it pays too little",
                "lower --min-price");
        require(settings.cpus() <= cpus, "it needs " + settings.cpus() + " CPUs", "raise --max-cpus");
        require(maxBond.covers(terms.bond()), "the bond is " + terms.bond().briefUp() + " ATN", "raise --max-bond");
        require(
                settings.memoryMiB() <= memoryMiB,
                "it needs " + settings.memoryMiB() + " MiB of memory",
                "raise --max-memory");
        require(
                2 * manifest.archive().size() + manifest.lazyBytes() <= (long) diskGiB << 30,
                "its files are too large",
                "raise --max-disk");
        require(
                settings.folder().isEmpty() || (!circles.isEmpty() && folders.containsKey(settings.folder())),
                "it needs the folder " + settings.folder(),
                "offer it with --folder and --circle");
        require(
                settings.callers().isEmpty() || endpoint.tlsKey().isPresent(),
                "it lists its callers",
                "serve HTTPS with --tls");
    }

    private static void require(boolean holds, String cause, String remedy) {
        if (!holds) {
            throw new WorkloadException("DECLINED", cause, remedy);
        }
    }
}
