package computer.autonet.protocol.law;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Tables;
import computer.autonet.protocol.role.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LawTest {
    /** Logs that name no value are replayed by the default: it can be written once, and the page shows who changes it. */
    @Test
    void law01DefaultsAndBoundsAreThoseOfTheSpecification() throws IOException {
        String spec = Files.readString(Path.of(System.getProperty("autonet.home", "."), "docs/spec/law.md"));
        var rows = new StringBuilder();
        for (Parameter p : Parameter.values()) {
            rows.append("| %s | %s | %s to %s | %d |%n"
                    .formatted(p.label(), p.write(p.byDefault()), p.write(p.least()), p.write(p.most()), p.since()));
        }
        assertThat(spec).as("the table of parameters must read:%n%s", rows).contains(rows);
    }

    @Test
    void law02EqualLawsHaveOneForm() {
        Law dear = Law.FIRST.with(Parameter.SOLVER_STAKE, 60_000_000);
        assertThat(dear.changed()).containsOnlyKeys("solver-stake");
        assertThat(dear.minimumStake(Role.SOLVER)).isEqualTo(Amount.ofTokens(60));
        assertThat(dear.hash()).isNotEqualTo(Law.FIRST.hash());
        assertThat(dear.with(Parameter.SOLVER_STAKE, Parameter.SOLVER_STAKE.byDefault()))
                .isEqualTo(Law.FIRST);
        assertThatThrownBy(() -> new Law(Tables.copyOf(Map.of("solver-stake", 50_000_000L))))
                .hasMessageContaining("names only what differs");
    }

    @Test
    void law01NoValueLeavesItsBounds() {
        for (Parameter p : Parameter.values()) {
            assertThat(p.byDefault()).as(p.label()).isBetween(p.least(), p.most());
            Law law = Law.FIRST.with(Parameter.RULES_VERSION, p.since());
            assertThatThrownBy(() -> law.with(p, p.most() + 1)).hasMessageContaining(p.label() + " lies between");
            assertThatThrownBy(() -> law.with(p, p.least() - 1)).hasMessageContaining(p.label());
            for (long value : new long[] {p.least(), p.byDefault(), p.most()}) {
                assertThat(p.unit().parse(p.write(value))).as(p.label()).isEqualTo(value);
            }
        }
    }

    @Test
    void law01NobodyIsPromisedMoreThanTheReward() {
        assertThatThrownBy(() -> Law.FIRST.with(Parameter.SOLVER_PAY, 610_000)).hasMessageContaining("add up to 101%");
        Law shifted = Law.FIRST.with(Map.of("solver-pay", 550_000L, "coordinator-pay", 300_000L));
        assertThat(shifted.share(Parameter.SOLVER_PAY, Amount.ofTokens(100))).isEqualTo(Amount.ofTokens(55));
        assertThatThrownBy(() -> Law.FIRST
                        .with(Map.of("shortest-phase", 60_000L, "longest-phase", 60_001L))
                        .with(Parameter.LONGEST_PHASE, 59_999))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
