package computer.autonet.app.demo;

import computer.autonet.adapter.llm.ChatEndpoint;
import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.adapter.llm.ChatWriter;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.Writer;
import computer.autonet.support.UserError;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** One that sums up what people say, and judges. */
record LanguageModel(Judge judge, Writer writer) {
    /** A small model on a slow machine writes a few words a second. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    static LanguageModel at(String name, String endpoint) {
        URI address;
        try {
            address = URI.create(endpoint);
        } catch (IllegalArgumentException e) {
            throw new UserError("FLAG_INVALID", "--judge " + name + "=" + endpoint, "write NAME=http://HOST:PORT/v1");
        }
        if (address.getHost() == null) {
            throw new UserError("FLAG_INVALID", "--judge " + name + "=" + endpoint, "write NAME=http://HOST:PORT/v1");
        }
        var chat = new ChatEndpoint(address, name, Optional.empty(), PATIENCE);
        return new LanguageModel(new ChatJudge(chat), new ChatWriter(chat));
    }
}
