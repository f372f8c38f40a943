package quorate.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PlainBytecodeTest {

    private static final ClassLoader ORIGINALS = PlainBytecodeTest.class.getClassLoader();

    record Mixed(boolean flag, byte small, char letter, int number, long large, @Nullable Object more) {}

    record Empty() {}

    record Fraction(double value) {}

    interface Switches {

        static String byType(@Nullable Object value) {
            return switch (value) {
                case null -> "null";
                case Mixed mixed when mixed.flag() -> "flag";
                case Mixed(_, _, _, _, _, Empty _) -> "nested";
                case Mixed _,Empty _ -> "either";
                case CharSequence _ -> "text";
                case int[] _ -> "array";
                default -> "other";
            };
        }

        static String byConstant(String text) {
            return switch (text) {
                case "flag" -> "constant";
                case String other -> other;
            };
        }
    }

    /** Every answer of the code above, for values that differ in one component each. */
    public static final class Answers implements Supplier<List<Object>> {

        @Override
        public List<Object> get() {
            var answers = new ArrayList<Object>();
            for (var one : values()) {
                answers.add(Switches.byConstant(Switches.byType(one)));
                if (one instanceof Record) {
                    answers.add(one.hashCode());
                    values().forEach(other -> answers.add(one.equals(other)));
                }
            }
            return answers;
        }

        private static List<@Nullable Object> values() {
            byte one = 1;
            return Arrays.<@Nullable Object>asList(null, "text", new int[0], new Empty(),
                    new Fraction(Double.NaN),
                    new Fraction(0.0), new Fraction(-0.0), new Mixed(false, one, 'a', 2, 3, null),
                    new Mixed(true, one, 'a', 2, 3, null), new Mixed(false, Byte.MIN_VALUE, 'a', 2, 3, null),
                    new Mixed(false, one, Character.MAX_VALUE, 2, 3, null),
                    new Mixed(false, one, 'a', -2, 3, null),
                    new Mixed(false, one, 'a', 2, 3 + (1L << 40), null),
                    new Mixed(false, one, 'a', 2, 3, new Empty()));
        }
    }

    @Test
    void rewrittenCodeAnswersAsTheJvmDoes() throws ReflectiveOperationException {
        var loader = new ClassLoader(ClassLoader.getPlatformClassLoader()) {

            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                var bytes = rewritten(name);
                return defineClass(name, bytes, 0, bytes.length);
            }
        };

        var answers = (Supplier<?>) loader.loadClass(Answers.class.getName()).getConstructor().newInstance();

        assertThat(answers.get()).isEqualTo(new Answers().get());
    }

    @Test
    void onlyWhatItDoesNotKnowIsLeftToTheJvm() throws ClassNotFoundException {
        assertThat(generated(Mixed.class)).containsExactly("toString");
        assertThat(generated(Fraction.class)).containsExactlyInAnyOrder("toString", "hashCode", "equals");
        assertThat(generated(Switches.class)).containsExactly("typeSwitch");
    }

    private static List<String> generated(Class<?> type) throws ClassNotFoundException {
        return ClassFile.of().parse(rewritten(type.getName())).methods().stream()
                .flatMap(method -> method.code().stream()).flatMap(CodeModel::elementStream)
                .filter(InvokeDynamicInstruction.class::isInstance)
                .map(site -> ((InvokeDynamicInstruction) site).name().stringValue()).toList();
    }

    private static byte[] rewritten(String name) throws ClassNotFoundException {
        try (var bytes = Objects
                .requireNonNull(ORIGINALS.getResourceAsStream(name.replace('.', '/') + ".class"))) {
            return new PlainBytecode(ORIGINALS).rewrite(bytes.readAllBytes());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
