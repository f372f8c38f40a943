package org.quorate.crmsh.commands.configure;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.quorate.codec.ChangeReplies.SecretTexts;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.SealedValues;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.edit.Sealable;

/** Carries the sealed values of a configuration from one cluster to another. */
public record SealedTexts(Session session) {

    private static final String CALL = "/v1/secrets";

    private static List<String> texts(Configuration configuration) {
        return SealedValues.of(configuration).stream().map(SealedValues.Place::value).distinct().toList();
    }

    /** The value of each sealed text. */
    public SortedMap<String, String> opened(Configuration configuration) {
        return session.api().onCluster(() -> session.api().ask(CALL,
                Json.object().put("open", Json.texts(texts(configuration))))).as(SecretTexts.class).opened();
    }

    /** A parameter that has its value already keeps its text. Another text would restart the resource. */
    public Configuration sealedHere(Configuration saved, Map<String, String> values, Configuration present) {
        var opened = opened(present);
        var places = SealedValues.of(saved).stream().filter(place -> values.containsKey(place.value()))
                .toList();
        var fresh = session.api().ask(CALL, Json.object().put("seal",
                Json.texts(places.stream().map(place -> values.getOrDefault(place.value(), "")).toList())))
                .as(SecretTexts.class).sealed().iterator();
        var known = SealedValues.of(present);
        var json = ConfigurationJson.json(saved).line();
        for (var place : places) {
            var text = known.stream().filter(there -> there.path().equals(place.path()))
                    .map(SealedValues.Place::value)
                    .filter(there -> Objects.equals(opened.get(there), values.get(place.value()))).findFirst()
                    .orElse(fresh.next());
            json = json.replace('"' + place.value() + '"', '"' + text + '"');
        }
        return ConfigurationJson.configuration(JsonAt.root(Json.read(json.getBytes(StandardCharsets.UTF_8))));
    }

    /**
     * Refuses values that another cluster has sealed. With {@code --force}, returns the edits that leave them
     * out: a parameter keeps the value that it has now, if it has one.
     */
    List<ConfigurationEdit> withoutForeign(Configuration loaded, Configuration present) {
        if (session.isOnFile() || texts(loaded).isEmpty() || !(session.api().tryAsk(CALL,
                Json.object().put("check",
                        Json.texts(texts(loaded)))) instanceof CallResult.Done(var reply))) {
            return List.of();
        }
        var texts = reply.as(SecretTexts.class).foreign();
        var foreign = SealedValues.of(loaded).stream().filter(place -> texts.contains(place.value()))
                .toList();
        boolean isForced = session.options().has(ShellOptions.Flag.FORCE);
        var problems = foreign.stream().map(place -> new Problem(place.path(), "was sealed in another cluster"
                + (isForced
                        ? ", and is left out; set it: crm resource "
                                + "secret " + place.resource() + " set " + place.name()
                        : "; crm -F loads the rest, and crm cluster backup carries secrets along")))
                .toList();
        if (!isForced && !problems.isEmpty()) {
            throw Refusal.of(problems);
        }
        session.warn(problems);
        var edits = new ArrayList<ConfigurationEdit>();
        var rest = loaded;
        for (var place : foreign) {
            var id = place.resource().value();
            var before = Sealable.in(present, id, place.name())
                    .flatMap(found -> found.values().stream().findFirst());
            var edit = Sealable.in(rest, id, place.name())
                    .map(found -> before.map(value -> found.rewritten(_ -> value)).orElseGet(found::removed));
            if (edit.isPresent() && ConfigurationEdits.apply(rest,
                    List.of(edit.get())) instanceof EditResult.Edited(var edited)) {
                edits.add(edit.get());
                rest = edited;
            }
        }
        return List.copyOf(edits);
    }
}
