// HikariCP with MariaDB Connector/J. See README.md.

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

public final class Hikari {
  private static final HikariDataSource[] POOLS = {new HikariDataSource(), new HikariDataSource()};

  public static void main(String[] addresses) throws Exception {
    for (int proxy = 0; proxy < 2; proxy++) {
      POOLS[proxy].setJdbcUrl("jdbc:mariadb://" + addresses[proxy] + "/pool");
      POOLS[proxy].setUsername("pooled");
    }
    for (int thread = 0; thread < 6; thread++) {
      int proxy = thread % 2;
      new Thread(() -> {
        while (true) {
          request(proxy);
          LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(400_000_000L));
        }
      }).start();
    }
    System.in.readAllBytes();
    System.exit(0);
  }

  private static void request(int proxy) {
    long began = System.nanoTime();
    int row = 1 + ThreadLocalRandom.current().nextInt(10);
    String step = "borrow";
    String member = "";
    int error = 0;
    try {
      String id;
      try (Connection connection = POOLS[proxy].getConnection()) {
        step = "first";
        connection.setAutoCommit(false);
        member = value(connection, "SELECT @@wsrep_node_name FROM accounts WHERE id = " + row + " FOR UPDATE");
        step = "later";
        id = value(connection, "INSERT INTO orders (account) VALUES (" + row + ") RETURNING id");
        value(connection, "UPDATE accounts SET orders = orders + 1 WHERE id = " + row);
        step = "commit";
        connection.commit();
        step = "release";
      }
      step = "read";
      try (Connection connection = POOLS[1 - proxy].getConnection()) {
        step = value(connection, "SELECT id FROM orders WHERE id = " + id) == null ? "stale" : "done";
      }
    } catch (SQLException failure) {
      error = failure.getErrorCode();
      System.err.println(failure.getMessage());
    }
    System.out.println("{\"at\":" + System.currentTimeMillis() / 1e3 + ",\"seconds\":" + (System.nanoTime() - began) / 1e9
        + ",\"proxy\":" + proxy + ",\"member\":\"" + member + "\",\"step\":\"" + step + "\",\"error\":" + error + "}");
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
      return result != null && result.next() ? result.getString(1) : null;
    }
  }
}
