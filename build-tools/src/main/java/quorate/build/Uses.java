package quorate.build;

import com.sun.source.tree.Tree;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.IntersectionType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.UnionType;
import javax.lang.model.type.WildcardType;
import org.jspecify.annotations.Nullable;

/**
 * Collects the dependencies of each source file: the types of its expressions, their supertypes, and the
 * owners of the members that it names. Only changes to these can change its compiled form.
 */
final class Uses implements TaskListener {

    private final Trees trees;
    /** Whether a package belongs to this project. Libraries change only with the class path. */
    private final Predicate<String> ours;
    private final Map<URI, Set<String>> found = new HashMap<>();
    private final Map<TypeElement, Set<String>> families = new HashMap<>();

    Uses(Trees trees, Predicate<String> ours) {
        this.trees = trees;
        this.ours = ours;
    }

    /** The names of the top-level classes that a source depends on. */
    Set<String> of(URI source) {
        return found.getOrDefault(source, Set.of());
    }

    @Override
    public void finished(TaskEvent event) {
        var unit = event.getCompilationUnit();
        if (event.getKind() == TaskEvent.Kind.ANALYZE && unit != null) {
            var names = found.computeIfAbsent(unit.getSourceFile().toUri(), _ -> new HashSet<>());
            new Scanner(names).scan(new TreePath(unit), null);
        }
    }

    private final class Scanner extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final Set<String> names;
        private final Set<TypeMirror> types = new HashSet<>();

        Scanner(Set<String> names) {
            this.names = names;
        }

        @Override
        public @Nullable Void scan(@Nullable Tree tree, @Nullable Void nothing) {
            if (tree == null) {
                return null;
            }
            var path = new TreePath(getCurrentPath(), tree);
            add(trees.getTypeMirror(path));
            switch (tree.getKind()) {
                case IDENTIFIER, MEMBER_SELECT, MEMBER_REFERENCE, NEW_CLASS -> add(trees.getElement(path));
                default -> {
                    // Other trees have a type but refer to no element.
                }
            }
            return super.scan(tree, null);
        }

        private void add(@Nullable Element element) {
            if (element == null || element instanceof PackageElement) {
                return;
            }
            if (element instanceof TypeElement type) {
                names.addAll(family(type));
                return;
            }
            if (element instanceof ExecutableElement || element.getKind().isField()) {
                add(element.getEnclosingElement());
                add(element.asType());
            }
        }

        private void add(@Nullable TypeMirror type) {
            if (type == null || type.getKind().isPrimitive() || !types.add(type)) {
                return;
            }
            switch (type) {
                case IntersectionType all -> all.getBounds().forEach(this::add);
                case UnionType any -> any.getAlternatives().forEach(this::add);
                case DeclaredType declared -> {
                    add(declared.asElement());
                    declared.getTypeArguments().forEach(this::add);
                }
                case ArrayType array -> add(array.getComponentType());
                case TypeVariable variable -> {
                    add(variable.getUpperBound());
                    add(variable.getLowerBound());
                }
                case WildcardType wildcard -> {
                    add(wildcard.getExtendsBound());
                    add(wildcard.getSuperBound());
                }
                case ExecutableType method -> {
                    add(method.getReturnType());
                    method.getParameterTypes().forEach(this::add);
                    method.getThrownTypes().forEach(this::add);
                    method.getTypeVariables().forEach(this::add);
                }
                default -> {
                    // Void, null and unresolved types name no class.
                }
            }
        }
    }

    /** The top-level classes of a type and of all its supertypes. */
    private Set<String> family(TypeElement type) {
        var known = families.get(type);
        if (known != null) {
            return known;
        }
        var family = new HashSet<String>();
        families.put(type, family);
        outermost(type, family);
        family.addAll(familyOf(type.getSuperclass()));
        type.getInterfaces().forEach(parent -> family.addAll(familyOf(parent)));
        return family;
    }

    private Set<String> familyOf(TypeMirror type) {
        return type instanceof DeclaredType declared && declared.asElement() instanceof TypeElement parent
                ? family(parent)
                : Set.of();
    }

    private void outermost(TypeElement type, Set<String> to) {
        Element element = type;
        while (element.getEnclosingElement() != null
                && element.getEnclosingElement().getKind() != ElementKind.PACKAGE) {
            element = element.getEnclosingElement();
        }
        if (element instanceof TypeElement outer && element.getEnclosingElement() instanceof PackageElement in
                && ours.test(in.getQualifiedName().toString())) {
            to.add(outer.getQualifiedName().toString());
        }
    }
}
