package computer.autonet.adapter.llm;

import computer.autonet.port.llm.Writer;

/** Generates text through a chat completion endpoint. */
public final class ChatWriter implements Writer {
    /** A page or so. */
    private static final int TOKENS = 800;

    private final ChatEndpoint endpoint;

    public ChatWriter(ChatEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Override
    public String write(String instruction, String material) {
        return endpoint.askForText(endpoint.request(instruction, material, TOKENS), false)
                .content();
    }
}
