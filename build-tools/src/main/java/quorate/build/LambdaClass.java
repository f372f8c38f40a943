package quorate.build;

import static java.lang.constant.ConstantDescs.CD_Number;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.NestHostAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/**
 * The class that the JVM would generate for a lambda or a method reference.
 *
 * @param nestHost gives it access to the private method that has the lambda's body
 */
record LambdaClass(ClassDesc name, ClassDesc nestHost, InvokeDynamicInstruction site) {

    private static final String INSTANCE = "INSTANCE";
    private static final String FACTORY = "of";
    private static final String CAPTURED = "captured";

    /** One that is serializable, or has several interfaces or bridges, is left to the JVM. */
    static boolean isKnown(InvokeDynamicInstruction site) {
        return site.bootstrapMethod().methodName().equals("metafactory") && switch (target(site).kind()) {
            case STATIC, INTERFACE_STATIC, VIRTUAL, INTERFACE_VIRTUAL, CONSTRUCTOR -> true;
            default -> false;
        };
    }

    private static DirectMethodHandleDesc target(InvokeDynamicInstruction site) {
        return (DirectMethodHandleDesc) site.bootstrapArgs().get(1);
    }

    private ClassDesc function() {
        return site.typeSymbol().returnType();
    }

    private List<ClassDesc> captured() {
        return site.typeSymbol().parameterList();
    }

    /** Writes what replaces the call site. */
    void call(CodeBuilder code) {
        if (captured().isEmpty()) {
            code.getstatic(name, INSTANCE, function());
        } else {
            code.invokestatic(name, FACTORY, site.typeSymbol());
        }
    }

    void write(ClassBuilder type) {
        type.withFlags(ClassFile.ACC_FINAL | ClassFile.ACC_SUPER | ClassFile.ACC_SYNTHETIC)
                .withInterfaceSymbols(function()).with(NestHostAttribute.of(nestHost));
        for (int place = 0; place < captured().size(); place++) {
            type.withField(CAPTURED + place, captured().get(place),
                    ClassFile.ACC_PRIVATE | ClassFile.ACC_FINAL);
        }
        type.withMethodBody(INIT_NAME, constructor(), ClassFile.ACC_PRIVATE, this::writeConstructor);
        if (captured().isEmpty()) {
            type.withField(INSTANCE, function(), ClassFile.ACC_STATIC | ClassFile.ACC_FINAL);
            type.withMethodBody(CLASS_INIT_NAME, MTD_void, ClassFile.ACC_STATIC,
                    code -> create(code).putstatic(name, INSTANCE, function()).return_());
        } else {
            type.withMethodBody(FACTORY, site.typeSymbol(), ClassFile.ACC_STATIC,
                    code -> create(code).areturn());
        }
        type.withMethodBody(site.name().stringValue(), (MethodTypeDesc) site.bootstrapArgs().getFirst(),
                ClassFile.ACC_PUBLIC, this::writeMethod);
    }

    private MethodTypeDesc constructor() {
        return site.typeSymbol().changeReturnType(CD_void);
    }

    private CodeBuilder create(CodeBuilder code) {
        code.new_(name).dup();
        for (int place = 0; place < captured().size(); place++) {
            code.loadLocal(TypeKind.from(captured().get(place)), code.parameterSlot(place));
        }
        return code.invokespecial(name, INIT_NAME, constructor());
    }

    private void writeConstructor(CodeBuilder code) {
        code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void);
        for (int place = 0; place < captured().size(); place++) {
            code.aload(0).loadLocal(TypeKind.from(captured().get(place)), code.parameterSlot(place))
                    .putfield(name, CAPTURED + place, captured().get(place));
        }
        code.return_();
    }

    private void writeMethod(CodeBuilder code) {
        var erased = (MethodTypeDesc) site.bootstrapArgs().getFirst();
        var specific = (MethodTypeDesc) site.bootstrapArgs().getLast();
        var target = target(site);
        if (target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
            code.new_(target.owner()).dup();
        }
        for (int place = 0; place < captured().size(); place++) {
            code.aload(0).getfield(name, CAPTURED + place, captured().get(place));
        }
        for (int place = 0; place < erased.parameterCount(); place++) {
            code.loadLocal(TypeKind.from(erased.parameterType(place)), code.parameterSlot(place));
            convert(code, erased.parameterType(place), specific.parameterType(place));
            convert(code, specific.parameterType(place),
                    target.invocationType().parameterType(captured().size() + place));
        }
        invoke(code, target);
        if (!erased.returnType().equals(CD_void)) {
            convert(code, target.invocationType().returnType(), erased.returnType());
        }
        code.return_(TypeKind.from(erased.returnType()));
    }

    private static void invoke(CodeBuilder code, DirectMethodHandleDesc target) {
        var type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
        switch (target.kind()) {
            case VIRTUAL -> code.invokevirtual(target.owner(), target.methodName(), type);
            case INTERFACE_VIRTUAL -> code.invokeinterface(target.owner(), target.methodName(), type);
            case CONSTRUCTOR -> code.invokespecial(target.owner(), INIT_NAME, type);
            default ->
                code.invokestatic(target.owner(), target.methodName(), type, target.isOwnerInterface());
        }
    }

    /** Casts, boxes, unboxes or widens the value on the stack, as LambdaMetafactory describes it. */
    private static void convert(CodeBuilder code, ClassDesc from, ClassDesc to) {
        if (from.isPrimitive() && to.isPrimitive()) {
            code.conversion(TypeKind.from(from).asLoadable(), TypeKind.from(to).asLoadable());
        } else if (from.isPrimitive()) {
            var wrapper = wrapper(TypeKind.from(from));
            code.invokestatic(wrapper, "valueOf", MethodTypeDesc.of(wrapper, from));
        } else if (to.isPrimitive()) {
            unbox(code, from, to);
        } else if (!from.equals(to) && !to.equals(CD_Object)) {
            code.checkcast(to);
        }
    }

    /** Every wrapper of a number is a Number, which widens it too. */
    private static void unbox(CodeBuilder code, ClassDesc from, ClassDesc to) {
        var kind = from.equals(wrapper(TypeKind.CHAR)) ? TypeKind.CHAR : TypeKind.from(to);
        var owner = kind == TypeKind.CHAR || kind == TypeKind.BOOLEAN ? wrapper(kind) : CD_Number;
        var unboxed = kind.upperBound();
        code.checkcast(owner).invokevirtual(owner, unboxed.displayName() + "Value",
                MethodTypeDesc.of(unboxed));
        convert(code, unboxed, to);
    }

    private static ClassDesc wrapper(TypeKind kind) {
        return switch (kind) {
            case BOOLEAN -> ConstantDescs.CD_Boolean;
            case BYTE -> ConstantDescs.CD_Byte;
            case CHAR -> ConstantDescs.CD_Character;
            case SHORT -> ConstantDescs.CD_Short;
            case INT -> ConstantDescs.CD_Integer;
            case LONG -> ConstantDescs.CD_Long;
            case FLOAT -> ConstantDescs.CD_Float;
            case DOUBLE -> ConstantDescs.CD_Double;
            case REFERENCE, VOID -> throw new IllegalArgumentException(kind + " has no wrapper");
        };
    }
}
