package org.quorate.model.edit;

import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.FencingLevel;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/**
 * One change to the configuration. Edits apply in order to the current configuration, so concurrent changes
 * to different objects do not overwrite each other.
 */
public sealed interface ConfigurationEdit {

    /** Creates the resource, or replaces the one with the same id and keeps its position. */
    record PutResource(Resource resource) implements ConfigurationEdit {}

    /** Creates the constraint, or replaces the one with the same id and keeps its position. */
    record PutConstraint(Constraint constraint) implements ConfigurationEdit {}

    /**
     * Removes resources and constraints, every constraint that names a removed resource, and containers that
     * become empty. An id may also be {@code fencing_topology} or the name of a kept section. An unknown id
     * is an error.
     */
    record Delete(List<ResourceId> ids) implements ConfigurationEdit {

        public Delete {
            ids = List.copyOf(ids);
        }
    }

    /**
     * Sets the values in a section's first set without a rule (or the set of that id); an empty value stays
     * empty.
     */
    record SetValues(Section section, NvSet values) implements ConfigurationEdit {}

    /** Removes names from a section. It is an error if a name is not set. */
    record UnsetValues(Section section, List<String> names) implements ConfigurationEdit {

        public UnsetValues {
            names = List.copyOf(names);
        }
    }

    /** Sets one meta-attribute of a resource. */
    record SetMeta(ResourceId resource, String name, String value) implements ConfigurationEdit {}

    /** Removes one meta-attribute of a resource; nothing happens when it is not set. */
    record UnsetMeta(ResourceId resource, String name) implements ConfigurationEdit {}

    /** Sets one permanent attribute of a node. */
    record SetNodeAttribute(NodeName node, String name, String value) implements ConfigurationEdit {}

    /** Removes one permanent attribute of a node; nothing happens when it is not set. */
    record UnsetNodeAttribute(NodeName node, String name) implements ConfigurationEdit {}

    /**
     * Creates a node or updates it. Attributes and utilization are merged by name. Id and type change only
     * if the entry has them.
     */
    record PutNode(NodeEntry node) implements ConfigurationEdit {}

    /** Replaces the fencing topology. */
    record SetFencing(List<FencingLevel> levels) implements ConfigurationEdit {

        public SetFencing {
            levels = List.copyOf(levels);
        }
    }

    /** Adds an uninterpreted element, or replaces the one with the same name and id. */
    record PutForeign(OpaqueElement element) implements ConfigurationEdit {}

    /** Replaces the whole configuration. */
    record Replace(Configuration configuration) implements ConfigurationEdit {}

    /** The sections of options and defaults. */
    enum Section {

        PROPERTIES("cib-bootstrap-options"), RSC_DEFAULTS("rsc-options"), OP_DEFAULTS("op-options");

        private final String usualId;

        Section(String usualId) {
            this.usualId = usualId;
        }

        /**
         * The id that Pacemaker and crmsh give the section's first set. The model stores that set without an
         * id.
         */
        public String usualId() {
            return usualId;
        }
    }
}
