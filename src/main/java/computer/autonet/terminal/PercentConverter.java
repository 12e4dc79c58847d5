package computer.autonet.terminal;

import computer.autonet.protocol.law.Unit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads percent as millionths. */
public final class PercentConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            return Unit.SHARE.parseUnambiguous(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
