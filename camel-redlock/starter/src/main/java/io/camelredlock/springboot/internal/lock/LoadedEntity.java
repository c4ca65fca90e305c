// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

/** An entity of Hibernate as it was when we looked. This type names no class of Hibernate, which may be absent. */
interface LoadedEntity {

    String name();

    /** Identifies this load of the entity. It stays the same object until the application loads the entity anew. */
    Object load();

    /** Returns whether the application has changed a column since we looked, without refreshing the entity first. */
    boolean hasChangedColumn();

    /** Returns the same for the size of a collection that was loaded when we looked. */
    boolean hasChangedCollection();
}
