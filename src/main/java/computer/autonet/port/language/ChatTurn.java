package computer.autonet.port.language;

/** One message of a chat; {@code role} is usually {@code system}, {@code user} or {@code assistant}. */
public record ChatTurn(String role, String content) {}
