// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of the meta hashes that concern claims (S-X). */
final class ModelClaims {

    private record Claim(String token, String member, long endMillis) {}

    private final Map<Resource, Claim> claims = new HashMap<>();
    private final Map<Resource, Long> successors = new HashMap<>();

    /** The token of the claim that an attempt with this token passes. */
    static String inheritedBy(String token) {
        return token.substring(0, Math.min(16, token.length())) + "!";
    }

    ModelClaims copy() {
        ModelClaims copy = new ModelClaims();
        copy.claims.putAll(claims);
        copy.successors.putAll(successors);
        return copy;
    }

    void write(Resource resource, String token, String member, long endMillis) {
        claims.put(resource, new Claim(token, member, endMillis));
    }

    /** The member of the claim, if that has this token. */
    Optional<String> member(Resource resource, String token) {
        return Optional.ofNullable(claims.get(resource))
                .filter(claim -> claim.token().equals(token))
                .map(Claim::member);
    }

    boolean exists(Resource resource) {
        return claims.containsKey(resource);
    }

    /** The refusal by the first claim that keeps this token out, or null. Deletes the claims that have run out. */
    @Nullable
    Answer against(String token, List<Resource> resources, long now, long longest) {
        for (Resource resource : resources) {
            Claim claim = claims.get(resource);
            if (claim == null) {
                continue;
            }
            if (claim.endMillis() <= now || claim.endMillis() - now > 2 * longest) {
                claims.remove(resource);
            } else if (!claim.token().equals(inheritedBy(token))) {
                return Answer.held(new Answer.Present(claim.member(), claim.endMillis() - now, ""))
                        .claimed();
            }
        }
        return null;
    }

    /** Deletes the claim if it has one of the tokens, and returns whether it did. */
    boolean release(Resource resource, List<Token> tokens) {
        Claim claim = claims.get(resource);
        return claim != null && tokens.contains(new Token(claim.token())) && claims.remove(resource, claim);
    }

    /** Ends the claims of all leases before this one. */
    void succeed(Resource resource, long fence) {
        successors.put(resource, fence);
    }

    boolean hasSuccessor(Resource resource, long fence) {
        return fence != 0 && successors.getOrDefault(resource, 0L) > fence;
    }

    /** Ends the claim for an operator. */
    void force(Resource resource, long counter) {
        if (claims.remove(resource) != null) {
            successors.put(resource, counter);
        }
    }

    void removeMeta(Resource resource) {
        claims.remove(resource);
        successors.remove(resource);
    }
}
