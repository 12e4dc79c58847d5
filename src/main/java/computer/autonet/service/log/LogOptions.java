package computer.autonet.service.log;

import com.typesafe.config.Config;
import computer.autonet.support.UserError;

/**
 * A node's logging options (NODE-17).
 *
 * @param node its name
 * @param json one object a line, for programs that collect them; else text
 * @param messages whether the way of each message is told
 */
public record LogOptions(String node, boolean json, boolean messages) {
    /** @throws UserError if there is no such form */
    public static LogOptions of(Config config) {
        String form = config.getString("autonet.log.format");
        if (!form.equals("text") && !form.equals("json")) {
            throw new UserError("CONFIG_INVALID", "autonet.log.format is '" + form + "'", "write text or json");
        }
        return new LogOptions(
                config.getString("autonet.name"), form.equals("json"), config.getBoolean("autonet.log.messages"));
    }

    /** For a program that is one node: its terminal is what a supervisor collects. */
    public void toTerminal() {
        new LogbackAppenders(this).toTerminal();
    }
}
