package org.quorate.crmsh.lint;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource;

/** Finds names without a value. The language accepts them, as crmsh does, but they have no effect. */
final class SpellingRules {

    private SpellingRules() {}

    static List<Problem> findings(Configuration configuration) {
        var findings = new ArrayList<Problem>();
        for (var resource : configuration.resources()) {
            check("resource " + resource.id(), params(resource), findings);
            check("resource " + resource.id(), resource.meta(), findings);
        }
        check("property", configuration.properties(), findings);
        check("rsc_defaults", configuration.rscDefaults(), findings);
        check("op_defaults", configuration.opDefaults(), findings);
        return findings;
    }

    private static List<NvSet> params(Resource resource) {
        return switch (resource) {
            case Resource.Primitive one -> one.params();
            case Resource.Derived one -> one.params();
            case Resource.Template(var one) -> one.params();
            case Resource.Group one -> one.params();
            case Resource.Clone one -> one.params();
            case Resource.Bundle _,Resource.Tag _ -> List.of();
        };
    }

    private static void check(String path, List<NvSet> sets, List<Problem> findings) {
        sets.stream().flatMap(set -> set.extras().elements().stream())
                .filter(pair -> pair.attribute("value").isEmpty() && pair.attribute("id-ref").isEmpty())
                .flatMap(pair -> pair.attribute("name").stream())
                .forEach(name -> findings.add(new Problem(path,
                        "'" + name + "' has no value and so no effect; write " + name + "=VALUE")));
    }
}
