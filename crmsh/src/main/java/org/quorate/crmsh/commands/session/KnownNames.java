package org.quorate.crmsh.commands.session;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;

/** Looks up the objects that a command names. Refuses an unknown name and suggests the nearest one. */
public final class KnownNames {

    private KnownNames() {}

    /**
     * Refuses a name that is not among the known ones.
     *
     * @param kind the kind of object for the error message, such as "node"
     */
    public static void check(String kind, String name, Collection<String> known) {
        if (!known.contains(name)) {
            throw Refusal.because("there is no " + kind + " '" + name + "'" + Suggestion.hint(name, known));
        }
    }

    public static NodeLine node(ClusterStatus status, String name) {
        check("node", name, status.nodeNames());
        return status.node(name).orElseThrow();
    }

    public static Resource resource(Configuration configuration, String id) {
        check("resource", id,
                configuration.resources().stream().map(resource -> resource.id().value()).toList());
        return configuration.resource(new ResourceId(id)).orElseThrow();
    }

    /** The named resources. A tag stands for the resources in it. */
    public static List<ResourceId> resources(Configuration configuration, List<String> ids) {
        return ids.stream().map(id -> resource(configuration, id))
                .flatMap(resource -> resource instanceof Resource.Tag tag
                        ? configuration.resources().stream().map(Resource::id)
                                .filter(id -> tag.objects().contains(id.value()))
                        : Stream.of(resource.id()))
                .distinct().toList();
    }

    public static Resource.Primitive primitive(Configuration configuration, String id) {
        check("primitive", id,
                configuration.primitives().stream().map(primitive -> primitive.id().value()).toList());
        return configuration.primitive(new ResourceId(id)).orElseThrow();
    }
}
