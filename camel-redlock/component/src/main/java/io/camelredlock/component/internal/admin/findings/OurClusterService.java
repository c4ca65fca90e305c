// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

/** The type by which the checks recognise the Redlock cluster service, which itself depends on this package. */
public interface OurClusterService {}
