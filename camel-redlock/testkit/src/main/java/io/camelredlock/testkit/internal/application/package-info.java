/** The Redis of an application that sets {@code nodes=embedded}. */
@NullMarked
package io.camelredlock.testkit.internal.application;

import org.jspecify.annotations.NullMarked;
