// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.recipes.Permits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.Answers;

/** An application's test of a bean that creates its {@link Permits} from a mock of the engine. */
@Tag("thorough")
final class MockedPermitsTest {

    @ParameterizedTest
    @CsvSource({"RETURNS_DEFAULTS, true", "RETURNS_DEFAULTS, false", "RETURNS_DEEP_STUBS, true"})
    void theCallerGetsWhatTheMockAnswers(Answers answers, boolean isFree) throws InterruptedException {
        Optional<Lease> permit = isFree ? Optional.of(mock(Lease.class)) : Optional.empty();
        Redlock engine = mock(Redlock.class, answers);
        when(engine.acquireAsync(any(), any())).thenReturn(CompletableFuture.completedFuture(permit));
        LeaseRequest request = new LeaseRequest(
                List.of(Resource.lock("export")),
                Duration.ofSeconds(10),
                Duration.ZERO,
                0,
                false,
                LeaseRequest.FOREVER);

        assertThat(new Permits(engine, 2).acquire(request)).isEqualTo(permit);
    }
}
