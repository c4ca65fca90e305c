// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import org.glassfish.jersey.server.ResourceConfig;

/** An application's own resources on Jersey, at the paths of two operations of the endpoint. */
final class OwnResources extends ResourceConfig {

    static final String ROOT = "/manage/cluster/locks";

    OwnResources() {
        super(Locks.class, Pause.class);
    }

    @Path(ROOT + "/locks")
    public static final class Locks {

        @GET
        @Produces("application/json")
        public String list() {
            return "[\"own lock\"]";
        }
    }

    @Path(ROOT + "/pause")
    public static final class Pause {

        @POST
        public String pause() {
            return "own pause";
        }
    }
}
