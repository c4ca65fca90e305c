// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A test as the sources declare it, with the tags and conditions of its method and of the classes around it. A class
 * counts as a test too if its tests may all be inherited or be fields.
 *
 * @param classFile the path of its outermost class, as Surefire matches it
 * @param conditions each annotation that can switch it off, with its first value, such as {@code EnabledOnOs OS.LINUX}
 */
record Declaration(String classFile, String name, Set<String> tags, Set<String> conditions) {

    private static final Set<String> TESTS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");

    /** Only parses the files, so it needs neither their dependencies nor an earlier build. */
    static List<Declaration> allIn(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<Declaration> tests = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree file : task.parse()) {
                String folder = file.getPackageName().toString().replace('.', '/');
                for (Tree type : file.getTypeDecls()) {
                    if (type instanceof ClassTree outermost
                            && outermost.getKind() != Tree.Kind.INTERFACE
                            && !outermost.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
                        String classFile = folder + "/" + outermost.getSimpleName() + ".class";
                        collect(new Declaration(classFile, "", Set.of(), Set.of()), outermost, tests);
                    }
                }
            }
        }
        return tests;
    }

    private static void collect(Declaration outer, ClassTree type, List<Declaration> tests) {
        Declaration whole = outer.member(type.getSimpleName(), type.getModifiers());
        int before = tests.size();
        for (Tree member : type.getMembers()) {
            if (member instanceof ClassTree nested) {
                collect(whole, nested, tests);
            } else if (member instanceof MethodTree method && has(method.getModifiers(), TESTS)) {
                tests.add(whole.member(method.getName(), method.getModifiers()));
            }
        }
        if (tests.size() == before
                && (whole.name.matches(".*(Test|IT)") || has(type.getModifiers(), Set.of("Nested")))) {
            tests.add(whole);
        }
    }

    private static boolean has(ModifiersTree modifiers, Set<String> annotations) {
        return modifiers.getAnnotations().stream()
                .anyMatch(
                        found -> annotations.contains(found.getAnnotationType().toString()));
    }

    /** Returns a class or method inside this one, which adds its own annotations to those that it inherits. */
    private Declaration member(Name member, ModifiersTree modifiers) {
        Set<String> allTags = new HashSet<>(tags);
        Set<String> allConditions = new HashSet<>(conditions);
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            String type = annotation.getAnnotationType().toString();
            if (type.equals("Tag")) {
                allTags.add(firstValue(annotation));
            } else if (type.matches("(.*\\.)?(En|Dis)abled\\w*")) {
                allConditions.add(type + " " + firstValue(annotation));
            }
        }
        return new Declaration(classFile, member.toString(), allTags, allConditions);
    }

    private static String firstValue(AnnotationTree annotation) {
        return annotation.getArguments().isEmpty()
                ? ""
                : annotation.getArguments().get(0).toString().replaceAll("^\\w+ = |\"", "");
    }
}
