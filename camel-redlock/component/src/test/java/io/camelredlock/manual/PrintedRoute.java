// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.component.master.MasterComponent;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;

/** A block of the manual that has routes, which a test can load as the page prints them. */
record PrintedRoute(ManualPage page, Snippet snippet) {

    private static final Pattern ROUTE = Pattern.compile("(?m)^ *(from\\(|(- )?from:|<from )");
    private static final Pattern CONFIGURE =
            Pattern.compile("(?ms)^( *)public void configure\\(\\)[^\\n]*\\n(.*?)^\\1}");
    private static final Pattern IMPORT =
            Pattern.compile("import (java|org\\.apache\\.camel|io\\.camelredlock\\.(core|component)(?=\\.[A-Z])).*");

    static final List<PrintedRoute> ALL = ManualPage.all()
            .flatMap(page -> page.snippets()
                    .filter(snippet -> ROUTE.matcher(snippet.code()).find())
                    .map(snippet -> new PrintedRoute(page, snippet)))
            .toList();

    /** Compiles all blocks in Java, and returns the loader of their classes. */
    static URLClassLoader compileInto(Path folder) throws IOException {
        assertThat(ALL).hasSizeGreaterThan(40);
        return compileInto(folder, ALL);
    }

    static URLClassLoader compileInto(Path folder, List<PrintedRoute> samples) throws IOException {
        Map<String, String> sources = new HashMap<>();
        samples.stream()
                .filter(PrintedRoute::isJava)
                .forEach(sample -> sources.put(sample.className(), sample.asClass()));
        return Javac.compile(folder, sources);
    }

    /** Returns the only block of the page that has the text. It may be a handler without a route. */
    static PrintedRoute of(String path, String text) {
        ManualPage page = ManualPage.of(path);
        List<Snippet> found =
                page.snippets().filter(block -> block.code().contains(text)).toList();
        assertThat(found).as("blocks of %s with %s", page, text).hasSize(1);
        return new PrintedRoute(page, found.get(0));
    }

    /** The guide on switching has the former cluster service beside ours. */
    static FileLockClusterService addOldService(CamelContext camel, Path locks) {
        FileLockClusterService old = new FileLockClusterService();
        old.setCamelContext(camel);
        old.setRoot(locks.toString());
        MasterComponent master = new MasterComponent();
        master.setService(old);
        camel.addComponent("old-master", master);
        return old;
    }

    void addTo(CamelContext camel, ClassLoader compiled) throws Exception {
        if (isJava()) {
            camel.addRoutes(builder(compiled));
        } else {
            PluginHelper.getRoutesLoader(camel)
                    .loadRoutes(ResourceHelper.fromString("sample." + snippet.language(), snippet.code()));
        }
    }

    RouteBuilder builder(ClassLoader compiled) throws ReflectiveOperationException {
        return compiled.loadClass(className())
                .asSubclass(RouteBuilder.class)
                .getConstructor()
                .newInstance();
    }

    private boolean isJava() {
        return snippet.language().equals("java");
    }

    private String className() {
        return "Sample" + Integer.toHexString(hashCode());
    }

    /** Puts the statements into a class that has the variables which the pages leave to the reader. */
    private String asClass() {
        boolean isBeginning = !snippet.code().strip().matches("(?s).*[;}]");
        Matcher whole = CONFIGURE.matcher(isBeginning ? String.join("\n", snippet.source()) : snippet.code());
        return """
                %s
                public class %s extends org.apache.camel.builder.RouteBuilder {
                    org.apache.camel.Processor work = exchange -> {};
                    public void configure() throws Exception {
                        var oldService = getContext().hasComponent("old-master")
                                instanceof org.apache.camel.component.master.MasterComponent old ? old.getService() : null;
                        %s
                    }
                }
                """.formatted(
                snippet.source().stream().filter(IMPORT.asMatchPredicate()).collect(Collectors.joining("\n")),
                className(),
                whole.find() ? whole.group(2) : snippet.code());
    }

    @Override
    public String toString() {
        return page + ", " + snippet.comment();
    }
}
