// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.camel.RouteNamespaces;
import io.camelredlock.component.internal.outage.SwallowingHandlers.Catcher;
import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.OutlineStep;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import io.camelredlock.component.internal.outline.StepSearch;
import io.camelredlock.component.internal.outline.StepUris;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds an error handler that would lose a good file, in a job or a clustered route that fetches the file in a
 * pollEnrich or poll step. If the lease or the leadership ends and the handler takes that failure, Camel deletes or
 * moves the file without its work.
 */
final class PolledFileHandlers {

    private static final Pattern CONSUMED = Pattern.compile("(?i)(file|ftps?|sftp|smb):(?!.*[?&]noop=true).*");
    private static final StepSearch POLLS = StepSearch.of(OutlineStep::isAwaited, PolledFileHandlers::consumesFile);
    private static final SwallowingHandlers OF_STOP =
            new SwallowingHandlers(RejectedExecutionException.class, any -> true);

    private PolledFileHandlers() {}

    static List<Risk> of(RouteOutline outline) {
        OutlineStep root = outline.root();
        boolean isClustered = RouteNamespaces.stopsWithLeadership(outline.route());
        boolean isJob = StepSearch.TICKS.findsFrom(root);
        if (!(isClustered || isJob) || !POLLS.findsFrom(root)) {
            return List.of();
        }
        List<OutlineStep> steps = root.reach(OutlineStep::isAwaited);
        Set<OutlineStep> withFile = Stream.concat(
                        steps.stream().filter(POLLS::findsFrom), steps.stream().dropWhile(step -> !consumesFile(step)))
                .collect(Collectors.toSet());
        Predicate<OutlineStep> leased = isJob ? any -> true : outline.reachesLease();
        Stream<Risk> ofStop =
                OF_STOP.withMarks(root, owner -> isClustered && getsRejection(owner, root, withFile)).stream()
                        .map(found -> riskOf(found, ""));
        Stream<Risk> ofLease =
                RouteOutageRisks.OF_LEASE
                        .withMarks(root, owner -> withFile.contains(owner) && leased.test(owner))
                        .stream()
                        .filter(found -> !found.isMeant())
                        .map(found -> riskOf(
                                found,
                                ". A third fix keeps the handler. "
                                        + found.kind().cureFor(found.owner())));
        return Stream.concat(ofStop, ofLease).limit(1).toList();
    }

    private static boolean consumesFile(OutlineStep step) {
        return CONSUMED.matcher(StepUris.polledBy(step)).matches();
    }

    /**
     * Whether the handlers of the owner, a route or a doTry, get the rejection with which stopped steps fail an
     * exchange that has the file. Camel stops only the clustered route, not those that it calls. That route's handlers
     * get the rejection only from a part, and a doCatch can hide it only outside a part.
     */
    private static boolean getsRejection(OutlineStep owner, OutlineStep root, Set<OutlineStep> withFile) {
        Predicate<OutlineStep> hasParts = step -> step.is("split", "multicast");
        return owner.equals(root)
                ? root.nested().filter(withFile::contains).anyMatch(hasParts)
                : withFile.contains(owner)
                        && root.reach(step -> step.equals(root) || !(step.is("route") || hasParts.test(step)))
                                .contains(owner);
    }

    private static Risk riskOf(Catcher found, String furtherCure) {
        return new Risk(
                FindingId.POLL_HANDLER_TAKES_FILE,
                "fetches a file in a pollEnrich or poll step. If its lease or leadership ends, "
                        + found.kind().describe(found.owner(), found.type())
                        + ", so a good file is deleted or moved without its work",
                "Begin the route with that folder behind master:, or let the handler take only the exceptions of bad input"
                        + furtherCure);
    }
}
