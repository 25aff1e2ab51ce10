import java.sql.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** A billing program for the Java client; see billing.ts. It follows the fixes of `verify`, except where a flag names a mistake. */
public class PlainBilling {
  static final Scanner STDIN = new Scanner(System.in);
  static String breakpoint = System.getenv("BREAKPOINT");
  static String name;
  static List<String> flags;
  static TopicPartition orders;
  static KafkaProducer<String, String> producer;
  static KafkaConsumer<String, String> consumer;
  static volatile boolean isStopping;

  public static void main(String[] args) {
    name = args[0];
    flags = List.of(args);
    orders = new TopicPartition(name + "-orders", 0);
    try {
      if (has("service")) serve();
      else consume();
    } catch (Exception error) {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  static void consume() throws Exception {
    var closed = new CompletableFuture<Void>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      isStopping = true;
      System.out.println("stopping");
      closed.join();
    }));
    consumer = createConsumer();
    if (has("assigns")) consumer.assign(List.of(orders));
    else consumer.subscribe(List.of(orders.topic()));
    if (has("reads-offset-first")) consumer.position(orders);
    reach("initialising");
    replaceProducer();
    while (!isStopping) {
      for (var order : consumer.poll(Duration.ofMillis(200))) if (isStopping || !handle(order)) break;
    }
    if (has("commits-position")) consumer.commitSync();
    consumer.close();
    closed.complete(null);
  }

  /** Returns false if the other fetched records must be discarded. */
  static boolean handle(ConsumerRecord<String, String> order) throws Exception {
    var next = Map.of(orders, new OffsetAndMetadata(order.offset() + (has("offset-behind") ? 0 : 1)));
    if (has("commits-first")) consumer.commitSync(next);
    for (int attempt = 1; ; attempt++) {
      try {
        reach("processing " + order.value());
        if (has("transactional")) transact(order.value(), next);
        else if (has("sink")) store(order.value());
        else relay(order.value());
        break;
      } catch (Exception error) {
        System.out.println("failed " + order.value() + ": " + error);
        if (has("replaces-producer")) replaceProducer();
        if (has("rewinds")) {
          consumer.seek(orders, consumer.committed(Set.of(orders)).get(orders));
          return false;
        }
        if (has("skips") || has("gives-up") && attempt == 3) return true;
        if (!has("retries")) throw error;
        Thread.sleep(100);
      }
    }
    if (!has("transactional") && !has("auto-commit")) consumer.commitSync(next);
    return true;
  }

  static void transact(String id, Map<TopicPartition, OffsetAndMetadata> next) throws Exception {
    producer.beginTransaction();
    producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
    if (has("receipts")) send("receipt for " + id);
    if (has("two-transactions")) {
      producer.commitTransaction();
      producer.beginTransaction();
    }
    relay(id);
    producer.commitTransaction();
  }

  static void relay(String id) throws Exception {
    if (has("remembers-ids") && list("seen").contains(id)) return;
    if (has("marks-first")) update("INSERT INTO seen VALUES (?)", id);
    reach("writing " + id);
    var ack = send(id);
    if (has("only-flushes")) producer.flush();
    else if (!has("does-not-wait")) ack.get();
    reach("written " + id);
    if (has("remembers-ids")) update("INSERT INTO seen VALUES (?)", id);
  }

  static void store(String id) throws SQLException {
    if (has("remembers-ids") && list("seen").contains(id)) return;
    try (var database = connect()) {
      database.setAutoCommit(has("marks-first"));
      if (has("remembers-ids")) update(database, "INSERT INTO seen VALUES (?)", id);
      reach("writing " + id);
      var key = has("no-unique-key") ? UUID.randomUUID().toString() : id;
      update(database, "INSERT INTO invoices VALUES (?, ?) ON CONFLICT DO NOTHING", key, id);
      if (!database.getAutoCommit()) database.commit();
    }
    reach("written " + id);
  }

  /** Takes one request from each line of the standard input, and prints the response. */
  static void serve() throws Exception {
    replaceProducer();
    while (STDIN.hasNextLine()) {
      var id = STDIN.nextLine();
      try {
        if (has("transactional")) producer.beginTransaction();
        if (has("outbox")) update("INSERT INTO outbox VALUES (?)", id);
        else if (has("sink")) store(id);
        else relay(id);
        if (has("responds-before-commit")) System.out.println("accepted " + id);
        if (has("transactional")) producer.commitTransaction();
        System.out.println("accepted " + id);
      } catch (Exception error) {
        System.out.println((has("skips") ? "accepted " : "rejected ") + id);
      }
      for (var pending : list("outbox")) {
        if (has("deletes-first")) update("DELETE FROM outbox WHERE id = ?", pending);
        send(pending).get();
        update("DELETE FROM outbox WHERE id = ?", pending);
      }
    }
  }

  static boolean has(String flag) {
    return flags.contains(flag);
  }

  /** SQLite has no connection that could lose a response, so the check can have a breakpoint throw instead. */
  static void reach(String point) throws SQLException {
    System.out.println(point);
    if (!point.equals(breakpoint)) return;
    breakpoint = null;
    if (STDIN.nextLine().equals("throw")) throw new SQLTimeoutException("The database did not respond");
  }

  static Future<RecordMetadata> send(String value) {
    return producer.send(new ProducerRecord<>(name + "-invoices", value));
  }

  static void replaceProducer() {
    if (producer != null) producer.close(Duration.ZERO);
    var config = new HashMap<String, Object>(Map.of(
        "bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
        "request.timeout.ms", 4000,
        "delivery.timeout.ms", 5000,
        "max.block.ms", 10000,
        "transaction.timeout.ms", 10000));
    if (has("transactional")) config.put("transactional.id", has("random-id") ? name + UUID.randomUUID() : name + "-0");
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    if (has("transactional")) producer.initTransactions();
  }

  static KafkaConsumer<String, String> createConsumer() {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
        "group.id", name,
        "auto.offset.reset", "earliest",
        "isolation.level", "read_committed",
        "enable.auto.commit", has("auto-commit"),
        "auto.commit.interval.ms", 100,
        "session.timeout.ms", 4000,
        "heartbeat.interval.ms", 500);
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  static Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:shop.db?busy_timeout=200");
  }

  static void update(String sql, String id) throws SQLException {
    try (var database = connect()) {
      update(database, sql, id);
    }
  }

  static void update(Connection database, String sql, String... values) throws SQLException {
    try (var statement = database.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) statement.setString(i + 1, values[i]);
      statement.executeUpdate();
    }
  }

  static List<String> list(String table) throws SQLException {
    var ids = new ArrayList<String>();
    try (var database = connect(); var rows = database.createStatement().executeQuery("SELECT id FROM " + table)) {
      while (rows.next()) ids.add(rows.getString(1));
    }
    return ids;
  }
}
