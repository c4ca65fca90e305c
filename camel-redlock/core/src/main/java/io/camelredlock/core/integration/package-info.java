// SPDX-License-Identifier: Apache-2.0
/**
 * The types in which the engine, the Camel component and the starter talk about leases: the locks of a thread, a watch
 * that leaves a doubt alone, and the records of reports. It uses nothing of the engine. <strong>This package is no
 * API</strong>, and any release may change it.
 */
@NullMarked
package io.camelredlock.core.integration;

import org.jspecify.annotations.NullMarked;
