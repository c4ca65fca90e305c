// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.CAN_WAIT;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.IN_DOUBT;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.PARKS_ROWS;
import static io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait.REDELIVERS;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows of {@code ConsumerTable} for the consumers that poll a database. */
final class DatabaseRows {

    private DatabaseRows() {}

    /**
     * For an uncertain source, {@code onConsumeFailed} runs after a lock failure too, because it may be what brings the
     * row back.
     */
    static void sql(ConsumerRow row) {
        boolean goesOn = !row.is("transacted", true);
        Object query = row.get("query");
        boolean isFoundAgain = SqlStatements.isPlainSelect(query)
                && !row.has("prepareStatementStrategy")
                && !row.runsOut()
                && !(goesOn && row.has("onConsumeBatchComplete"))
                && !(goesOn && SqlStatements.resets(row.get("onConsumeFailed"), query));
        row.add(CAN_WAIT).addIf(!SqlStatements.writes(query), REDELIVERS).addIf(!isFoundAgain, IN_DOUBT);
        row.addIf(isFoundAgain && goesOn && row.has("onConsumeFailed"), PARKS_ROWS);
        row.losesIf(
                goesOn && row.has("onConsumeBatchComplete") && !row.has("onConsume"),
                FindingId.SQL_BATCH_COMPLETE,
                "still runs onConsumeBatchComplete",
                "Mark each row with onConsume instead");
    }

    /** Camel can commit what a native query or a hook has done before the exchange, even if that exchange fails. */
    static void jpa(ConsumerRow row) {
        boolean mayClaim = row.has("preDeleteHandler")
                || (row.has("nativeQuery") && !SqlStatements.isPlainSelect(row.get("nativeQuery")))
                || (row.get("entityType") instanceof Class<?> entity && mayClaim(entity, row.has("namedQuery")));
        boolean mayVary = row.has("namedQuery")
                ? namedQuery(row).map(SqlStatements::mayVary).orElse(true)
                : row.has("query") && SqlStatements.mayVary(row.get("query"));
        row.add(CAN_WAIT, REDELIVERS).addIf(mayClaim || mayVary || row.runsOut(), IN_DOUBT);
    }

    /** Returns the text of the named query, unless it stands elsewhere than on the entity, as in orm.xml. */
    private static Optional<Object> namedQuery(ConsumerRow row) {
        return Stream.of(row.get("entityType") instanceof Class<?> entity ? entity.getAnnotations() : new Annotation[0])
                .filter(mark -> mark.annotationType().getSimpleName().startsWith("NamedQuer"))
                .flatMap(mark ->
                        valueOf(mark, "value") instanceof Annotation[] several ? Stream.of(several) : Stream.of(mark))
                .filter(query -> row.is("namedQuery", valueOf(query, "name")))
                .map(query -> valueOf(query, "query"))
                .findFirst();
    }

    /** Returns an empty text if the annotation has no such element. */
    private static Object valueOf(Annotation mark, String element) {
        try {
            return mark.annotationType().getMethod(element).invoke(mark);
        } catch (ReflectiveOperationException missing) {
            return "";
        }
    }

    private static boolean mayClaim(Class<?> entity, boolean hasNamedQuery) {
        return (hasNamedQuery && isMarked(entity, "NamedNativeQuer"))
                || Stream.of(entity.getMethods(), entity.getDeclaredMethods())
                        .flatMap(Stream::of)
                        .anyMatch(method -> isMarked(method, "PreConsumed"));
    }

    /** Compares names, because the application may lack these annotations. */
    private static boolean isMarked(AnnotatedElement element, String prefix) {
        return Stream.of(element.getAnnotations())
                .anyMatch(mark -> mark.annotationType().getSimpleName().startsWith(prefix));
    }

    static void myBatis(ConsumerRow row) {
        row.add(CAN_WAIT)
                .losesIf(
                        row.has("onConsume"),
                        FindingId.MYBATIS_ON_CONSUME,
                        "still runs onConsume",
                        "Mark the row in the last step instead");
    }
}
