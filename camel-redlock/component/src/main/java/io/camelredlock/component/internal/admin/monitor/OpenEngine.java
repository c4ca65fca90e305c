// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.internal.support.engine.CamelEngine;

/** An engine that {@code EngineMonitor} has opened, with its meters and the watch that decides its health. */
record OpenEngine(CamelEngine engine, Meters meters, QuorumWatch quorum, String label) {}
