// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.admin.findings.FindingCase;
import io.camelredlock.component.admin.findings.FindingCases;
import io.camelredlock.component.fixture.DeadNodes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.apache.camel.CamelContext;
import org.apache.camel.component.mybatis.MyBatisComponent;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Runs those of the {@link FindingCases} whose components only this module has. No route starts, and only S3 needs its
 * server.
 */
@Tag("slow")
@Tag("scenario")
final class FurtherFindingCasesIT {

    @Test
    void eachCureEndsItsFinding(@TempDir Path folder) throws IOException {
        try (S3Server server = new S3Server(folder);
                S3Client client = server.newClient()) {
            server.create("cases");

            assertThat(FindingCases.all())
                    .filteredOn(FindingCase::needsFurtherComponent)
                    .isNotEmpty()
                    .allSatisfy(each -> each.assertThatTheCureEndsIt(folder, camel -> equip(camel, client)));
        }
    }

    private static void equip(CamelContext camel, S3Client client) {
        MyBatisComponent myBatis = new MyBatisComponent();
        myBatis.setSqlSessionFactory(new SqlSessionFactoryBuilder().build(new Configuration()));
        camel.addComponent("mybatis", myBatis);
        camel.getRegistry().bind("s3", client);
        camel.getRegistry().bind("inProgress", new MemoryIdempotentRepository());
        camel.getRegistry().bind("requeue", BrokerCuresIT.requeue());
        camel.getRegistry().bind("rabbit", new CachingConnectionFactory(URI.create("amqp://" + DeadNodes.dead(2))));
        camel.getPropertiesComponent()
                .addInitialProperty(
                        "bus",
                        "Endpoint=sb://" + DeadNodes.dead(2)
                                + ";SharedAccessKeyName=test;SharedAccessKey=test;UseDevelopmentEmulator=true");
    }
}
