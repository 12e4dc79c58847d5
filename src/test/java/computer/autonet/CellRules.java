package computer.autonet;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.ml.data.table.xlsx.Workbook;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;

/** Keeps a second interpreter of cells from being written. */
final class CellRules {
    private static final Set<Class<?>> NUMBERS =
            Set.of(Double.class, Float.class, Long.class, Integer.class, BigDecimal.class, BigInteger.class);

    /** The xlsx package decodes stored numbers into cells, and HeldRows packs JSON's numbers, which have one syntax. */
    static final ArchRule ONE_INTERPRETER = noClasses()
            .that()
            .resideOutsideOfPackage(CellInterpreter.class.getPackageName())
            .and()
            .resideOutsideOfPackage(Workbook.class.getPackageName())
            .and()
            .doNotBelongToAnyOf(DecimalMark.class)
            .and()
            .doNotHaveSimpleName("HeldRows")
            .should()
            .accessTargetWhere(DescribedPredicate.describe("it parses a cell", CellRules::parsesCell))
            .because("a value must mean the same in training, prediction and rewards: ask CellInterpreter");

    private CellRules() {}

    private static boolean parsesCell(JavaAccess<?> access) {
        return access.getTargetOwner().isEquivalentTo(DecimalMark.class)
                ? access.getName().startsWith("parse")
                : isParser(access) && readsCells(access.getOriginOwner());
    }

    private static boolean isParser(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        if (owner.getPackageName().matches("java\\.(time|text).*")) {
            return access.getName().startsWith("parse");
        }
        return NUMBERS.stream().anyMatch(owner::isEquivalentTo)
                && access.getTarget().getFullName().matches(".*\\(java\\.lang\\.(String|CharSequence).*");
    }

    private static boolean readsCells(JavaClass type) {
        return type.getAccessesFromSelf().stream()
                .anyMatch(access -> access.getTargetOwner().isEquivalentTo(TableRow.class)
                        && Set.of("cell", "cells", "originals").contains(access.getName()));
    }
}
