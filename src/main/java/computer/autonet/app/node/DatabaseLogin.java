package computer.autonet.app.node;

import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.auth.PlainTextAuthProviderBase;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverExecutionProfile;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.metadata.EndPoint;
import computer.autonet.terminal.Password;
import java.io.IOException;
import java.nio.file.Path;

/** The user as which the database's driver logs in where it is asked for one. The driver creates this by its class name. */
public final class DatabaseLogin extends PlainTextAuthProviderBase {
    private final String user;
    private final String passwordFile;

    public DatabaseLogin(DriverContext context) {
        super(context.getSessionName());
        DriverExecutionProfile settings = context.getConfig().getDefaultProfile();
        user = settings.getString(DefaultDriverOption.AUTH_PROVIDER_USER_NAME);
        passwordFile = settings.getString(() -> "advanced.auth-provider.password-file");
    }

    @Override
    protected Credentials getCredentials(EndPoint node, String authenticator) {
        if (user.isEmpty()) {
            throw new AuthenticationException(
                    node, "it requires authentication, but autonet.cassandra.username is empty");
        }
        try {
            return new Credentials(
                    user.toCharArray(),
                    Password.firstLine(Path.of(passwordFile)).toCharArray());
        } catch (IOException e) {
            throw new AuthenticationException(
                    node, "autonet.cassandra.password-file '" + passwordFile + "' cannot be read", e);
        }
    }

    @Override
    public void onMissingChallenge(EndPoint node) {
        if (!user.isEmpty()) {
            super.onMissingChallenge(node);
        }
    }
}
