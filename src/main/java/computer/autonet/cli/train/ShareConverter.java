package computer.autonet.cli.train;

import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a share such as {@code 5%}, as the commands of markets do. */
final class ShareConverter implements ITypeConverter<Double> {
    @Override
    public Double convert(String text) {
        try {
            return (double) Unit.SHARE.parseUnambiguous(text) / Law.WHOLE;
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException("'" + text + "' is not a share; give 0% to 100%");
        }
    }
}
