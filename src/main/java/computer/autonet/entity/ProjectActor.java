package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectRules;
import computer.autonet.protocol.project.ProjectState;

/**
 * Hosts a training project's roster, rounds, payments and models.
 *
 * <p>{@link ProjectRules} decides each {@link ProjectCommand} against the {@link ProjectState}.
 * The specification is docs/spec/project.md.
 */
public final class ProjectActor extends ProcessActor<ProjectState, ProjectCommand, ProjectEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.PROJECT, ProjectActor::new);

    private ProjectActor(ProcessPlacement placement) {
        super(placement);
    }
}
