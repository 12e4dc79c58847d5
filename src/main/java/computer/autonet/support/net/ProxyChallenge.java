package computer.autonet.support.net;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The kinds of login that a proxy offers with status 407 (RFC 9110, section 11.7.1).
 *
 * @param schemes in lower case
 */
record ProxyChallenge(Set<String> schemes) {
    private static final List<String> JDK_SCHEMES = List.of("Negotiate", "Kerberos", "Digest", "NTLM");
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern SCHEME = Pattern.compile("\\s*+([\\w-]++)(?!\\s*=)");

    /** @param headers the values of {@code Proxy-Authenticate} */
    static ProxyChallenge of(List<String> headers) {
        return new ProxyChallenge(headers.stream()
                .flatMap(header ->
                        Arrays.stream(QUOTED.matcher(header).replaceAll("").split(",", -1)))
                .map(SCHEME::matcher)
                .filter(Matcher::lookingAt)
                .map(scheme -> scheme.group(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet()));
    }

    /** Some proxies ask for a login without naming its kind, and mean Basic. */
    boolean allowsBasic() {
        return schemes.isEmpty() || schemes.contains("basic");
    }

    /** The offered kinds that only the JDK's client can answer. Their names are safe to print. */
    List<String> jdkSchemes() {
        return JDK_SCHEMES.stream()
                .filter(name -> schemes.contains(name.toLowerCase(Locale.ROOT)))
                .toList();
    }
}
