package org.quorate.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.quorate.model.AlertValue;
import org.quorate.model.Configuration;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Parameter;

/** What one name stands for in a resource's parameters, or in an alert. It can have several values. */
public sealed interface Sealable {

    /** Empty if there is no such resource or alert, or if the resource has no agent. */
    static Optional<Sealable> in(Configuration configuration, String id, String name) {
        var resource = configuration.resources().stream().filter(each -> each.id().value().equals(id))
                .findFirst();
        return resource.isPresent()
                ? Parameter.of(resource.get(), name).map(OfResource::new)
                : AlertValue.section(configuration)
                        .filter(section -> section.children().stream()
                                .anyMatch(alert -> alert.attribute("id").equals(Optional.of(id))))
                        .map(section -> new OfAlert(section, id, name));
    }

    String name();

    /** Its location, for messages. */
    String path();

    List<String> values();

    ConfigurationEdit rewritten(UnaryOperator<String> how);

    ConfigurationEdit removed();

    /** Empty for an alert that has not exactly one such value. */
    Optional<ConfigurationEdit> set(String value);

    /** A parameter. */
    record OfResource(Parameter parameter) implements Sealable {

        @Override
        public String name() {
            return parameter.name();
        }

        @Override
        public String path() {
            return "resource " + parameter.resource().id() + " params " + name();
        }

        @Override
        public List<String> values() {
            return parameter.values();
        }

        @Override
        public ConfigurationEdit rewritten(UnaryOperator<String> how) {
            return new ConfigurationEdit.PutResource(parameter.rewritten(how));
        }

        @Override
        public ConfigurationEdit removed() {
            return new ConfigurationEdit.PutResource(parameter.removed());
        }

        @Override
        public Optional<ConfigurationEdit> set(String value) {
            return Optional.of(new ConfigurationEdit.PutResource(parameter.set(value)));
        }
    }

    /** The recipients of an alert, or one of its attributes. */
    record OfAlert(OpaqueElement section, String alert, String name) implements Sealable {

        private boolean isOwn(AlertValue found) {
            return found.alert().equals(alert) && found.name().equals(name);
        }

        @Override
        public String path() {
            return "alert " + alert + " " + name;
        }

        @Override
        public List<String> values() {
            return AlertValue.of(section).stream().filter(this::isOwn).map(AlertValue::value).toList();
        }

        private ConfigurationEdit edit(Function<String, Optional<String>> how) {
            return new ConfigurationEdit.PutForeign(AlertValue.rewritten(section,
                    found -> isOwn(found) ? how.apply(found.value()) : Optional.of(found.value())));
        }

        @Override
        public ConfigurationEdit rewritten(UnaryOperator<String> how) {
            return edit(how.andThen(Optional::of));
        }

        @Override
        public ConfigurationEdit removed() {
            return edit(_ -> Optional.empty());
        }

        @Override
        public Optional<ConfigurationEdit> set(String value) {
            return values().size() == 1 ? Optional.of(rewritten(_ -> value)) : Optional.empty();
        }
    }
}
