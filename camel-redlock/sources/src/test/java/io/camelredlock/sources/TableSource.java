// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.benchmarks.routes.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The table "orders" of a PostgreSQL, which ends with this JVM. */
final class TableSource implements RestartableSource {

    private final PGSimpleDataSource database = new PGSimpleDataSource();
    private final Path folder;
    private final Postgres server;
    private Connection connection;

    TableSource(Path folder, String... settings) throws IOException, SQLException {
        this.folder = folder;
        server = Postgres.startServer(settings)
                .orElseThrow(() -> new IOException("PostgreSQL is not installed. '.ci/run sources' installs it."));
        database.setUrl(url());
        connection = database.getConnection();
        execute("create table orders (id int primary key, done boolean default false)");
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of(
                "host", Postgres.HOST,
                "port", Integer.toString(server.port()),
                "user", database.getUser(),
                "password", "unchecked",
                "database", database.getDatabaseName(),
                "entity", Purchase.class.getName(),
                "folder", folder.toString());
    }

    @Override
    public void send(int item) throws SQLException {
        execute("insert into orders values (" + item + ")");
    }

    @Override
    public void stop() throws IOException, SQLException {
        connection.close();
        server.stop();
    }

    @Override
    public void startAgain() throws IOException, SQLException {
        server.listen();
        connection = database.getConnection();
    }

    String url() {
        return Postgres.url(server.port());
    }

    List<Integer> items() {
        return new JdbcTemplate(database).queryForList("select id from orders", Integer.class);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
