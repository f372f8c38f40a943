package quorate.build;

import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.AnnotationDefaultAttribute;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.classfile.attribute.DeprecatedAttribute;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RuntimeInvisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;

/** The visible API of one source file. While it is unchanged, its users need no recompilation. */
final class Shape {

    private static final int HIDDEN = ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC;

    private Shape() {}

    /** The shape of all classes of one source file, given as class files. */
    static String of(Collection<byte[]> classes) {
        var seen = new StringBuilder();
        var hidden = new ArrayList<ClassModel>();
        for (var bytes : classes) {
            var model = ClassFile.of().parse(bytes);
            if (model.findAttribute(Attributes.enclosingMethod()).isPresent()) {
                continue;
            }
            if ((flags(model) & HIDDEN) != 0) {
                hidden.add(model);
            } else {
                describe(model, seen);
            }
        }
        // A private class is visible if a visible class extends or mentions it.
        var found = true;
        while (found) {
            found = hidden.removeIf(model -> {
                if (seen.indexOf(model.thisClass().asInternalName()) < 0) {
                    return false;
                }
                describe(model, seen);
                return true;
            });
        }
        return Digest.of(seen.toString());
    }

    private static int flags(ClassModel model) {
        var name = model.thisClass().asInternalName();
        return model.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(inner -> inner.classes().stream())
                .filter(inner -> inner.innerClass().asInternalName().equals(name))
                .mapToInt(InnerClassInfo::flagsMask).findFirst().orElse(model.flags().flagsMask());
    }

    private static void describe(ClassModel model, StringBuilder to) {
        to.append("\nclass ").append(model.thisClass().asInternalName()).append(' ').append(flags(model))
                .append(' ').append(model.superclass().map(type -> type.asInternalName()).orElse(""));
        model.interfaces().forEach(type -> to.append(' ').append(type.asInternalName()));
        attributes(model, to);
        for (var field : model.fields()) {
            if ((field.flags().flagsMask() & HIDDEN) == 0) {
                to.append("\nfield ").append(field.flags().flagsMask()).append(' ')
                        .append(field.fieldName().stringValue()).append(' ')
                        .append(field.fieldType().stringValue());
                attributes(field, to);
            }
        }
        for (var method : model.methods()) {
            if ((method.flags().flagsMask() & HIDDEN) == 0 && !method.flags().has(AccessFlag.BRIDGE)) {
                to.append("\nmethod ").append(method.flags().flagsMask()).append(' ')
                        .append(method.methodName().stringValue()).append(' ')
                        .append(method.methodType().stringValue());
                attributes(method, to);
            }
        }
    }

    private static void attributes(AttributedElement element, StringBuilder to) {
        for (var attribute : element.attributes()) {
            switch (attribute) {
                case SignatureAttribute signature -> to.append(" as ").append(signature.signature());
                case ConstantValueAttribute value ->
                    to.append(" = ").append(value.constant().constantValue());
                case ExceptionsAttribute thrown -> thrown.exceptions()
                        .forEach(type -> to.append(" throws ").append(type.asInternalName()));
                case PermittedSubclassesAttribute permitted -> permitted.permittedSubclasses()
                        .forEach(type -> to.append(" permits ").append(type.asInternalName()));
                case RecordAttribute record -> record.components()
                        .forEach(component -> to.append(" of ").append(component.name().stringValue()));
                case RuntimeVisibleAnnotationsAttribute visible -> to.append(visible.annotations());
                case RuntimeInvisibleAnnotationsAttribute invisible -> to.append(invisible.annotations());
                case AnnotationDefaultAttribute value -> to.append(" default ").append(value.defaultValue());
                case DeprecatedAttribute _ -> to.append(" deprecated");
                default -> {
                    // The rest is implementation, not API.
                }
            }
        }
    }
}
