package quorate.build;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.NestHostAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.attribute.RuntimeVisibleTypeAnnotationsAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes out the code that javac leaves for the JVM to generate: lambdas, switches over types, and the
 * equals and hashCode of records. See docs/design/build.md. It runs from source, so it uses only the JDK.
 */
public final class PlainBytecode {

    private static final ClassDesc OBJECTS = ClassDesc.of("java.util.Objects");
    private static final String PREFIX = "plain$";
    private static final String CLASS = ".class";

    private final ClassFile files;

    PlainBytecode(ClassLoader classes) {
        files = ClassFile.of(ClassFile.ClassHierarchyResolverOption
                .of(ClassHierarchyResolver.ofResourceParsing(classes).cached()));
    }

    /**
     * The arguments are a class path and a folder. If the folder is on that path, its classes are rewritten
     * in place. Otherwise it gets the rewritten jars of Quorate. A second rewriting changes nothing.
     */
    public static void main(String[] arguments) throws IOException {
        var jars = new ArrayList<File>();
        var places = new ArrayList<URL>();
        for (var jar : arguments[0].split(":", -1)) {
            jars.add(new File(jar));
            places.add(jars.getLast().toURI().toURL());
        }
        try (var classes = new URLClassLoader(places.toArray(URL[]::new))) {
            var plain = new PlainBytecode(classes);
            if (jars.contains(new File(arguments[1]))) {
                plain.rewriteInPlace(Path.of(arguments[1]));
                return;
            }
            for (var jar : jars) {
                if (jar.getName().startsWith("crm")) {
                    plain.rewrite(jar, Path.of(arguments[1], jar.getName()));
                }
            }
        }
    }

