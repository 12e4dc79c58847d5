package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All kinds of process that a node hosts: every declared one, by its own actor where it has one. */
public final class Entities {
    private static final Map<Kind, HostedKind> NAMED = Stream.of(
                    AccountActor.KIND,
                    ProjectActor.KIND,
                    TaskActor.KIND,
                    SolverActor.KIND,
                    CoordinatorActor.KIND,
                    AggregatorActor.KIND,
                    ConstitutionActor.KIND,
                    CommitteeActor.KIND)
            .collect(Collectors.toUnmodifiableMap(HostedKind::kind, Function.identity()));

    public static final List<HostedKind> ALL = Kind.all().stream()
            .map(kind -> NAMED.containsKey(kind) ? NAMED.get(kind) : HostedKind.of(kind))
            .toList();

    private Entities() {}
}
