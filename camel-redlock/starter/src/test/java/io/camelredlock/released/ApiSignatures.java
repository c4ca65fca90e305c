// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.released;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Describes a type by the facts that a program can rely on, one line each: kind, supertypes, public and protected
 * members.
 */
record ApiSignatures(Class<?> type) {

    static final String INDENT = "  ";
    static final String ABSTRACT = "abstract ";

    /**
     * Prints the list for the jar that is the only argument. The jar and its dependencies must be on the class path.
     */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        try (JarFile jar = new JarFile(arguments[0])) {
            List<String> files = jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class") && !name.contains("/internal/"))
                    .sorted()
                    .toList();
            for (String file : files) {
                ApiSignatures api = of(file.replace(".class", "").replace('/', '.'));
                if (isVisible(api.type)) {
                    System.out.println(api.type.getName());
                    api.lines(ApiSignatures::isOurs).forEach(line -> System.out.println(INDENT + line));
                }
            }
        }
    }

    static ApiSignatures of(String name) throws ClassNotFoundException {
        return new ApiSignatures(Class.forName(name, false, ApiSignatures.class.getClassLoader()));
    }

    static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("io.camelredlock.");
    }

    /** The facts that the type declares itself or inherits from the supertypes that match. */
    List<String> lines(Predicate<Class<?>> from) {
        Stream<String> supertypes = hierarchy(type)
                .filter(from)
                .flatMap(ApiSignatures::parents)
                .filter(parent -> parent != Object.class && isVisible(parent))
                .map(parent -> "is a " + parent.getName());
        Stream<String> members = members()
                .filter(member -> from.test(member.getDeclaringClass()))
                .map(this::describe);
        return Stream.concat(kind(), Stream.concat(supertypes, members).sorted())
                .map(line -> line.replaceAll("\\bjava\\.lang\\.(?=[A-Z])", "").replace(type.getPackageName() + ".", ""))
                .distinct()
                .toList();
    }

    private boolean isExtensible() {
        return !Modifier.isFinal(type.getModifiers())
                && !type.isSealed()
                && (type.isInterface()
                        || Stream.of(type.getDeclaredConstructors()).anyMatch(ApiSignatures::isVisible));
    }

    private Stream<String> kind() {
        String ofClass = Modifier.isAbstract(type.getModifiers()) && !type.isEnum() ? "base class" : "class";
        String kind = (isVisible(type) ? "visible " : "hidden ") + (type.isInterface() ? "interface" : ofClass);
        return isExtensible() ? Stream.of(kind, "extensible") : Stream.of(kind);
    }

    private Stream<Member> members() {
        // getMethods resolves overriding among public methods; for protected ones the nearest declaration wins.
        Map<List<Object>, Member> methods = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(type.getMethods()),
                        hierarchy(type)
                                .filter(owner -> !owner.isInterface())
                                .flatMap(owner -> Stream.of(owner.getDeclaredMethods())))
                .filter(ApiSignatures::isVisible)
                .forEach(method -> methods.putIfAbsent(
                        List.of(method.getName(), method.getReturnType(), List.of(method.getParameterTypes())),
                        method));
        Stream<Member> others = Stream.concat(
                Stream.of(type.getDeclaredConstructors()),
                hierarchy(type).flatMap(owner -> Stream.of(owner.getDeclaredFields())));
        return Stream.concat(methods.values().stream(), others.filter(ApiSignatures::isVisible));
    }

    private String describe(Member member) {
        int relevant = Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC;
        if (member instanceof Field || isExtensible()) {
            relevant |= Modifier.FINAL;
        }
        String modifiers = (Modifier.isAbstract(member.getModifiers()) ? ABSTRACT : "")
                + Modifier.toString(member.getModifiers() & relevant) + " ";
        if (member instanceof Field field) {
            return modifiers + field.getGenericType().getTypeName() + " " + field.getName() + constant(field);
        }
        Executable call = (Executable) member;
        return modifiers
                + (call instanceof Method method
                        ? method.getGenericReturnType().getTypeName() + " " + call.getName()
                        : "new")
                + "(" + names(call.getGenericParameterTypes()) + (call.isVarArgs() ? "...)" : ")")
                + (call.getExceptionTypes().length == 0 ? "" : " throws " + names(call.getGenericExceptionTypes()));
    }

    /** The compiler copies constants into the programs that use them, so their values are part of the API. */
    private static String constant(Field field) {
        boolean plain = field.getType().isPrimitive() || field.getType() == String.class;
        try {
            return plain && Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()
                    ? " = \"" + field.get(null) + '"'
                    : "";
        } catch (IllegalAccessException impossible) {
            throw new LinkageError(field.toString(), impossible);
        }
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(joining(", "));
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        return Stream.concat(Stream.of(type), parents(type).flatMap(ApiSignatures::hierarchy));
    }

    private static Stream<Class<?>> parents(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    }

    private static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static boolean isVisible(Member member) {
        return isVisible(member.getModifiers()) && !member.isSynthetic();
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
