package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.identity;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.Tables;
import computer.autonet.codec.LawCodec;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.constitution.ConstitutionRules;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Decision;
import computer.autonet.testkit.NextBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LAW-08: what a release with one more parameter says of the laws of before, beside what this one says. */
class LaterParameterTest {
    @TempDir
    private static Path folder;

    private static Path next = Path.of("");

    @BeforeAll
    static void build() throws Exception {
        next = NextBuild.compile(folder);
    }

    /** Hash and bytes of laws of version 1: the first, and each parameter of that version at both of its bounds. */
    public static final class FirstLaws implements Callable<List<String>> {
        @Override
        public List<String> call() {
            List<Law> laws = new ArrayList<>(List.of(Law.FIRST));
            for (Parameter parameter : Parameter.values()) {
                if (parameter.since() == 1
                        && parameter != Parameter.RULES_VERSION
                        && !parameter.label().endsWith("-pay")) {
                    laws.add(Law.FIRST.with(parameter, parameter.least()));
                    laws.add(Law.FIRST.with(parameter, parameter.most()));
                }
            }
            return laws.stream()
                    .map(law ->
                            law.hash() + " " + Hash.digest(LawCodec.toProto(law).toByteArray()))
                    .toList();
        }
    }

    @Test
    void law08AParameterThatALaterVersionBringsChangesNeitherBytesNorHashesOfTheLawsOfBefore() throws Exception {
        assertThat(NextBuild.call(next, FirstLaws.class)).hasSizeGreaterThan(40).isEqualTo(new FirstLaws().call());
    }

    /** What becomes of amendments that name it, before its version, together with it, and under it. */
    public static final class Amendments implements Callable<List<Boolean>> {
        private static boolean accepted(Law inForce, Map<String, Long> changes) {
            var constitution = new Bench<ConstitutionState, ConstitutionCommand, ConstitutionEvent>(
                    new ConstitutionRules(), Bench.owned(Kind.CONSTITUTION, Bench.GENESIS.networkId()));
            constitution.law = inForce;
            constitution.state = new ConstitutionState(
                    constitution.state.principles(),
                    Tables.empty(),
                    inForce,
                    Tables.empty(),
                    Optional.empty(),
                    false,
                    Optional.empty(),
                    0,
                    List.of());
            return constitution.ask(
                            identity("g1"),
                            new ConstitutionCommand.ProposeAmendment(
                                    "t", "t", "", Tables.copyOf(changes), Optional.empty(), Optional.empty()))
                    instanceof Decision.Accepted;
        }

        @Override
        public List<Boolean> call() {
            Law current = Law.FIRST.with(Parameter.RULES_VERSION, NextBuild.VERSION - 1);
            return List.of(
                    accepted(current, Map.of(NextBuild.PARAMETER, 5L)),
                    accepted(current, Map.of(NextBuild.PARAMETER, 5L, "rules-version", NextBuild.VERSION)),
                    accepted(
                            current.with(Parameter.RULES_VERSION, NextBuild.VERSION), Map.of(NextBuild.PARAMETER, 5L)));
        }
    }

    @Test
    void law08UntilItsVersionIsInForceEveryBuildRefusesToChangeIt() throws Exception {
        assertThat(new Amendments().call()).containsExactly(false, false, false);
        assertThat(NextBuild.call(next, Amendments.class)).containsExactly(false, false, true);
    }

    /** A law of version 1 that names it. */
    public static final class Premature implements Callable<String> {
        @Override
        public String call() {
            try {
                return "accepted: " + Law.FIRST.with(Map.of(NextBuild.PARAMETER, 5L));
            } catch (IllegalArgumentException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    @Test
    void law08NoLawOfAnEarlierVersionNamesIt() throws Exception {
        assertThat(NextBuild.call(next, Premature.class))
                .isEqualTo("patience came with version " + NextBuild.VERSION
                        + " of the rules, and this law names version 1");
    }
}
