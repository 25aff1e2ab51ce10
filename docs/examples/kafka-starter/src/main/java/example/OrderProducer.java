package example;

import java.nio.charset.*;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

// Sends three orders, and prints where each was stored.
public class OrderProducer {
  public static void main(String[] args) {
    var props = new Properties();
    props.put("bootstrap.servers", Lab.prepare()); // the lab's address
    // [settings] Paste below this line, in place of what you pasted before.

    try (var producer = new KafkaProducer<>(props, new StringSerializer(), new StringSerializer())) {
      for (var order : Lab.createOrders(3)) {
        var record = new ProducerRecord<>("orders", order, order); // topic, key, value
        producer.send(record, Lab.printResult(record)); // prints the partition and the offset
      }
      // [send] Paste below this line, in place of what you pasted before.

      // Leaving this block calls close(), which waits for the result of every send().
    } catch (Exception error) {
      Lab.exit(error);
    }
  }
}
