// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import io.camelredlock.core.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The URLs that people paste into {@code nodes}. Every part of a password in a refused URL contains "sesame". */
final class NodeUrlsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            redis://:pw@host:6380/2                      | host:6380          | ``    | pw         | 2
            redis://app:pw@Host                          | host:6379          | app   | pw         | 0
            REDISS://App:PW@host:1/                      | rediss://host:1    | App   | PW         | 0
            valkey://default:pw@my_host:1/0              | my_host:1          | ``    | pw         | 0
            valkeys://:pw@host:1/12/                     | rediss://host:1    | ``    | pw         | 12
            redis://pw@host:1                            | host:1             | ``    | pw         | 0
            redis://default@host:1                       | host:1             | ``    | ``         | 0
            redis://default:@host:1                      | host:1             | ``    | ``         | 0
            redis://:@host:1                             | host:1             | ``    | ``         | 0
            redis://@host:1                              | host:1             | ``    | ``         | 0
            redis://a%40b:p%40%2C%3a%2F%25%C3%A4@host:1  | host:1             | a@b   | p@,:/%ä    | 0
            redis://:a+b/c==@host:1                      | host:1             | ``    | a+b/c==    | 0
            redis://app:p@s,w:r#d?@host:1/3              | host:1             | app   | p@s,w:r#d? | 3
            redis://:100%sure%20@host:1                  | host:1             | ``    | 100%sure%20| 0
            redis://:a%ffb@host:1                        | host:1             | ``    | a%ffb      | 0
            redis://:pw@[::1]:1/2                        | [::1]:1            | ``    | pw         | 2
            redis://[2001:DB8::7]/2                      | [2001:db8::7]:6379 | ``    | ``         | 2
            redis://host:1?db=4                          | host:1             | ``    | ``         | 4
            redis://host:1/4?database=4                  | host:1             | ``    | ``         | 4
            \u00a0redis://host:1/2\u00a0                 | host:1             | ``    | ``         | 2
            redis://host:1/?                             | host:1             | ``    | ``         | 0
            ` "redis://:p'w@host:1/2" `                  | host:1             | ``    | p'w        | 2
            'a:1', "b:1"                                 | a:1 b:1            | ``    | ``         | 0
            redis://:p,w@a:1/2, 'valkey://:p,w@b:1/2',   | a:1 b:1            | ``    | p,w        | 2
            a:1,redis://:pw@b:1/2,c:1                    | a:1 b:1 c:1        | ``    | pw         | 2
            redis-sentinel://app:pw@a,b:1/2#team/1       | redis-sentinel://a:26379,b:1#team/1 | app | pw | 2
            valkey+sentinel://:pw@a:1?sentinelMasterId=m&db=2 | redis-sentinel://a:1#m | `` | pw       | 2
            valkeys-cluster://:pw@a:1,b:1                | rediss-cluster://a:1,b:1 | `` | pw       | 0
            """)
    void readsUrlsWholeOrSplitAtCommas(String typed, String nodes, String user, String password, int database) {
        JedisOptions expected = JedisOptions.builder()
                .nodes(nodes.split(" ", -1))
                .username(user)
                .password(password)
                .database(database)
                .build();

        assertThat(nodes(typed).build()).isEqualTo(expected);
        assertThat(JedisOptions.builder().nodes(typed.split(",", -1)).build()).isEqualTo(expected);
        assertThat(expected.nodes()).containsExactly(nodes.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis://:sesame1@a,redis://:sesame2@b         | differ in username or password
            redis://me:sesame@a,redis://you:sesame@b      | differ in username or password
            redis://:sesame@a,redis://b                   | differ in username or password
            redis://:sesame@a/1,redis://:sesame@b         | differ in their database
            redis://:sesame@a/1?db=2                      | databases [1, 2]
            redis-cluster://:sesame@a/1                   | database 1 does not exist
            redis://me:@a                                 | without password
            redis://:sesame@a?ssl=true                    | parameter 'ssl'
            redis://a?password=sesame                     | password as a parameter
            redis://a:1?password=sesame@sesame            | cannot be told from the address
            redis://a:1,me:sesame@b:1                     | cannot be told from the address
            redis://:sesame@a:1,:sesame@b:1               | cannot be told from the address
            redis-sentinel://sesame@a,sesame@b#m          | cannot be told from the address
            me:sesame@a:1                                 | outside a Redis URL
            http://me:sesame@a:1                          | outside a Redis URL
            redis-cli -u redis://me:sesame@a:1            | outside a Redis URL
            a:6380,password=sesame,ssl=True               | outside a Redis URL
            redis-cli -h a -a sesame                      | must be host:port
            redis://me:sesame                             | must be host:port
            redis://:sesame,sesame                        | must be host:port
            redis://me:sesame#sesame                      | remove a comment
            redis://me:x?sesame=sesame                    | a parameter
            redis://:sesame@                              | must be host:port
            redis://:sesame@a:99999                       | 1 to 65535
            redis://:sesame@a/cache                       | only the number of a database
            redis://:sesame@a,redis://:sesame@A:6379      | a:6379 twice
            = redis://:sesame@a                           | no-break space
            redis://a:1;redis://b:1                       | separate them by commas
            redis://a:1 redis://b:1                       | separate them by commas
            redis://:sesame@a:1; redis://b:1              | separate them by commas
            redis://a:1/0;redis://:sesame@b:1/0           | separate them by commas
            a:1;b:1                                       | separate them by commas
            a:1;redis://:sesame@b:1                       | separate them by commas
            ${REDIS_URL}                                  | {{env:REDIS_URL}}
            """)
    void refusesWithoutRepeatingThePassword(String typed, String rule) {
        assertRefused(nodes(typed), rule);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis://:sesame@a:1;redis://:sesame@b:1 | b:1                         | 1
            redis://:sesame@a:1 redis://:sesame@b:1 | b:1                         | 1
            redis-sentinel://a;b#m                  | redis-sentinel://a;b:26379#m | 1
            redis://:open;sesame@a:1                | a:1                         | 0
            redis://:s@m;sesame@a:1, redis://:s@m;sesame@b:1 | a:1,b:1            | 0
            redis-sentinel://a:1#m;n                | redis-sentinel://a:1#m;n    | 0
            """)
    void warnsOfAWrongSeparatorThatPassesForAPasswordOrHost(String typed, String nodes, int warnings) {
        try (CapturedLog log = new CapturedLog()) {
            assertThat(String.join(",", nodes(typed).build().nodes())).isEqualTo(nodes);

            assertThat(log.lines())
                    .noneMatch(line -> line.contains("sesame"))
                    .filteredOn(line -> line.contains("separate them by commas"))
                    .hasSize(warnings);
        }
    }

    @Test
    void refusesAContradictingOptionByName() {
        assertRefused(nodes("redis://:sesame1@a").password("sesame2"), "differs from the option password");
        assertRefused(nodes("redis://me:sesame@a").username("you"), "differs from the option username");
        assertRefused(nodes("redis://default:sesame@a").username("you"), "differs from the option username");
        assertRefused(nodes("redis://a/2").database(3), "database 2, but the option database is 3");
        assertRefused(nodes("redis://a/0").database(3), "database 0, but the option database is 3");
        assertRefused(nodes("redis://:sesame@a").credentialsProvider(() -> null), "credentialsProvider");
        assertRefused(nodes("redis://:sesame1@a").previousNodes("redis://:sesame2@b"), "nodes and previousNodes");
        assertRefused(nodes("redis://a/2").previousNodes("b:1"), "differ in their database");
    }

    @Test
    void takesFromTheOptionsWhatTheUrlLacks() {
        JedisOptions expected =
                nodes("a:1").username("app").password("pw").database(2).build();

        assertThat(nodes("redis://app@a:1").password("pw").database(2).build()).isEqualTo(expected);
        assertThat(nodes("redis://app:@a:1/2").password("pw").build()).isEqualTo(expected);
        assertThat(nodes("redis://:pw@a:1/2").username("app").database(2).build())
                .isEqualTo(expected);
        assertThat(nodes("redis://pw@a:1/2").username("app").password("pw").build())
                .isEqualTo(expected);
        assertThat(nodes("redis-sentinel://a/0#m").database(2).build().database())
                .isEqualTo(2);
    }

    @Test
    void hasTheClusterIdOfTheBareAddress() {
        assertThat(nodes("valkeys://app:pw@host:6379/2").build().clusterId())
                .isEqualTo(nodes("host:6379").build().clusterId());
    }

    @Test
    void showsNothingThatPrecedesTheAt() {
        assertThat(nodes("redis://sesame1@a").password("sesame2").build().toString())
                .contains("a:6379")
                .doesNotContain("sesame");
    }

    @ParameterizedTest
    @CsvSource({"a:1/2, true", "http://a:1, false", "a:port, false", "a:, false", "redis://a/x, false", "a, false"})
    void mentionsTheDatabaseOptionOnlyForADatabase(String typed, boolean isMentioned) {
        String message = catchIllegalArgumentException(nodes(typed)::build).getMessage();

        assertThat(String.valueOf(message).contains("a database is an option of its own"))
                .isEqualTo(isMentioned);
    }

    private static JedisOptionsBuilder nodes(String typed) {
        return JedisOptions.builder().nodes(typed);
    }

    private static void assertRefused(JedisOptionsBuilder options, String rule) {
        assertThat(catchIllegalArgumentException(options::build))
                .hasMessageContaining(rule)
                .hasMessageNotContaining("sesame")
                .hasNoCause();
    }
}
