package computer.autonet.codec;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.ProjectState.Founded;
import computer.autonet.v1.Model;
import computer.autonet.v1.ProjectState;
import computer.autonet.v1.RoundSummary;
import java.util.ArrayList;
import java.util.List;

/** A project's published models as the gateway's messages (GATE-10). */
public final class ModelMessages {
    private ModelMessages() {}

    public static List<Model> of(ProcessId project, ProjectState message) {
        ProjectState.Founded state = message.getFounded();
        List<Integer> ranked = KindCodec.of(Kind.PROJECT).stateFromProto(message) instanceof Founded founded
                ? founded.ranking().rounds()
                : List.of();
        List<Model> models = new ArrayList<>();
        for (int i = 0; i < state.getModelsCount(); i++) {
            int round = i + 1;
            var model = Model.newBuilder()
                    .setProject(Ids.toProto(project))
                    .setRound(round)
                    .setRank(ranked.indexOf(round) + 1)
                    .setId(state.getModels(i))
                    .setConfidential(
                            state.getTerms().getOwnerData().getMembership().getConfidential())
                    .setRecipe(state.getTerms().getRecipe());
            for (RoundSummary summary : state.getSummariesList()) {
                if (summary.getRound() == round && !summary.getModel().isEmpty()) {
                    model.setTask(summary.getTask());
                    if (summary.hasReport()) {
                        model.setReport(summary.getReport());
                    }
                }
            }
            model.setPending(state.getFinality().getPendingList().stream().anyMatch(held -> held.getRound() == round));
            state.getFinality().getWithdrawnList().stream()
                    .filter(withdrawn -> withdrawn.getRound() == round)
                    .forEach(withdrawn -> model.setWithdrawnBy(withdrawn.getTrial()));
            models.add(model.build());
        }
        return models;
    }
}
