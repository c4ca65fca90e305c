// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import java.io.File;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.Expression;
import org.apache.camel.component.file.FileComponent;
import org.apache.camel.component.file.FileEndpoint;

/**
 * Tells which entries of a folder Camel would list, for a <i>look ahead</i>: a scan that reads the marks of all its
 * files at once. It leaves the others out, because computing a key may read the file. A file that it leaves out by
 * mistake costs one round trip. The JVM loads this class only with camel-file.
 */
record FolderFilters(FileEndpoint endpoint) {

    /**
     * Matches an idempotentKey that uses only a file's attributes, such as its name or size. An expression shows its
     * source only in {@code toString}.
     */
    private static final Pattern KEY_OF_ATTRIBUTES =
            Pattern.compile("file:[\\w.]+|(?:[^$]*+\\$\\{(?:date:)?file:[^$}]*+})++[^$]*+");

    /**
     * Whether we may list the folder ourselves. Only Camel may ask the application's filters, which may have a state,
     * and only Camel knows the done files. With those, the key must read no content and call no code.
     */
    boolean allowLookAhead() {
        boolean onlyCamelKnows = endpoint.getFilter() != null
                || endpoint.getFilterFile() != null
                || endpoint.getFilterDirectory() != null
                || endpoint.getDoneFileName() != null;
        Expression key = endpoint.getIdempotentKey();
        return endpoint.getFileName() == null
                && (!onlyCamelKnows
                        || key == null
                        || KEY_OF_ATTRIBUTES.matcher(key.toString()).matches());
    }

    boolean acceptFile(File file, int depth) {
        String name = file.getName();
        return depth >= endpoint.getMinDepth()
                && (!name.startsWith(".") || endpoint.isIncludeHiddenFiles())
                && !name.endsWith(FileComponent.DEFAULT_LOCK_FILE_POSTFIX)
                && isIncluded(name)
                && !isExcluded(name)
                && matchesAnt(file, false);
    }

    boolean acceptDirectory(File directory) {
        return !directory.getName().startsWith(".") && matchesAnt(directory, true);
    }

    private boolean isIncluded(String name) {
        return (endpoint.getIncludePattern() == null
                        || endpoint.getIncludePattern().matcher(name).matches())
                && (endpoint.getIncludeExt() == null || hasExtension(name, endpoint.getIncludeExt()));
    }

    private boolean isExcluded(String name) {
        return (endpoint.getExcludePattern() != null
                        && endpoint.getExcludePattern().matcher(name).matches())
                || (endpoint.getExcludeExt() != null && hasExtension(name, endpoint.getExcludeExt()));
    }

    private static boolean hasExtension(String name, String extensions) {
        return Stream.of(extensions.toLowerCase(Locale.ROOT).split(","))
                .anyMatch(extension -> name.toLowerCase(Locale.ROOT).endsWith("." + extension));
    }

    private boolean matchesAnt(File entry, boolean isDirectory) {
        return endpoint.getAntFilter() == null
                || endpoint.getAntFilter()
                        .accept(
                                isDirectory,
                                new File(endpoint.getConfiguration().getDirectory())
                                        .toPath()
                                        .relativize(entry.toPath())
                                        .toString());
    }
}
