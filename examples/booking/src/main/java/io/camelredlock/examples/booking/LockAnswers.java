// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.booking;

import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.TakeoverPendingException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Tells a client that it may try again. In each of these cases nothing was booked. Without this class, the answer would
 * be 500.
 */
@RestControllerAdvice
class LockAnswers {

    @ExceptionHandler(LockTakenException.class)
    ProblemDetail taken() {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "Others are booking this concert. Try again.");
    }

    /** Redis is away, a takeover wait is due, the lock was lost before the commit, or this instance is stopping. */
    @ExceptionHandler(RedlockException.class)
    ResponseEntity<ProblemDetail> unavailable(RedlockException failure) {
        long seconds = failure instanceof TakeoverPendingException pending
                ? pending.remaining().toSeconds() + 1
                : 5;
        return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE)
                .header(HttpHeaders.RETRY_AFTER, Long.toString(seconds))
                .body(ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, "Bookings are paused."));
    }
}
