package quorate.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(classes = {Answers.class, LambdaSamples.class})
    void rewrittenCodeAnswersAsTheJvmDoes(Class<?> type) throws ReflectiveOperationException, IOException {
        var classes = rewritten(type);
        var loader = new ClassLoader(ClassLoader.getPlatformClassLoader()) {

            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                var bytes = classes.get(path(name));
                if (bytes == null) {
                    throw new ClassNotFoundException(name);
                }
                return defineClass(name, bytes, 0, bytes.length);
            }
        };

        assertThat(answers(loader.loadClass(type.getName()))).isEqualTo(answers(type));
    }

    private static Object answers(Class<?> type) throws ReflectiveOperationException {
        return ((Supplier<?>) type.getConstructor().newInstance()).get();
    }

    @Test
    void onlyWhatItDoesNotKnowIsLeftToTheJvm() throws IOException {
        assertThat(generated(Mixed.class)).containsExactly("toString");
        assertThat(generated(Fraction.class)).containsExactlyInAnyOrder("toString", "hashCode", "equals");
        assertThat(generated(Switches.class)).containsExactly("typeSwitch");
        assertThat(generated(LambdaSamples.class)).isSubsetOf("makeConcatWithConstants");
        assertThat(generated(LambdaSamples.Stored.class)).containsOnly("get");
    }

    @Test
    void aClassOfTheRewrittenJarLoadsWithoutZlib(@TempDir Path folder) throws IOException {
        var jar = folder.resolve("crm-sample.jar");
        var name = path(Empty.class.getName());
        try (var packed = new ZipOutputStream(Files.newOutputStream(jar))) {
            packed.putNextEntry(new ZipEntry("quorate/"));
            packed.putNextEntry(new ZipEntry(name));
            packed.write(rewritten(Empty.class).get(name));
        }
        var target = Files.createDirectory(folder.resolve("lib"));

        PlainBytecode.main(new String[]{jar.toString(), target.toString()});

        try (var written = new ZipFile(target.resolve(jar.getFileName()).toFile())) {
            assertThat(written.stream().map(ZipEntry::getMethod)).hasSize(2).containsOnly(ZipEntry.STORED);
            assertThat(written.getInputStream(written.getEntry(name)))
                    .hasBinaryContent(rewritten(Empty.class).get(name));
        }
    }

    private static List<String> generated(Class<?> type) throws IOException {
        return ClassFile.of().parse(Objects.requireNonNull(rewritten(type).get(path(type.getName()))))
                .methods()
                .stream().flatMap(method -> method.code().stream()).flatMap(CodeModel::elementStream)
                .filter(InvokeDynamicInstruction.class::isInstance)
                .map(site -> ((InvokeDynamicInstruction) site).name().stringValue()).toList();
    }

    /** All classes of that class's source file. */
    private static Map<String, byte[]> rewritten(Class<?> type) throws IOException {
        var classes = new HashMap<String, byte[]>();
        for (var member : type.getNestMembers()) {
            var path = path(member.getName());
            try (var bytes = Objects.requireNonNull(ORIGINALS.getResourceAsStream(path))) {
                classes.put(path, bytes.readAllBytes());
            }
        }
        return new PlainBytecode(ORIGINALS).rewrite(classes);
    }

    private static String path(String className) {
        return className.replace('.', '/') + ".class";
    }
}
