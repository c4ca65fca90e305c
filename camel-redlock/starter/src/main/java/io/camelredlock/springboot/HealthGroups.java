// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.AdditionalHealthEndpointPath;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.core.env.Environment;

/**
 * Moves {@link RedlockReadinessIndicator} from {@code /actuator/health} to the readiness probe, if that is on. Spring
 * Boot has no properties for the former, and declaring the latter by properties would change its other members and its
 * status codes. A group whose members the application declares stays as it is.
 */
final class HealthGroups implements HealthEndpointGroups, AdditionalPathsMapper {

    private static final String INDICATOR = "redlockReadiness";
    private static final String READINESS = "readiness";

    private final HealthEndpointGroups groups;
    private final boolean isReadinessDeclared;

    /** Spring Boot recognizes the primary group by identity. It lists the groups only in the health of that one. */
    private final HealthEndpointGroup primary;

    HealthGroups(HealthEndpointGroups groups, Environment environment) {
        this.groups = groups;
        isReadinessDeclared = isDeclared(environment, "include") || isDeclared(environment, "exclude");
        primary = new WithMembers(
                groups::getPrimary,
                name -> !name.equals(INDICATOR) && groups.getPrimary().isMember(name));
    }

    private static boolean isDeclared(Environment environment, String list) {
        return !Binder.get(environment)
                .bind("management.endpoint.health.group.readiness." + list, Bindable.setOf(String.class))
                .orElseGet(Set::of)
                .isEmpty();
    }

    @Override
    public HealthEndpointGroup getPrimary() {
        return primary;
    }

    @Override
    public Set<String> getNames() {
        return groups.getNames();
    }

    /** In the readiness probe, our indicator belongs where {@code readinessState} does. */
    @Override
    public @Nullable HealthEndpointGroup get(String name) {
        HealthEndpointGroup group = groups.get(name);
        if (group == null || !name.equals(READINESS) || isReadinessDeclared) {
            return group;
        }
        return new WithMembers(
                () -> group, member -> group.isMember(member.equals(INDICATOR) ? "readinessState" : member));
    }

    /** Spring Security finds paths such as {@code /readyz} here. */
    @Override
    public @Nullable List<String> getAdditionalPaths(EndpointId endpoint, WebServerNamespace namespace) {
        return groups instanceof AdditionalPathsMapper paths ? paths.getAdditionalPaths(endpoint, namespace) : null;
    }

    /** A group with other members. */
    private record WithMembers(Supplier<HealthEndpointGroup> group, Predicate<String> members)
            implements HealthEndpointGroup {

        @Override
        public boolean isMember(String name) {
            return members.test(name);
        }

        @Override
        public boolean showComponents(SecurityContext caller) {
            return group.get().showComponents(caller);
        }

        @Override
        public boolean showDetails(SecurityContext caller) {
            return group.get().showDetails(caller);
        }

        @Override
        public StatusAggregator getStatusAggregator() {
            return group.get().getStatusAggregator();
        }

        @Override
        public HttpCodeStatusMapper getHttpCodeStatusMapper() {
            return group.get().getHttpCodeStatusMapper();
        }

        @Override
        public @Nullable AdditionalHealthEndpointPath getAdditionalPath() {
            return group.get().getAdditionalPath();
        }
    }
}
