// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a name into which Camel has put the result of {@code Object.toString()}. Such a name reaches us as text, and a
 * real id may look alike. So it is refused only if it names a class whose objects have nothing but their identity.
 * Otherwise the log warns once. Thread-safe.
 */
public final class DefaultTextCheck {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultTextCheck.class);
    private static final Pattern DEFAULT_TEXT =
            Pattern.compile("(\\[[BCDFIJSZ]|\\.[A-Z][\\w$]{0,200};?)@[0-9a-f]{3,8}(?![\\w.])");

    /** It begins only where a word does, so that it reads a long word once. */
    private static final Pattern OBJECT =
            Pattern.compile("(\\[[BCDFIJSZ]|(?:\\G|(?<![\\w$.]))[\\w$.]++;?)@[0-9a-f]{3,8}(?![\\w.])");

    private static final Pattern CLASS_NAME = Pattern.compile("([a-z_][\\w$]*\\.)*[A-Z][\\w$]*");

    /**
     * The names of the classes of ids that have a {@code hashCode()} of their own, each followed by the {@code @} that
     * {@code Object.toString()} puts there.
     */
    private static final Set<String> HASHED = ConcurrentHashMap.newKeySet();

    private static final int MOST_REMEMBERED = 100;
    private static final int LONGEST_TYPE = 300;

    /** The most class names that one check tries, because each may cost a search of the class path. */
    private static final int MOST_TRIES = 128;

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** The texts that name no such class. A search of the class path takes too long for each message. */
    private final Set<String> harmless = ConcurrentHashMap.newKeySet();

    /**
     * Warns once for each class of ids that has its own {@code hashCode()} but no {@code toString()}, so that the hash
     * names the lock.
     */
    static void hashNamesLock(Class<?> id) {
        if (HASHED.add(id.getName() + "@")) {
            LOG.warn(
                    "{} has no toString(), so its hashCode() names the lock. A hash can differ between JVMs, for example if it includes an enum,"
                            + " and then members do not exclude each other. Give the class a toString(), or build the name from its fields."
                            + " That changes the names, so do not let both versions run side by side",
                    id.getName());
        }
    }

    /** Refuses a name with the identity of an object, and warns of one that only looks so. */
    public void check(List<String> names) {
        int tries = MOST_TRIES;
        for (String name : names) {
            if (name.indexOf('@') >= 0) {
                for (Matcher found = OBJECT.matcher(name); tries > 0 && found.find(); ) {
                    tries -= refuseTypeAtEnd(found.group(1), tries);
                }
                warn(name);
            }
        }
    }

    /**
     * Looks for such a class at the end of the text, to whose name the text before it may be joined. Returns how many
     * of the tries that has taken.
     */
    private int refuseTypeAtEnd(String whole, int tries) {
        if (whole.startsWith("[")) {
            throw refusal("primitive array");
        }
        String text = whole.substring(Math.max(0, whole.length() - LONGEST_TYPE));
        if (harmless.contains(text)) {
            return 0;
        }
        boolean isArray = text.endsWith(";");
        int starts = Math.min(text.length(), tries);
        for (int start = 0; start < starts; start++) {
            String type = text.substring(start, text.length() - (isArray ? 1 : 0));
            if (CLASS_NAME.matcher(type).matches()
                    && load(type)
                            .filter(found -> isArray || hashesIdentity(found))
                            .isPresent()) {
                throw refusal(isArray ? type + "[]" : type);
            }
        }
        if (starts == text.length() && harmless.size() < MOST_REMEMBERED) {
            harmless.add(text);
        }
        return starts;
    }

    private static IllegalArgumentException refusal(String type) {
        return new IllegalArgumentException("a " + type + " cannot name a lock or key, because it has no text of"
                + " its own: use its id, or give it a toString()");
    }

    /** The name comes from a message, so this initializes no class, and lets no loader remember a name without one. */
    private static Optional<Class<?>> load(String type) {
        ClassLoader[] loaders = {Thread.currentThread().getContextClassLoader(), DefaultTextCheck.class.getClassLoader()
        };
        for (ClassLoader loader : loaders) {
            try {
                if (loader != null && loader.getResource(type.replace('.', '/') + ".class") != null) {
                    return Optional.of(Class.forName(type, false, loader));
                }
            } catch (ClassNotFoundException | LinkageError noSuchClass) {
                LOG.debug("The class {} could not be loaded", type, noSuchClass);
            }
        }
        return Optional.empty();
    }

    private static boolean hashesIdentity(Class<?> type) {
        try {
            return type.getMethod("hashCode").getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException | LinkageError noClassOfObjects) {
            return false;
        }
    }

    /** Only warns, for a caller that cannot fail. */
    public void warn(String name) {
        if (name.indexOf('@') < 0 || hasWarned.get() || HASHED.stream().anyMatch(name::contains)) {
            return;
        }
        Matcher found = DEFAULT_TEXT.matcher(name);
        if (found.find() && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The name of a lock or key contains '{}', which looks like the result of Object.toString(). Such a name"
                            + " excludes nobody, unless the class has a hashCode() that is the same in every JVM: build it from the object's id",
                    found.group());
        }
    }
}
