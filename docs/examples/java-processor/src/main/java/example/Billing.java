package example;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

// Writes exactly one invoice or dead letter for each order.
public class Billing {
  static volatile boolean running = true;

  // An exception ends the process. Run it under a supervisor that starts it again.
  public static void main(String[] args) throws InterruptedException {
    var servers = System.getenv().getOrDefault("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092");
    stopOnShutdown(Thread.currentThread());
    try (var producer = createProducer(servers); var consumer = createConsumer(servers)) {
      producer.initTransactions();
      consumer.subscribe(List.of("orders"));
      while (running) processBatch(consumer, producer);
    } // close() leaves the group, so the next instance need not wait for the session timeout
  }

  static Producer<String, String> createProducer(String servers) {
    // Each running instance needs its own ID. Set INSTANCE_NAME to keep it across restarts.
    var instance = System.getenv().getOrDefault("INSTANCE_NAME", UUID.randomUUID().toString());
    var props = new Properties();
    props.put("bootstrap.servers", servers);
    props.put("transactional.id", "billing-" + instance);
    // Longer than the slowest batch. After a crash, consumers can wait this long.
    props.put("transaction.timeout.ms", 10000);
    return new KafkaProducer<>(props, new StringSerializer(), new StringSerializer());
  }

  static Consumer<String, String> createConsumer(String servers) {
    var props = new Properties();
    props.put("bootstrap.servers", servers);
    props.put("group.id", "billing"); // the same for all instances
    props.put("enable.auto.commit", false); // only the transaction commits offsets
    props.put("isolation.level", "read_committed"); // skip aborted orders
    props.put("auto.offset.reset", "earliest"); // without a committed offset, skip nothing
    props.put("max.poll.records", 100); // keeps each transaction short
    return new KafkaConsumer<>(props, new StringDeserializer(), new StringDeserializer());
  }

  static void processBatch(Consumer<String, String> consumer, Producer<String, String> producer)
      throws InterruptedException {
    var orders = consumer.poll(Duration.ofSeconds(1));
    if (orders.isEmpty()) return;
    producer.beginTransaction();
    try {
      sendInvoices(orders, producer); // throws if any send failed
      // The group metadata lets the broker reject an instance that has lost its partitions.
      producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata()); // needs client 4.x
      producer.commitTransaction();
    } catch (KafkaException error) {
      error.printStackTrace();
      // Throws if the producer is fenced or the commit's outcome is unknown. The process ends.
      producer.abortTransaction();
      if (Invoices.findRejection(error) != null) billSeparately(orders, consumer, producer);
      rewind(consumer);
      Thread.sleep(500);
    }
  }

  static void sendInvoices(Iterable<ConsumerRecord<String, String>> orders, Producer<String, String> producer) {
    var failure = new AtomicReference<Exception>();
    for (var order : orders) {
      producer.send(Invoices.createOrReject(order), (metadata, error) -> {
        if (error != null && Invoices.findRejection(failure.get()) == null) failure.set(error);
      });
    }
    // Before 4.4, if a send fails during sendOffsetsToTransaction(), a later commit can include its offsets.
    producer.flush();
    if (failure.get() != null) throw new KafkaException(failure.get());
  }

  // An abort does not move the consumer back. Without this, the aborted orders would be skipped.
  static void rewind(Consumer<String, String> consumer) {
    var committed = consumer.committed(consumer.assignment());
    for (var partition : consumer.assignment()) {
      var offset = committed.get(partition); // null before the first commit
      if (offset == null) consumer.seekToBeginning(List.of(partition));
      else consumer.seek(partition, offset);
    }
  }

  // A rejected invoice fails other sends too. One transaction per order shows which it was.
  static void billSeparately(ConsumerRecords<String, String> orders, Consumer<String, String> consumer,
      Producer<String, String> producer) {
    for (var order : orders) {
      producer.beginTransaction();
      try {
        sendInvoices(List.of(order), producer);
      } catch (KafkaException error) {
        producer.abortTransaction();
        var rejection = Invoices.findRejection(error);
        if (rejection == null) return; // the caller rewinds and retries
        producer.beginTransaction();
        producer.send(Invoices.reject(order, rejection));
      }
      var partition = new TopicPartition(order.topic(), order.partition());
      var offsets = Map.of(partition, new OffsetAndMetadata(order.offset() + 1));
      producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
      producer.commitTransaction();
    }
  }

  // On SIGTERM, gives the loop 10 s to finish its batch and close the clients.
  static void stopOnShutdown(Thread loop) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      running = false;
      try {
        loop.join(10_000);
      } catch (InterruptedException error) {
        Thread.currentThread().interrupt();
      }
    }));
  }
}