    private void rewriteInPlace(Path folder) throws IOException {
        var entries = new LinkedHashMap<String, byte[]>();
        try (var found = Files.walk(folder)) {
            for (var file : found.filter(path -> path.toString().endsWith(CLASS)).toList()) {
                entries.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        for (var entry : rewrite(entries).entrySet()) {
            if (!Arrays.equals(entry.getValue(), entries.get(entry.getKey()))) {
                Files.write(folder.resolve(entry.getKey()), entry.getValue());
            }
        }
    }

    private void rewrite(File jar, Path target) throws IOException {
        var entries = new LinkedHashMap<String, byte[]>();
        try (var from = new ZipFile(jar)) {
            for (var entry : Collections.list(from.entries())) {
                entries.put(entry.getName(), from.getInputStream(entry).readAllBytes());
            }
        }
        try (var to = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
            for (var entry : rewrite(entries).entrySet()) {
                to.putNextEntry(uncompressed(entry.getKey(), entry.getValue()));
                to.write(entry.getValue());
            }
        }
    }

    /** zlib pins arrays to inflate a class, and a thread that needs a collection spins meanwhile. */
    private static ZipEntry uncompressed(String path, byte[] bytes) {
        var checksum = new CRC32();
        checksum.update(bytes);
        var entry = new ZipEntry(path);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(bytes.length);
        entry.setCrc(checksum.getValue());
        return entry;
    }

    /** Takes and returns files by their paths. With a nested class, the outermost one must be among them. */
    Map<String, byte[]> rewrite(Map<String, byte[]> entries) {
        var lambdas = new ArrayList<LambdaClass>();
        var written = new LinkedHashMap<>(entries);
        written.replaceAll((path, bytes) -> path.endsWith(CLASS) ? rewrite(bytes, lambdas) : bytes);
        lambdas.stream().collect(Collectors.groupingBy(LambdaClass::nestHost)).forEach(
                (host, members) -> written.computeIfPresent(path(host),
                        (_, bytes) -> nesting(bytes, members)));
        lambdas.forEach(
                lambda -> written.put(path(lambda.name()), files.build(lambda.name(), lambda::write)));
        written.entrySet().stream().filter(entry -> entry.getKey().endsWith(CLASS))
                .forEach(entry -> verify(entry.getValue()));
        return written;
    }

    private static String path(ClassDesc type) {
        var descriptor = type.descriptorString();
        return descriptor.substring(1, descriptor.length() - 1) + CLASS;
    }

    private byte[] nesting(byte[] host, List<LambdaClass> lambdas) {
        var type = files.parse(host);
        var members = new ArrayList<>(lambdas.stream().map(LambdaClass::name).toList());
        type.findAttribute(Attributes.nestMembers())
                .ifPresent(known -> known.nestMembers().forEach(member -> members.add(member.asSymbol())));
        return files.transformClass(type, ClassTransform.dropping(NestMembersAttribute.class::isInstance)
                .andThen(
                        ClassTransform.endHandler(end -> end.with(NestMembersAttribute.ofSymbols(members)))));
    }

    /** A fault must fail the build, and not the first failover that loads the class. */
    private void verify(byte[] bytes) {
        var faults = files.verify(bytes);
        if (!faults.isEmpty()) {
            throw faults.getFirst();
        }
    }

    /**
     * Each lambda gets a class, which is added to the list. Each other call site becomes the call of a new
     * static method with the same signature.
     */
    private byte[] rewrite(byte[] bytes, List<LambdaClass> lambdas) {
        var type = files.parse(bytes);
        var nestHost = type.findAttribute(Attributes.nestHost()).map(NestHostAttribute::nestHost)
                .orElse(type.thisClass()).asSymbol();
        int first = lambdas.size();
        boolean isInterface = (type.flags().flagsMask() & ClassFile.ACC_INTERFACE) != 0;
        var sites = new ArrayList<InvokeDynamicInstruction>();
        CodeTransform calls = (code, element) -> {
            if (element instanceof InvokeDynamicInstruction site && LambdaClass.isKnown(site)) {
                var name = type.thisClass().asSymbol().nested("$Lambda" + (lambdas.size() - first));
                lambdas.add(new LambdaClass(name, nestHost, site));
                lambdas.getLast().call(code);
            } else if (element instanceof InvokeDynamicInstruction site && isKnown(site)) {
                code.invokestatic(type.thisClass().asSymbol(), PREFIX + sites.size(), site.typeSymbol(),
                        isInterface);
                sites.add(site);
            } else if (!(element instanceof RuntimeVisibleTypeAnnotationsAttribute)) {
                // Those annotations would keep their old offsets, and nothing reads them.
                code.with(element);
            }
        };
        return files.transformClass(type,
                ClassTransform.transformingMethodBodies(PlainBytecode::hasSite, calls)
                        .andThen(ClassTransform.endHandler(builder -> {
                            for (int number = 0; number < sites.size(); number++) {
                                var site = sites.get(number);
                                builder.withMethodBody(PREFIX + number, site.typeSymbol(),
                                        ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC
                                                | ClassFile.ACC_SYNTHETIC,
                                        code -> write(code, site));
                            }
                        })));
    }

    private static boolean hasSite(MethodModel method) {
        return method.code().stream().flatMap(CodeModel::elementStream)
                .anyMatch(element -> element instanceof InvokeDynamicInstruction site
                        && (isKnown(site) || LambdaClass.isKnown(site)));
    }

    /** Switches with constants, and records with floating-point numbers, are left to the JVM. */
    private static boolean isKnown(InvokeDynamicInstruction site) {
        return switch (site.bootstrapMethod().owner().displayName() + "." + site.name().stringValue()) {
            case "SwitchBootstraps.typeSwitch" -> !site.typeSymbol().parameterType(0).isPrimitive()
                    && site.bootstrapArgs().stream()
                            .allMatch(label -> label instanceof ClassDesc type && !type.isPrimitive());
            case "ObjectMethods.equals", "ObjectMethods.hashCode" ->
                components(site).stream().map(PlainBytecode::kind)
                        .noneMatch(kind -> kind == TypeKind.FLOAT || kind == TypeKind.DOUBLE);
            default -> false;
        };
    }

    private static void write(CodeBuilder code, InvokeDynamicInstruction site) {
        switch (site.name().stringValue()) {
            case "equals" -> writeEquals(code, site.typeSymbol().parameterType(0), components(site));
            case "hashCode" -> writeHashCode(code, components(site));
            default -> writeSwitch(code, site.bootstrapArgs().stream().map(ClassDesc.class::cast).toList());
        }
    }

    /** (value, first) gives the number of the first matching label from that one on, or -1 for null. */
    private static void writeSwitch(CodeBuilder code, List<ClassDesc> labels) {
        var present = code.newLabel();
        code.aload(0).ifnonnull(present).iconst_m1().ireturn().labelBinding(present);
        for (int number = 0; number < labels.size(); number++) {
            var next = code.newLabel();
            code.iload(1).loadConstant(number).if_icmpgt(next);
            code.aload(0).instanceOf(labels.get(number)).ifeq(next);
            code.loadConstant(number).ireturn().labelBinding(next);
        }
        code.loadConstant(labels.size()).ireturn();
    }

    private static void writeEquals(CodeBuilder code, ClassDesc record,
            List<DirectMethodHandleDesc> components) {
        var same = code.newLabel();
        var differs = code.newLabel();
        code.aload(0).aload(1).if_acmpeq(same);
        code.aload(1).instanceOf(record).ifeq(differs);
        code.aload(1).checkcast(record).astore(2);
        for (var component : components) {
            read(code, 0, component);
            read(code, 2, component);
            switch (kind(component)) {
                case REFERENCE ->
                    code.invokestatic(OBJECTS, "equals", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object))
                            .ifeq(differs);
                case LONG -> code.lcmp().ifne(differs);
                default -> code.if_icmpne(differs);
            }
        }
        code.labelBinding(same).iconst_1().ireturn();
        code.labelBinding(differs).iconst_0().ireturn();
    }

    /** The JDK's own formula, so that hash tables keep the order that they have in tests. */
    private static void writeHashCode(CodeBuilder code, List<DirectMethodHandleDesc> components) {
        code.iconst_0();
        for (var component : components) {
            code.loadConstant(31).imul();
            read(code, 0, component);
            var hasher = switch (kind(component)) {
                case REFERENCE -> OBJECTS;
                case LONG -> ClassDesc.of("java.lang.Long");
                case BOOLEAN -> ClassDesc.of("java.lang.Boolean");
                default -> ClassDesc.of("java.lang.Integer");
            };
            var takes = kind(component) == TypeKind.BOOLEAN
                    ? CD_boolean
                    : kind(component).asLoadable().upperBound();
            code.invokestatic(hasher, "hashCode", MethodTypeDesc.of(CD_int, takes)).iadd();
        }
        code.ireturn();
    }

    /** The getters of a record's fields follow its class and their names. */
    private static List<DirectMethodHandleDesc> components(InvokeDynamicInstruction site) {
        return site.bootstrapArgs().stream().skip(2).map(DirectMethodHandleDesc.class::cast).toList();
    }

    private static TypeKind kind(DirectMethodHandleDesc component) {
        return TypeKind.from(component.invocationType().returnType());
    }

    private static void read(CodeBuilder code, int slot, DirectMethodHandleDesc component) {
        code.aload(slot).getfield(component.owner(), component.methodName(),
                component.invocationType().returnType());
    }
}
