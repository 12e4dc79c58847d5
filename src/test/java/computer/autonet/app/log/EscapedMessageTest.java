package computer.autonet.app.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import org.junit.jupiter.api.Test;

class EscapedMessageTest {
    @Test
    void cli09TheShippedConfigurationEscapesLogMessages() throws Exception {
        var context = new LoggerContext();
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(getClass().getResource("/logback.xml"));
        var layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern("%msg%ex");
        layout.start();
        var event = new LoggingEvent();
        event.setMessage("a\033[2J\nforged");
        assertThat(layout.doLayout(event)).isEqualTo("a\\u001b[2J\\nforged");
        event.setThrowableProxy(new ThrowableProxy(new IllegalStateException("b\033[2J\nforged")));
        assertThat(layout.doLayout(event)).contains("\n  forged", "\n\tat ").doesNotContain("\033");
    }
}
