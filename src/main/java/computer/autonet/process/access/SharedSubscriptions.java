package computer.autonet.process.access;

import computer.autonet.base.ProcessId;
import computer.autonet.process.host.HostSettings;
import computer.autonet.process.host.Live;
import computer.autonet.process.host.Request;
import computer.autonet.process.host.Routes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.typed.javadsl.ActorSource;

/** Subscribes to each watched process once per node, and passes its messages on to the node's watchers (HOST-12). */
final class SharedSubscriptions {
    private static final long UNTOLD = -1;

    private final ActorSystem<?> system;
    private final Routes routes;
    private final HostSettings settings;
    private final Map<ProcessId, Feed> feeds = new ConcurrentHashMap<>();

    SharedSubscriptions(ActorSystem<?> system, Routes routes, HostSettings settings) {
        this.system = system;
        this.routes = routes;
        this.settings = settings;
    }

    /** The length of the log, and then its new entries, with possible gaps. */
    Source<Live, NotUsed> of(ProcessId id) {
        return mailbox().watchTermination((watcher, done) -> {
            feeds.compute(id, (key, feed) -> (feed == null ? new Feed(id) : feed).add(watcher));
            var unused = done.whenComplete(
                    (end, failure) -> feeds.computeIfPresent(id, (key, feed) -> feed.remove(watcher) ? null : feed));
            return NotUsed.getInstance();
        });
    }

    /** A slow reader keeps the newest message, whose slot shows that older ones must be read from the journal. */
    private Source<Live, ActorRef<Live>> mailbox() {
        return ActorSource.actorRef(
                any -> false, any -> Optional.empty(), settings.watchBuffer(), OverflowStrategy.dropHead());
    }

    private final class Feed {
        /** Each watcher with the length that it was told since the last renewal, so that a newcomer does not wake the others. */
        private final Map<ActorRef<Live>, Long> watchers = new HashMap<>();

        private final ProcessId id;
        private final ActorRef<Live> subscriber;
        private final UniqueKillSwitch stream;
        private final Cancellable renewals;

        Feed(ProcessId id) {
            this.id = id;
            var running = mailbox()
                    .viaMat(KillSwitches.single(), Keep.both())
                    .to(Sink.foreach(this::publish))
                    .run(system);
            this.subscriber = running.first();
            this.stream = running.second();
            this.renewals = system.scheduler()
                    .scheduleWithFixedDelay(
                            settings.renewal(), settings.renewal(), this::renew, system.executionContext());
        }

        synchronized Feed add(ActorRef<Live> watcher) {
            watchers.put(watcher, UNTOLD);
            routes.send(id, new Request.Subscribe(subscriber));
            return this;
        }

        /** Returns whether that ended the subscription. */
        synchronized boolean remove(ActorRef<Live> watcher) {
            watchers.remove(watcher);
            if (watchers.isEmpty()) {
                renewals.cancel();
                stream.shutdown();
                routes.send(id, new Request.Unsubscribe(subscriber));
            }
            return watchers.isEmpty();
        }

        private synchronized void renew() {
            if (!watchers.isEmpty()) {
                watchers.replaceAll((watcher, told) -> UNTOLD);
                routes.send(id, new Request.Subscribe(subscriber));
            }
        }

        private synchronized void publish(Live live) {
            long length = live instanceof Live.At at ? at.nextSlot() : ((Live.Recorded) live).slot() + 1;
            for (var watcher : watchers.entrySet()) {
                if (watcher.setValue(length) != length) {
                    watcher.getKey().tell(live);
                }
            }
        }
    }
}
