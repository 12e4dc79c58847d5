package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What was decided in these exports is decided again, or the build fails. A changed decision needs a new version of the rules,
 * and the exports of a released version are never written again.
 * {@code round} is a demo of one round with a silent solver;
 * {@code acts} is what accounts, mandates, keys and the constitution do, and a project whose rounds come to nothing while its
 * host is away for a time.
 */
class CommittedLogsTest {
    private static final Path LOGS = Path.of("src/test/resources/logs");

    /** The SHA-256 of each manifest, which has the heads and state roots of all logs and so stands for all of them. */
    private static final Map<String, String> MANIFESTS = Map.of(
            "v1/round", "8891df6f9be00d22f354deaac6e81459ce867eabb50ba751486beb7cd487502f",
            "v1/acts", "fbf24d883526a09368114c77c060f160a9c57625738893996dec0beeb872c562");

    @ParameterizedTest
    @ValueSource(strings = {"v1/round", "v1/acts"})
    void proc15WhatWasDecidedIsDecidedAgain(String name) throws IOException {
        Path folder = LOGS.resolve(name);
        assertThat(new Verifier(new ExportFolder(folder)).verify().problem())
                .as("give the changed decision a new version of the rules, and leave the old one and this export alone")
                .isEmpty();
        assertThat(Hash.digest(Files.readAllBytes(folder.resolve("manifest.json"))))
                .as("the export is the one that was recorded then")
                .hasToString(MANIFESTS.get(name));
    }

    @Test
    void everyFolderIsReplayed() throws IOException {
        var found = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(LOGS)) {
            files.filter(file -> file.endsWith("manifest.json"))
                    .forEach(file -> found.add(
                            LOGS.relativize(file.getParent()).toString().replace('\\', '/')));
        }
        assertThat(found).isEqualTo(new TreeSet<>(MANIFESTS.keySet()));
    }

    @Test
    void theExportsHaveEverySortOfInputAndAllCommandsButThese() throws Exception {
        List<Draft> drafts = new ArrayList<>();
        for (String name : MANIFESTS.keySet()) {
            var folder = new ExportFolder(LOGS.resolve(name));
            for (ProcessId process : folder.processes()) {
                try (var log = folder.read(process)) {
                    for (List<Bytes> part = log.next(); !part.isEmpty(); part = log.next()) {
                        part.forEach(stored ->
                                drafts.add(EntryCodec.read(process, stored).draft()));
                    }
                }
            }
        }
        assertThat(drafts.stream().anyMatch(draft -> draft.bounced().isPresent()))
                .isTrue();
        assertThat(drafts.stream().anyMatch(draft -> draft.mark().isPresent())).isTrue();
        assertThat(drafts.stream().anyMatch(draft -> draft.extendedMillis() > 0))
                .isTrue();
        assertThat(drafts.stream().anyMatch(draft -> draft.input() instanceof Input.Tick))
                .isTrue();

        var missing = new TreeSet<String>();
        for (Kind kind : List.of(
                Kind.CONSTITUTION,
                Kind.ACCOUNT,
                Kind.PROJECT,
                Kind.TASK,
                Kind.SOLVER,
                Kind.COORDINATOR,
                Kind.AGGREGATOR,
                Kind.COMMITTEE)) {
            for (Class<?> command : KindCodec.of(kind).commands().type().getPermittedSubclasses()) {
                missing.add(command.getEnclosingClass().getSimpleName() + "." + command.getSimpleName());
            }
        }
        drafts.forEach(draft -> {
            Command command = command(draft.input());
            if (command != null) {
                Class<?> type = command.getClass();
                missing.remove(type.getEnclosingClass().getSimpleName() + "." + type.getSimpleName());
            }
        });
        assertThat(missing)
                .isEqualTo(Set.of(
                        "AccountCommand.Accept",
                        "AccountCommand.Divide",
                        "CommitteeCommand.AnnounceFees",
                        "SolverCommand.RecordConviction",
                        "SolverCommand.RecordFee",
                        "AccountCommand.Issue",
                        "AccountCommand.Refund",
                        "AccountCommand.Stamp",
                        "CommitteeCommand.Attend",
                        "CommitteeCommand.Leave",
                        "CommitteeCommand.Reject",
                        "CommitteeCommand.Settle",
                        "ConstitutionCommand.Enact",
                        "ConstitutionCommand.Pronounce",
                        "ConstitutionCommand.Ratify",
                        "ConstitutionCommand.Refer",
                        "ProjectCommand.EndKeeping",
                        "ProjectCommand.Keep",
                        "ProjectCommand.Unpublished",
                        "TaskCommand.Plead",
                        // These need terms of version 2 or later.
                        "TaskCommand.OpenWitnesses",
                        "TaskCommand.WithholdSolution",
                        "ProjectCommand.AnswerCheck",
                        "ProjectCommand.Late",
                        "ProjectCommand.Describe",
                        "ProjectCommand.Ban",
                        "ConstitutionCommand.Cite",
                        "ConstitutionCommand.Ban",
                        "ProjectCommand.ErrorsMissed",
                        "ProjectCommand.ChallengeWork",
                        "ProjectCommand.Adjudge"));
    }

    private static @Nullable Command command(Input input) {
        if (input instanceof Input.Signed signed) {
            return signed.command();
        }
        return input instanceof Input.FromProcess from && from.payload() instanceof Payload.Ask ask
                ? ask.command()
                : null;
    }
}
