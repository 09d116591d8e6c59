// The clients of bench/planned-work: threads that run transactions on shared rows until standard input ends.
//
//   Clients URL,... USER CLIENTS MAX_LIFETIME_SECONDS
//
// The clients of each URL share a HikariCP pool. With a lifetime of 0, they connect for each transaction instead.
// Nothing is retried. Each line of input ends a period; the answer is one line of JSON with that period's figures.

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

public final class Clients {
  private static final int MAX_THINK_MS = 400;
  private static final int SHARED_ROWS = 10;
  private static final long SLOW_COMMIT_NS = 500_000_000L;

  private static final class Period {
    long committed;
    long slowCommits;
    long longestCommitNs;
    long longestTransactionNs;
    final Map<String, Integer> failures = new TreeMap<>();
    // By "number of the URL, member", the time in milliseconds since 1970
    final Map<String, Long> firstCommits = new TreeMap<>();

    static String json(Map<String, ? extends Number> numbers) {
      return numbers.entrySet().stream().map(one -> "\"" + one.getKey() + "\":" + one.getValue())
          .collect(Collectors.joining(",", "{", "}"));
    }

    String json() {
      return "{\"committed\":" + committed + ",\"slow_commits\":" + slowCommits + ",\"longest_commit\":"
          + longestCommitNs / 1e9 + ",\"longest_transaction\":" + longestTransactionNs / 1e9 + ",\"failures\":"
          + json(failures) + ",\"first_commits\":" + json(firstCommits) + "}";
    }
  }

  private interface Source {
    Connection get() throws SQLException;
  }

  private final List<Source> sources = new ArrayList<>();
  private volatile boolean over;
  private Period period = new Period();

  public static void main(String[] arguments) throws Exception {
    int count = Integer.parseInt(arguments[2]);
    String[] urls = arguments[0].split(",");
    Clients clients = new Clients();
    for (String url : urls) {
      clients.sources.add(source(url, arguments[1], count / urls.length, Long.parseLong(arguments[3])));
    }
    clients.run(count);
  }

  private static Source source(String url, String user, int count, long lifetime) {
    if (lifetime == 0) {
      return () -> DriverManager.getConnection(url + "?autocommit=false", user, null);
    }
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setUsername(user);
    config.setMaximumPoolSize(count);
    config.setMaxLifetime(lifetime * 1000);
    config.setAutoCommit(false);
    return new HikariDataSource(config)::getConnection;
  }

  private void run(int count) throws Exception {
    List<Thread> threads = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      int client = number;
      threads.add(new Thread(() -> work(client)));
    }
    threads.forEach(Thread::start);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    while (input.readLine() != null) {
      System.out.println(endPeriod().json());
    }
    over = true;
    for (Thread thread : threads) {
      thread.join();
    }
    System.out.println(endPeriod().json());
  }

  private void work(int client) {
    try {
      while (!over) {
        transaction(client % sources.size(), 1 + ThreadLocalRandom.current().nextInt(SHARED_ROWS));
        Thread.sleep(ThreadLocalRandom.current().nextInt(MAX_THINK_MS));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void transaction(int source, int row) {
    long began = System.nanoTime();
    long commitNs = 0;
    String failure = null;
    String member = null;
    String step = "borrow";
    try (Connection connection = sources.get(source).get()) {
      step = "first statement";
      member = execute(connection, "SELECT @@wsrep_node_name FROM accounts WHERE id = ? FOR UPDATE", row);
      step = "later statement";
      execute(connection, "INSERT INTO orders (account, note) VALUES (?, REPEAT('x', 200))", row);
      execute(connection, "UPDATE accounts SET orders = orders + 1 WHERE id = ?", row);
      step = "commit";
      long committing = System.nanoTime();
      try {
        connection.commit();
      } finally {
        commitNs = System.nanoTime() - committing;
      }
    } catch (SQLException error) {
      failure = step + ", SQLSTATE " + error.getSQLState();
      System.err.println(java.time.LocalTime.now() + " " + failure + ": " + error.getMessage());
    }
    if (commitNs > SLOW_COMMIT_NS) {
      System.err.println(java.time.LocalTime.now() + " a commit took " + commitNs / 1_000_000 + " ms");
    }
    record(source + " " + member, failure, commitNs, System.nanoTime() - began);
  }

  // Returns the first value of a query.
  private static String execute(Connection connection, String sql, int row) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, row);
      ResultSet result = statement.execute() ? statement.getResultSet() : null;
      return result != null && result.next() ? result.getString(1) : null;
    }
  }

  private synchronized void record(String route, String failure, long commitNs, long transactionNs) {
    if (failure == null) {
      period.committed++;
      period.firstCommits.putIfAbsent(route, System.currentTimeMillis());
    } else {
      period.failures.merge(failure, 1, Integer::sum);
    }
    if (commitNs > SLOW_COMMIT_NS) {
      period.slowCommits++;
    }
    period.longestCommitNs = Math.max(period.longestCommitNs, commitNs);
    period.longestTransactionNs = Math.max(period.longestTransactionNs, transactionNs);
  }

  private synchronized Period endPeriod() {
    Period ended = period;
    period = new Period();
    return ended;
  }
}
