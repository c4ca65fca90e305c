// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Reads what Spring Boot does not tell the endpoint about its request. Boot lets a field or query replace a selector of the same
 * name, while rules of access see only the path. Only Spring MVC shows that path.
 */
final class MvcRequest {

    private static final Logger LOG = LoggerFactory.getLogger(MvcRequest.class);

    // These are text, because the application may lack Spring MVC.
    private static final String DISPATCHER = "org.springframework.web.servlet.DispatcherServlet";
    private static final String VARIABLES = "org.springframework.web.servlet.HandlerMapping.uriTemplateVariables";

    private MvcRequest() {}

    /** True also if Spring MVC serves the request but shows no path, so that a change of Spring opens no hole. */
    static boolean contradictsPath(String operation) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request == null) {
            return false;
        }
        return request.getAttribute(VARIABLES, RequestAttributes.SCOPE_REQUEST) instanceof Map<?, ?> path
                ? !operation.equals(path.get("operation"))
                        || !query("operation").allMatch(operation::equals)
                : request.getAttribute(DISPATCHER + ".CONTEXT", RequestAttributes.SCOPE_REQUEST) != null;
    }

    /** Returns the values of a parameter in the query. Spring Boot 4.1 passes on none of them with a POST. */
    static Stream<String> query(String parameter) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        return request instanceof ServletRequestAttributes servlet
                ? Stream.ofNullable(servlet.getRequest().getParameterValues(parameter))
                        .flatMap(Stream::of)
                : Stream.empty();
    }

    /** Spring Boot serves its endpoints through Spring MVC whenever it has a dispatcher, also beside Jersey. */
    static void logIfUnchecked(ApplicationContext spring) {
        ClassLoader loader = spring.getClassLoader();
        if (!ClassUtils.isPresent(DISPATCHER, loader)
                || spring.getBeanNamesForType(ClassUtils.resolveClassName(DISPATCHER, loader), true, false).length
                        == 0) {
            // No warning, because the application may well have that rule.
            LOG.info(
                    "The actuator endpoint redlock allows actions. Without Spring MVC it cannot check their paths, so whoever"
                            + " may post to one path can take every action. Protect the whole endpoint with one rule.");
        }
    }
}
