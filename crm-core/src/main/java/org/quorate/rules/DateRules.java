package org.quorate.rules;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference.ByRules;
import org.quorate.model.Expression;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Rule;

/** Finds when the date rules of a configuration next change their result. */
public final class DateRules {

    private DateRules() {}

    /** The first instant after now at which a rule's result may change; {@link Instant#MAX} for never. */
    public static Instant nextChange(Configuration configuration, Instant now) {
        var sets = Stream.concat(
                Stream.of(configuration.properties(), configuration.rscDefaults(),
                        configuration.opDefaults()),
                configuration.resources().stream().flatMap(DateRules::sets));
        return Stream.concat(sets.flatMap(List::stream).flatMap(set -> set.rules().stream()),
                configuration.constraints().stream().flatMap(DateRules::rules))
                .flatMap(rule -> changes(rule.expression(), now)).filter(now::isBefore)
                .min(Instant::compareTo).orElse(Instant.MAX);
    }

    /** The meta-attributes and the parameters of a resource. */
    public static Stream<List<NvSet>> sets(Resource resource) {
        return Stream.of(resource.meta(), switch (resource) {
            case Resource.Primitive primitive -> primitive.params();
            case Resource.Derived derived -> derived.params();
            case Resource.Template(var definition) -> definition.params();
            case Resource.Group group -> group.params();
            case Resource.Clone clone -> clone.params();
            case Resource.Bundle _,Resource.Tag _ -> List.of();
        });
    }

    private static Stream<Rule> rules(Constraint constraint) {
        return switch (constraint) {
            case Constraint.Location(_, _, ByRules(var rules), _) -> rules.stream();
            case Constraint.LocationOfMany(_, _, ByRules(var rules), _) -> rules.stream();
            default -> Stream.empty();
        };
    }

    private static Stream<Instant> changes(Expression expression, Instant now) {
        return switch (expression) {
            case Expression.After(var start) -> Stream.of(start.plusMillis(1));
            case Expression.Before(var end) -> Stream.of(end);
            case Expression.During during -> Stream.concat(during.start().stream(),
                    Dates.end(during).map(end -> end.plusMillis(1)).stream());
            case Expression.Calendar(var fields) -> fields.keySet().stream().map(DateRules::step)
                    .map(unit -> now.truncatedTo(unit).plus(1, unit));
            case Expression.Combined(_, var parts) -> parts.stream().flatMap(part -> changes(part, now));
            case Expression.Defined _,Expression.NotDefined _,Expression.Compare _ -> Stream.empty();
            case Expression.OfAgent _,Expression.OfOperation _,Expression.Unread _ -> Stream.empty();
        };
    }

    /** The unit at whose boundaries the field can change. */
    private static ChronoUnit step(Expression.DateField field) {
        return switch (field) {
            case SECONDS -> ChronoUnit.SECONDS;
            case MINUTES -> ChronoUnit.MINUTES;
            case HOURS -> ChronoUnit.HOURS;
            case YEARS, MONTHS, MONTHDAYS, WEEKYEARS, WEEKS, WEEKDAYS, YEARDAYS -> ChronoUnit.DAYS;
        };
    }
}
