package computer.autonet.app.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.spi.FilterReply;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class StalledJournalFilterTest {
    private static FilterReply of(Throwable failure) {
        var event = new LoggingEvent();
        event.setThrowableProxy(new ThrowableProxy(new CompletionException("of a process", failure)));
        return new StalledJournalFilter().decide(event);
    }

    @Test
    void aDatabaseThatDoesNotAnswerLeavesNoTraceOnTheTerminal() {
        assertThat(of(new DriverTimeoutException("after 6 s"))).isEqualTo(FilterReply.DENY);
        assertThat(of(new NoNodeAvailableException())).isEqualTo(FilterReply.DENY);
        assertThat(of(new ClosedConnectionException("by the peer"))).isEqualTo(FilterReply.DENY);
    }

    @Test
    void anyOtherFailureIsShown() {
        assertThat(of(new IOException("No space left on device"))).isEqualTo(FilterReply.NEUTRAL);
    }
}
