package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.AgentMetadata.Condition;
import org.quorate.agent.AgentMetadata.Trait;

/** The shapes in which {@code GET /v1/agents/NAME} sends the parts of {@link AgentMetadata}. */
interface AgentReply {

    record Parameter(String name, String type, @JsonProperty("default") String defaultValue, String unique,
            @JsonUnwrapped Traits traits, @UnlessEmpty String sameAs, @JsonProperty("short") String shortText,
            @JsonProperty("long") String longText) {

        static Parameter of(AgentMetadata.Parameter one) {
            var has = one.traits();
            var traits = new Traits(has.contains(Trait.REQUIRED), has.contains(Trait.RELOADABLE),
                    has.contains(Trait.PRIVATE), has.contains(Trait.DEPRECATED));
            return new Parameter(one.name(), one.type(), one.defaultValue(), one.uniqueGroup(), traits,
                    one.sameAs(), one.shortText(), one.longText());
        }

        AgentMetadata.Parameter value() {
            return new AgentMetadata.Parameter(name, type.isEmpty() ? "string" : type, defaultValue, unique,
                    Stream.of(Trait.values()).filter(traits::has).collect(Collectors.toSet()), shortText,
                    longText, sameAs);
        }
    }

    record Traits(boolean isRequired, boolean isReloadable, boolean isPrivate, boolean isDeprecated) {

        boolean has(Trait trait) {
            return switch (trait) {
                case REQUIRED -> isRequired;
                case RELOADABLE -> isReloadable;
                case PRIVATE -> isPrivate;
                case DEPRECATED -> isDeprecated;
            };
        }
    }

    record Action(String name, Duration timeout, Duration interval, int depth, String role,
            @UnlessEmpty boolean isAutomatic,
            @JsonProperty("on-target") @UnlessEmpty boolean isOnTarget) {

        static Action of(AgentMetadata.Action one) {
            return new Action(one.name(), one.timeout(), one.interval(), one.depth(), one.role(),
                    one.conditions().contains(Condition.AUTOMATIC),
                    one.conditions().contains(Condition.ON_TARGET));
        }

        AgentMetadata.Action value() {
            return new AgentMetadata.Action(name, timeout, interval, depth, role,
                    Stream.of(Condition.values())
                            .filter(condition -> switch (condition) {
                                case AUTOMATIC -> isAutomatic;
                                case ON_TARGET -> isOnTarget;
                            }).collect(Collectors.toSet()));
        }
    }
}
