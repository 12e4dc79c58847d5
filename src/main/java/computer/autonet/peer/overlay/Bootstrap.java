package computer.autonet.peer.overlay;

import computer.autonet.base.HostPort;
import computer.autonet.peer.overlay.PastryActor.Introduce;
import computer.autonet.peer.overlay.PastryActor.Introduced;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Seeds the overlay with the gateway addresses of the other cluster nodes. */
final class Bootstrap {
    private static final ServiceKey<PastryActor.Message> KEY =
            ServiceKey.create(PastryActor.Message.class, "autonet-overlay");

    /** Who has not said it by then, since it is busy or still starts, is asked again. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private sealed interface Event {}

    private record Members(Set<ActorRef<PastryActor.Message>> all) implements Event {}

    private record At(ActorRef<PastryActor.Message> member, String address) implements Event {}

    private enum Again implements Event {
        NOW
    }

    private Bootstrap() {}

    static Behavior<?> create(ActorRef<PastryActor.Message> own, Consumer<Set<HostPort>> contacts) {
        return create(own, contacts, PATIENCE);
    }

    static Behavior<?> create(ActorRef<PastryActor.Message> own, Consumer<Set<HostPort>> contacts, Duration patience) {
        return Behaviors.<Event>setup(context -> Behaviors.withTimers(timers -> {
            ActorRef<Receptionist.Listing> listings = context.messageAdapter(
                    Receptionist.Listing.class, listing -> new Members(listing.getServiceInstances(KEY)));
            context.getSystem().receptionist().tell(Receptionist.register(KEY, own));
            context.getSystem().receptionist().tell(Receptionist.subscribe(KEY, listings));
            timers.startTimerWithFixedDelay(Again.NOW, patience);
            Set<ActorRef<PastryActor.Message>> silent = new HashSet<>();
            Set<ActorRef<PastryActor.Message>> met = new HashSet<>();
            Set<HostPort> known = new HashSet<>();
            return Behaviors.receive(Event.class)
                    .onMessage(Members.class, members -> {
                        met.retainAll(members.all());
                        silent.clear();
                        members.all().stream()
                                .filter(member -> !member.equals(own) && !met.contains(member))
                                .forEach(silent::add);
                        ask(context, silent, patience);
                        return Behaviors.same();
                    })
                    .onMessage(Again.class, again -> {
                        ask(context, silent, patience);
                        return Behaviors.same();
                    })
                    .onMessage(At.class, at -> {
                        if (!at.address().isEmpty()) {
                            silent.remove(at.member());
                            met.add(at.member());
                            if (known.add(HostPort.parse(at.address()))) {
                                contacts.accept(known);
                            }
                        }
                        return Behaviors.same();
                    })
                    .build();
        }));
    }

    private static void ask(
            ActorContext<Event> context, Set<ActorRef<PastryActor.Message>> members, Duration patience) {
        members.forEach(member -> context.ask(
                Introduced.class,
                member,
                patience,
                Introduce::new,
                (there, failure) -> new At(member, failure == null ? there.address() : "")));
    }
}
