package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentMetadata;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Role;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Voter;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.QuorumStatus;
import org.quorate.status.ResourceLine;
import org.quorate.status.Troubles;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Maps the records of the API's replies to JSON and back, with Jackson's databind. Thread-safe. The mapper is
 * built when this class is first used, so a command that reads no reply does not pay for it.
 *
 * <p>A field has the name of its component, and {@code isQuorate} becomes {@code quorate}. An enum is
 * written as {@link EnumWords} does. An empty {@code Optional} is left out.
 *
 * <p>The other side may be of the last release or of the next. So an unknown field is ignored, and a missing
 * text, list, number, flag or time is read as empty or zero. Only a missing record or enum is an error.
 */
final class ReplyMapper {

    private static final JsonMapper MAPPER = mapper();

    private ReplyMapper() {}

    static Json write(Object reply) {
        return Json.read(MAPPER.writeValueAsBytes(reply));
    }

    static <T> T read(JsonAt reply, Class<T> type) {
        try {
            return MAPPER.readValue(reply.object().bytes(), type);
        } catch (JacksonException e) {
            var path = e.getPath().stream()
                    .map(step -> step.getIndex() < 0
                            ? "." + step.getPropertyName()
                            : "[" + step.getIndex() + "]")
                    .collect(Collectors.joining("", reply.where(), ""));
            // Jackson goes on to name its own settings after a semicolon.
            var what = e.getCause() instanceof CodecException cause
                    ? cause.what()
                    : e.getOriginalMessage().split(";", 2)[0];
            throw new CodecException(what, path.replaceFirst("^\\.", ""));
        }
    }

    private static JsonMapper mapper() {
        var builder = JsonMapper.builder().propertyNamingStrategy(new WithoutIs())
                .enumNamingStrategy(EnumNamingStrategies.KEBAB_CASE)
                .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .changeDefaultPropertyInclusion(
                        usual -> usual.withValueInclusion(JsonInclude.Include.NON_ABSENT))
                .addMixIns(FieldNames.OF).addModule(conversions());
        for (var type : List.of(String.class, List.class, SortedMap.class)) {
            builder.withConfigOverride(type,
                    override -> override.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)));
        }
        return builder.build();
    }

    private static SimpleModule conversions() {
        var module = new SimpleModule().setDeserializerModifier(new ReflectiveConstructors());
        module.addSerializer(Duration.class, new DurationWriter());
        module.addDeserializer(Duration.class,
                new Reader<>(parser -> tree(parser).duration(), Duration.ZERO));
        module.addSerializer(Instant.class, new Writer<>(Instant::toString));
        module.addDeserializer(Instant.class, new Reader<>(parser -> tree(parser).instant(), Instant.EPOCH));
        module.addSerializer(Json.class, new TreeWriter());
        module.addDeserializer(Json.class, new Reader<>(JsonReader::current, null));

        byHand(module, NodeName.class, NodeName::value, Values::node);
        byHand(module, HostPort.class, HostPort::toString, in -> in.as(HostPort::parse));
        byHand(module, Role.class, Role::word, in -> in.parsed("a role", Role::parse));
        byHand(module, AgentName.class, AgentName::toString,
                in -> in.parsed("the name of an agent", AgentName::parse));
        // These are stored in the form in which they are sent.
        byHand(module, Voter.class, VotersJson::json, VotersJson::voter);
        byHand(module, HistoryEvent.class, HistoryJson::json, HistoryJson::event);
        byHand(module, ConfigurationVersion.class, HistoryJson::json, HistoryJson::version);

        sentAs(module, ClusterStatus.class, StatusReply.class, StatusReply::of, StatusReply::value);
        sentAs(module, QuorumStatus.class, StatusReply.Quorum.class, StatusReply.Quorum::of,
                quorum -> quorum.value(Optional.empty()));
        sentAs(module, NodeLine.class, StatusReply.Node.class, StatusReply.Node::of, StatusReply.Node::value);
        sentAs(module, ResourceLine.class, ResourceReply.class, ResourceReply::of, ResourceReply::value);
        sentAs(module, ResourceLine.Place.class, ResourceReply.Place.class, ResourceReply.Place::of,
                ResourceReply.Place::value);
        sentAs(module, ResourceLine.Asked.class, ResourceReply.Request.class, ResourceReply.Request::of,
                ResourceReply.Request::value);
        sentAs(module, Troubles.Failure.class, ResourceReply.Failure.class, ResourceReply.Failure::of,
                ResourceReply.Failure::value);
        sentAs(module, AgentMetadata.Parameter.class, AgentReply.Parameter.class, AgentReply.Parameter::of,
                AgentReply.Parameter::value);
        sentAs(module, AgentMetadata.Action.class, AgentReply.Action.class, AgentReply.Action::of,
                AgentReply.Action::value);
        return module;
    }

    private static <T> void byHand(SimpleModule module, Class<T> type, Function<T, ?> write,
            Function<JsonAt, T> read) {
        module.addSerializer(type, new Writer<>(write));
        module.addDeserializer(type, new Reader<>(parser -> read.apply(tree(parser)), null));
    }

    /** For a value whose JSON has another shape than its record. */
    private static <T, S> void sentAs(SimpleModule module, Class<T> type, Class<S> sent, Function<T, S> write,
            Function<S, T> read) {
        module.addSerializer(type, new Writer<>(write));
        module.addDeserializer(type, new ValueDeserializer<T>() {

            @Override
            public T deserialize(JsonParser parser, DeserializationContext context) {
                return read.apply(context.readValue(parser, sent));
            }
        });
    }

    private static JsonAt tree(JsonParser parser) {
        return JsonAt.root(JsonReader.current(parser));
    }

    private static final class WithoutIs extends PropertyNamingStrategies.NamingBase {

        private static final long serialVersionUID = 1;

        @Override
        protected String translate(String name) {
            return name.length() > 2 && name.startsWith("is") && Character.isUpperCase(name.charAt(2))
                    ? Character.toLowerCase(name.charAt(2)) + name.substring(3)
                    : name;
        }
    }

    private static class Writer<T> extends ValueSerializer<T> {

        private final Function<T, ?> sent;

        Writer(Function<T, ?> sent) {
            this.sent = sent;
        }

        @Override
        public void serialize(T value, JsonGenerator out, SerializationContext context) {
            context.writeValue(out, sent.apply(value));
        }
    }

    private static final class DurationWriter extends Writer<Duration> {

        DurationWriter() {
            super(Durations::text);
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext context,
                @Nullable BeanProperty field) {
            return field == null || field.getAnnotation(InMillis.class) == null
                    ? this
                    : new Writer<Duration>(time -> time.toMillis() + "ms");
        }
    }

    private static final class TreeWriter extends ValueSerializer<Json> {

        @Override
        public void serialize(Json value, JsonGenerator out, SerializationContext context) {
            value.writeTo(new JsonWriter(out));
        }
    }

    private static final class Reader<T> extends ValueDeserializer<T> {

        private final Function<JsonParser, T> read;
        private final @Nullable T ifMissing;

        Reader(Function<JsonParser, T> read, @Nullable T ifMissing) {
            this.read = read;
            this.ifMissing = ifMissing;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) {
            return read.apply(parser);
        }

        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context) {
            return ifMissing;
        }
    }
}
