package org.quorate.codec;

import java.lang.reflect.Constructor;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.StdValueInstantiator;

/**
 * Has Jackson make records by reflection. By itself it uses method handles, for which the JVM generates about
 * a hundred classes in each run of the shell. No start-up cache holds those, and they take a quarter of the
 * time of a command that reads the status.
 */
final class ReflectiveConstructors extends ValueDeserializerModifier {

    private static final long serialVersionUID = 1;

    @Override
    public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier type,
            BeanDeserializerBuilder builder) {
        if (builder.getValueInstantiator() instanceof StdValueInstantiator usual
                && usual.canCreateFromObjectWith()
                && usual.getWithArgsCreator().getMember() instanceof Constructor<?> constructor) {
            constructor.setAccessible(true);
            builder.setValueInstantiator(new StdValueInstantiator(usual) {

                @Override
                public Object createFromObjectWith(DeserializationContext context, Object[] components) {
                    try {
                        return constructor.newInstance(components);
                    } catch (ReflectiveOperationException e) {
                        throw context.instantiationException(getValueClass(), e);
                    }
                }
            });
        }
        return builder;
    }
}
