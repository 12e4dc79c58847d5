package computer.autonet.api;

import computer.autonet.base.CodedException;
import computer.autonet.port.file.OptionalLibrary;
import computer.autonet.service.train.LowBalanceException;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.ExpectedFailures;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;

/** An expected failure of the library, with the code that the commands print for it. Any other exception is a bug. */
public final class AutonetException extends CodedException {
    private static final long serialVersionUID = 1L;

    private AutonetException(CodedException explained) {
        super(String.valueOf(explained.getMessage()), explained);
    }

    /** Runs a call of the library, and throws its expected failures as this type. */
    static <T> T guard(Callable<T> call) {
        try {
            return call.call();
        } catch (AutonetException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted();
        } catch (NoClassDefFoundError e) {
            throw translate(OptionalLibrary.explain(e).orElseThrow(() -> e));
        } catch (Exception e) {
            // An interrupt closes channels, which then fail in many ways.
            throw Thread.currentThread().isInterrupted() ? interrupted() : translate(e);
        }
    }

    static AutonetException interrupted() {
        return new AutonetException(
                CliException.ours("INTERRUPTED", "the call was cancelled", "repeat it to continue"));
    }

    private static RuntimeException translate(Exception failure) {
        if (failure instanceof LowBalanceException unsigned) {
            return new AutonetException(unsigned);
        }
        return ExpectedFailures.of(failure)
                .<RuntimeException>map(AutonetException::new)
                .orElseGet(() -> failure instanceof RuntimeException bug ? bug : new CompletionException(failure));
    }
}
