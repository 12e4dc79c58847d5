package computer.autonet.service.work;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.market.SellerPolicy;
import java.util.List;
import java.util.Optional;

/** Lets simulations in other packages step the automatic seller and juror without their threads. */
public final class MarketSteps {
    private MarketSteps() {}

    /** Returns one turn of both. */
    public static Runnable of(
            NetworkClient client,
            AutoJoiner joiner,
            ProjectWork work,
            ProcessId court,
            ModelPool models,
            Console console) {
        MachineStakes stakes = joiner.stakesAt(court);
        var seller = new AutoSeller(
                client,
                stakes,
                new SellerPolicy(court, Optional.empty()),
                models,
                client.timer().after(0),
                console);
        var jury = new AutoJury(
                client,
                court,
                stakes,
                work,
                (key, limit) -> List.of(models.examiner(client, key, limit)),
                seller::stop,
                console);
        return () -> {
            seller.turn();
            jury.turn(true);
        };
    }
}
