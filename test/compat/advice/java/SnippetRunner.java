import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs the course's snippets: {@code SnippetRunner TOPIC STEP...}. A step is a setting (key=value), a method of Snippets that takes
 * only the settings, or a program below.
 */
public class SnippetRunner {
  /** The slow listener's minutes pass this much faster. */
  static final int SPEED_UP = 50;

  static final Snippets snippets = new Snippets();
  static final Properties props = new Properties();
  static String topic;

  public static void main(String[] args) throws Exception {
    topic = args[0];
    props.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
    props.put("key.serializer", StringSerializer.class);
    props.put("value.serializer", StringSerializer.class);
    props.put("key.deserializer", StringDeserializer.class);
    props.put("value.deserializer", StringDeserializer.class);
    props.put("auto.offset.reset", "earliest");
    props.put("enable.auto.commit", false);
    props.put("group.id", topic + "-" + ProcessHandle.current().pid());
    for (var step : List.of(args).subList(1, args.length)) run(step);
    System.out.println("done");
  }

  static void run(String step) throws Exception {
    switch (step) {
      case "produce" -> produce();
      case "consume" -> consume(order -> {});
      case "fullBuffer" -> snippets.fullBuffer(props, order("o-1"));
      case "minInsyncReplicas" -> snippets.minInsyncReplicas(Admin.create(props));
      case "abortedRecord" -> snippets.abortedRecord(initialise(topic), order("aborted"));
      case "transfer" -> transfer();
      case "sendWithId" -> sendWithId();
      case "storePayments" -> storePayments();
      case "zombies" -> runZombies();
      default -> {
        if (step.contains("=")) props.put(step.split("=")[0], step.split("=")[1]);
        else Snippets.class.getDeclaredMethod(step, Properties.class).invoke(snippets, props);
      }
    }
  }

  static ProducerRecord<String, String> order(String value) {
    return new ProducerRecord<>(topic, 0, value, value);
  }

  /** Sends each line of the input, without waiting for its ACK. */
  static void produce() {
    var producer = new KafkaProducer<String, String>(props);
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      var value = input.nextLine();
      producer.send(order(value), (stored, error) -> System.out.println((error == null ? "acknowledged " : "failed ") + value));
    }
  }

  interface Listener {
    void accept(ConsumerRecord<String, String> order) throws Exception;
  }

  /** Consumes up to a value that starts with "last", or one that arrives again. One that starts with "slow" takes six minutes. */
  static void consume(Listener listener) throws Exception {
    props.put("max.poll.interval.ms", (int) props.getOrDefault("max.poll.interval.ms", 300_000) / SPEED_UP);
    var offsets = new ArrayList<Long>();
    try (var consumer = new KafkaConsumer<String, String>(props)) {
      consumer.subscribe(List.of(topic));
      for (var isDone = false; !isDone; ) {
        var orders = consumer.poll(Duration.ofSeconds(1));
        for (var order : orders) {
          System.out.println("processed " + order.value());
          if (offsets.contains(order.offset())) return;
          offsets.add(order.offset());
          if (order.value().startsWith("slow")) Thread.sleep(360_000 / SPEED_UP);
          isDone = order.value().startsWith("last");
          if (!isDone) listener.accept(order);
        }
        try {
          if (!orders.isEmpty()) consumer.commitSync();
        } catch (CommitFailedException error) {
          isDone = false;
        }
      }
    }
  }

  /** Stops the program between the two writes of a transfer. */
  public static class BlockingSerializer extends StringSerializer {
    @Override
    public byte[] serialize(String topic, String value) {
      if (value.equals("credit")) new Semaphore(0).acquireUninterruptibly();
      return super.serialize(topic, value);
    }
  }

  static void transfer() {
    props.put("value.serializer", BlockingSerializer.class);
    snippets.atomicWrites(props, order("debit"), order("credit"), true);
  }

  static Connection createDatabase() throws Exception {
    var database = DriverManager.getConnection("jdbc:sqlite::memory:");
    database.createStatement().execute("CREATE TABLE payments (order_id TEXT UNIQUE)");
    return database;
  }

  // One snippet has the producer's and the consumer's lines. Each of the two discards the effect of the other's.
  static void sendWithId() throws Exception {
    var order = order("o-1");
    snippets.producerRestart(order, "o-1", createDatabase());
    new KafkaProducer<String, String>(props).send(order).get();
  }

  static void storePayments() throws Exception {
    var database = createDatabase();
    consume(order -> snippets.producerRestart(order(""), new String(order.headers().lastHeader("order-id").value(), UTF_8), database));
    var rows = database.createStatement().executeQuery("SELECT order_id FROM payments");
    while (rows.next()) System.out.println("paid " + rows.getString(1));
  }

  static KafkaProducer<String, String> initialise(String transactionalId) {
    props.put("transactional.id", transactionalId);
    var producer = new KafkaProducer<String, String>(props);
    producer.initTransactions();
    return producer;
  }

  /** Lets a zombie send nothing, to its partition or to a new one, before and after an earlier send has been rejected. */
  static void runZombies() throws Exception {
    var elsewhere = new ProducerRecord<>(topic, 1, "o-2", "o-2");
    var sends = List.<List<ProducerRecord<String, String>>>of(List.of(), List.of(order("o-2")), List.of(elsewhere));
    for (var earlier : sends) for (var orders : sends) runZombie(earlier, orders);
  }

  static void runZombie(List<ProducerRecord<String, String>> earlier, List<ProducerRecord<String, String>> orders) throws Exception {
    try (var zombie = initialise(topic)) {
      zombie.beginTransaction();
      zombie.send(order("o-1")).get();
      try (var replacement = initialise(topic)) {
        replacement.beginTransaction();
        replacement.send(order("o-1")).get();
        earlier.forEach(zombie::send);
        zombie.flush();
        try {
          snippets.zombieProducer(zombie, orders);
        } catch (KafkaException error) {
          System.out.println(error.getClass().getSimpleName());
        }
        System.out.println("zombie " + (isClosed(zombie) ? "closed" : "running"));
        replacement.commitTransaction();
      }
    }
  }

  static boolean isClosed(KafkaProducer<String, String> producer) {
    try {
      producer.beginTransaction();
      return false;
    } catch (RuntimeException error) {
      return error.getMessage().contains("has been closed");
    }
  }
}
