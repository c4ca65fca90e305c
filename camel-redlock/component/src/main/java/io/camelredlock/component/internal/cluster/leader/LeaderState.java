// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

/**
 * The state of a namespace as a listener sees it. {@link ViewListeners} compares it with the one that it last
 * delivered, to tell whether the listener needs a call. The leader is empty if unknown; the token is 0 unless this
 * member leads.
 */
public record LeaderState(boolean leads, String leader, long fencingToken) {}
