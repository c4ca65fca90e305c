// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.model.ForwardingNode;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeLists;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fail-over check shows a node's warning. A node that wraps ours may give it only at the end of its remark. */
final class FailoverWarningTest {

    private record WarningNode(Node link, String remark, String failoverWarning) implements ForwardingNode {

        @Override
        public Optional<Answer> submit(Call call) {
            return link.submit(call);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "it evicts keys, the proxy is slow, the proxy is slow",
        "it evicts keys; if its name moves it is lost, '', if its name moves it is lost",
        "it evicts keys, '',"
    })
    void onlyTheWarningIsShown(String remark, String warning, String shown) {
        ModelCluster cluster = new ModelCluster(1);
        Node node = new WarningNode(cluster.member("a").links().get(0), remark, warning);
        NodeTrust trust = new NodeTrust(NodeLists.of(List.of(node)), RedlockOptions.defaults(), cluster.time());

        assertThat(trust.histories().warningAboutName(0)).isEqualTo(Optional.ofNullable(shown));
    }
}
