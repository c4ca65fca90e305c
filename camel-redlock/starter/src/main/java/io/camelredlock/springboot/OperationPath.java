// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Checks the endpoint's operation against the path of the request. Spring Boot lets a field or query replace a selector of the
 * same name, while rules of access see only the path. Only Spring MVC shows the path to an endpoint.
 */
final class OperationPath {

    private static final Logger LOG = LoggerFactory.getLogger(OperationPath.class);

    // These are text, because the application may lack Spring MVC.
    private static final String DISPATCHER = "org.springframework.web.servlet.DispatcherServlet";
    private static final String VARIABLES = "org.springframework.web.servlet.HandlerMapping.uriTemplateVariables";

    private OperationPath() {}

    /** True also if Spring MVC serves the request but shows no path, so that a change of Spring opens no hole. */
    static boolean differsFrom(String operation) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request == null) {
            return false;
        }
        return request.getAttribute(VARIABLES, RequestAttributes.SCOPE_REQUEST) instanceof Map<?, ?> path
                ? !operation.equals(path.get("operation"))
                : request.getAttribute(DISPATCHER + ".CONTEXT", RequestAttributes.SCOPE_REQUEST) != null;
    }

    /** Spring Boot serves its endpoints through Spring MVC whenever it has a dispatcher, also beside Jersey. */
    static void warnIfUnchecked(ApplicationContext spring) {
        ClassLoader loader = spring.getClassLoader();
        if (!ClassUtils.isPresent(DISPATCHER, loader)
                || spring.getBeanNamesForType(ClassUtils.resolveClassName(DISPATCHER, loader), true, false).length
                        == 0) {
            LOG.warn(
                    "The actuator endpoint redlock allows actions. Without Spring MVC it cannot check their paths, so whoever"
                            + " may post to one path can take every action. Protect the whole endpoint with one rule.");
        }
    }
}
