package computer.autonet.engine.retention;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.protocol.aggregator.AggregatorEvent;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskEvent;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the blobs that an event names. */
final class EventBlobs {
    private static final ClassValue<List<Method>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            List<Method> accessors = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            accessors.forEach(accessor -> accessor.setAccessible(true));
            return accessors;
        }
    };

    /** Data, an update or a model, with the identity that must have uploaded it for its project. */
    record Contribution(Identity uploader, List<BlobId> blobs) {}

    private EventBlobs() {}

    /** Every blob id at any depth. Reflection makes new kinds and fields protect their blobs without further code. */
    static Stream<BlobId> named(@Nullable Object value) {
        if (value instanceof BlobId id) {
            return Stream.of(id);
        }
        return parts(value).flatMap(EventBlobs::named);
    }

    private static Stream<?> parts(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.stream();
        }
        if (value instanceof Collection<?> collection) {
            return collection.stream();
        }
        if (value instanceof Map<?, ?> map) {
            return Stream.of(map.keySet(), map.values());
        }
        return value instanceof Record whole
                ? COMPONENTS.get(whole.getClass()).stream().map(accessor -> read(accessor, whole))
                : Stream.empty();
    }

    private static Object read(Method accessor, Record value) {
        try {
            return accessor.invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + accessor, e);
        }
    }

    /** RETAIN-04: a project releases only uploads by the identity whose own signed command named the blob. */
    static Optional<Contribution> contribution(Event event) {
        if (event instanceof ProjectEvent.Founded founded) {
            return Optional.of(new Contribution(
                    founded.owner(), RoundPolicies.data(founded.terms()).blobs()));
        }
        if (event instanceof ProjectEvent.Proposed proposed) {
            return Optional.of(new Contribution(
                    proposed.proposer(), List.of(proposed.bid().truth().ciphertext())));
        }
        if (event instanceof TaskEvent.SolutionRevealed revealed) {
            return Optional.of(new Contribution(
                    revealed.update().solver(), List.of(revealed.update().ciphertext())));
        }
        if (event instanceof TaskEvent.DataShared shared) {
            return Optional.of(new Contribution(shared.solver(), shared.share().blobs()));
        }
        return event instanceof AggregatorEvent.ModelOpened opened
                ? Optional.of(new Contribution(opened.who(), List.of(opened.model())))
                : Optional.empty();
    }
}
