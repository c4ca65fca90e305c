// SPDX-License-Identifier: Apache-2.0
/**
 * An operator's actions on namespaces and jobs: on this member, and with {@code clusterActions} on all. Start at {@code
 * ClusterActions}.
 */
@NullMarked
package io.camelredlock.component.internal.cluster.operate;

import org.jspecify.annotations.NullMarked;
