package org.quorate.rules;

import java.time.Instant;
import java.time.ZonedDateTime;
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
        var local = ClusterZone.at(configuration, now);
        return owned(configuration).flatMap(one -> changes(one.rule().expression(), local))
                .filter(now::isBefore).min(Instant::compareTo).orElse(Instant.MAX);
    }

    /** The objects that have a date specification, as paths for a message. */
    public static List<String> ownersOfCalendars(Configuration configuration) {
        return owned(configuration).filter(one -> hasCalendar(one.rule().expression())).map(Owned::owner)
                .distinct().toList();
    }

    private static boolean hasCalendar(Expression expression) {
        return expression instanceof Expression.Calendar
                || (expression instanceof Expression.Combined(_, var parts)
                        && parts.stream().anyMatch(DateRules::hasCalendar));
    }

    private record Owned(String owner, Rule rule) {}

    private static Stream<Owned> owned(Configuration configuration) {
        return Stream.of(owned("property", configuration.properties()),
                owned("rsc_defaults", configuration.rscDefaults()),
                owned("op_defaults", configuration.opDefaults()),
                configuration.resources().stream().flatMap(
                        resource -> sets(resource).flatMap(sets -> owned(resource.id().value(), sets))),
                configuration.constraints().stream().flatMap(constraint -> rules(constraint)
                        .map(rule -> new Owned("location " + constraint.id(), rule))))
                .flatMap(some -> some);
    }

    private static Stream<Owned> owned(String owner, List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.rules().stream()).map(rule -> new Owned(owner, rule));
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

    private static Stream<Instant> changes(Expression expression, ZonedDateTime now) {
        return switch (expression) {
            case Expression.After(var start) -> Stream.of(start.plusMillis(1));
            case Expression.Before(var end) -> Stream.of(end);
            case Expression.During during -> Stream.concat(during.start().stream(),
                    Dates.end(during, now.getZone()).map(end -> end.plusMillis(1)).stream());
            case Expression.Calendar(var fields) -> fields.keySet().stream().map(DateRules::step)
                    .map(unit -> now.truncatedTo(unit).plus(1, unit).toInstant());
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
