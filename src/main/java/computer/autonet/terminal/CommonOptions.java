package computer.autonet.terminal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The flags that the annotated command's help lists first, instead of under their {@link Topic}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CommonOptions {
    /** Names such as {@code --out}, in the order of the help. */
    String[] value();
}
