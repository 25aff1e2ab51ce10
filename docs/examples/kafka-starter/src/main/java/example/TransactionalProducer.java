package example;

import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.*;

// Sends two orders in a transaction, and waits for Enter before it commits.
public class TransactionalProducer {
  public static void main(String[] args) {
    var props = new Properties();
    props.put("bootstrap.servers", Lab.prepare()); // the lab's address
    props.put("transactional.id", "shop");
    // Ten minutes, so that you can stop and look. Remove these three lines in a real service.
    props.put("transaction.timeout.ms", 600000);
    props.put("request.timeout.ms", 600000);
    props.put("max.block.ms", 600000);
    // [settings] Paste below this line, in place of what you pasted before.

    try {
      runAndClose(new KafkaProducer<>(props, new StringSerializer(), new StringSerializer()));
    } catch (Exception error) {
      Lab.exit(error);
    }
  }

  static void runAndClose(Producer<String, String> producer) throws Exception {
    try {
      writeOrders(producer);
      // [transaction] Paste below this line, in place of what you pasted before.

    } catch (InvalidProducerEpochException | ProducerFencedException error) {
      // A fenced producer cannot even abort.
      System.out.println("Fenced by a newer instance or a transaction timeout: " + Lab.describe(error));
    } catch (TimeoutException error) {
      System.out.println("Timed out. A requested commit may still succeed: " + Lab.describe(error));
    } catch (KafkaException error) {
      System.out.println("Trying to abort after " + Lab.describe(error));
      producer.abortTransaction();
      System.out.println("Aborted.");
    } finally {
      producer.close(Duration.ofSeconds(5));
    }
  }

  static void writeOrders(Producer<String, String> producer) throws Exception {
    System.out.println("Requesting a producer ID and an epoch...");
    producer.initTransactions(); // sends FindCoordinator and InitProducerId
    producer.beginTransaction(); // no request
    for (var order : Lab.createOrders(2)) {
      var record = new ProducerRecord<>("orders", order, order);
      producer.send(record, Lab.printResult(record)); // sends AddPartitionsToTxn (TV1 only) and Produce
    }
    producer.flush();
    if (Lab.confirmCommit()) {
      producer.commitTransaction(); // sends EndTxn
      System.out.println("Committed.");
    } else {
      producer.abortTransaction();
      System.out.println("Aborted.");
    }
  }
}
