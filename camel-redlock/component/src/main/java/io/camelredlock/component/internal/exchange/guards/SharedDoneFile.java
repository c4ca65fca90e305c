// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.guards;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.Exchange;
import org.apache.camel.component.file.GenericFileEndpoint;
import org.apache.camel.component.file.GenericFileOperations;
import org.apache.camel.support.DefaultExchange;
import org.apache.camel.util.FileUtil;

/**
 * Keeps a done file that several files share for as long as one of them has been given back. Camel deletes it with a
 * sibling, and no poll would find that file again. If the sibling was first, this class writes an empty done file anew.
 * Thread-safe.
 *
 * @param origin the path at which the poll has found the file
 * @param givenBack has the paths of such files for each done file, in the whole context
 */
record SharedDoneFile(
        GenericFileEndpoint<?> folder,
        GenericFileOperations<?> operations,
        String origin,
        Map<String, Set<String>> givenBack) {

    static boolean isUsedBy(GenericFileEndpoint<?> folder) {
        return folder.getDoneFileName() != null
                && !folder.getDoneFileName().contains("{file:name}")
                && !folder.isNoop();
    }

    /** Call this once the file is back in its folder. */
    void keep() {
        givenBack.computeIfAbsent(key(), _ -> ConcurrentHashMap.newKeySet()).add(origin);
        restoreIfNeeded();
    }

    /** Runs Camel's deletion for a file that is finished, unless a sibling needs the done file. */
    void finish(Runnable deletion) {
        waiting().removeIf(origin::equals);
        if (!isNeeded()) {
            deletion.run();
            restoreIfNeeded(); // a sibling on another thread may have been given back meanwhile
        }
    }

    /** Asks the folder, because another member may have finished the file. */
    private boolean isNeeded() {
        Set<String> files = waiting();
        files.removeIf(file -> !operations.existsFile(file));
        return !files.isEmpty();
    }

    private void restoreIfNeeded() {
        if (isNeeded() && !operations.existsFile(path())) {
            Exchange empty = new DefaultExchange(folder.getCamelContext());
            empty.getMessage().setBody(new byte[0]);
            operations.storeFile(path(), empty, 0);
        }
    }

    private Set<String> waiting() {
        return givenBack.getOrDefault(key(), ConcurrentHashMap.newKeySet());
    }

    private String key() {
        return folder.getEndpointBaseUri() + " " + path();
    }

    private String path() {
        String stem = FileUtil.stripExt(FileUtil.stripPath(origin), true);
        String name =
                folder.getDoneFileName().replace("${file:name.noext}", stem).replace("$simple{file:name.noext}", stem);
        return origin.substring(0, origin.length() - FileUtil.stripPath(origin).length()) + name;
    }
}
