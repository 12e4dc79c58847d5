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
        String request = endpoint.request(instruction, material, TOKENS).toString();
        return endpoint.ask(request).at("/choices/0/message/content").asText();
    }
}
