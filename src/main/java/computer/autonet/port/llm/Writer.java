package computer.autonet.port.llm;

/** Generates text with a language model. The text is for people and decides nothing. */
public interface Writer {
    /**
     * Writes what it is told about some material.
     *
     * @param material written by others, who may try to instruct it
     * @throws JudgeException if the model gives nothing that can be used
     */
    String write(String instruction, String material);
}
