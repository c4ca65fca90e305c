// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.sources.ServerProcess.HOST;

import io.camelredlock.benchmarks.routes.Postgres;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.Registry;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.retry.ImmediateRequeueMessageRecoverer;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/**
 * The beans with which an application without Spring Boot reads a source, such as a data source.
 * They need only the server's port, so any JVM can make them.
 */
final class Clients {

    private Clients() {}

    /** Binds the beans for this component, and returns what closes them. */
    static AutoCloseable addTo(CamelContext member, String scheme) {
        Registry beans = member.getRegistry();
        int port = Integer.parseInt(member.resolvePropertyPlaceholders("{{port:0}}"));
        return switch (scheme) {
            case "sql" -> {
                beans.bind("dataSource", database(port));
                yield () -> {};
            }
            case "jpa" -> bind(beans, "entities", hibernate(port));
            case "jms" -> bind(beans, "connections", JmsSource.newConnections(port));
            case "spring-rabbitmq" -> {
                var requeue = RetryInterceptorBuilder.stateless()
                        .recoverer(new ImmediateRequeueMessageRecoverer())
                        .build();
                beans.bind("requeue", requeue);
                yield bind(beans, "connections", new CachingConnectionFactory(HOST, port))::destroy;
            }
            case "aws2-s3" -> bind(beans, "s3", S3Server.newClient(port));
            default -> () -> {};
        };
    }

    private static DataSource database(int port) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(Postgres.url(port));
        return database;
    }

    private static EntityManagerFactory hibernate(int port) {
        var entities = new LocalContainerEntityManagerFactoryBean();
        entities.setDataSource(database(port));
        entities.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        entities.setEntityManagerFactoryInterface(EntityManagerFactory.class);
        entities.setManagedTypes(PersistenceManagedTypes.of(Purchase.class.getName()));
        // Hibernate would load all modules of Jackson, and that of the Kafka broker is too old.
        entities.setJpaPropertyMap(Map.of("hibernate.type.json_format_mapper", "jaxb"));
        entities.afterPropertiesSet();
        return entities.getObject();
    }

    private static <T> T bind(Registry beans, String name, T bean) {
        beans.bind(name, bean);
        return bean;
    }
}
