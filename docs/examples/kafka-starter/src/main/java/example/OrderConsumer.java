package example;

import java.nio.charset.*;
import java.sql.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

// Prints the orders until you press Ctrl-C.
public class OrderConsumer {
  public static void main(String[] args) {
    var props = new Properties();
    props.put("bootstrap.servers", Lab.prepare()); // the lab's address
    // Each run is a new group, and reads from the beginning.
    props.put("group.id", "reader-" + Lab.RUN_ID);
    props.put("auto.offset.reset", "earliest");
    // [settings] Paste below this line, in place of what you pasted before.

    try (var consumer = new KafkaConsumer<>(props, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      // [start] Paste below this line, in place of what you pasted before.

      var isStopped = Lab.watchForCtrlC();
      while (!isStopped.get()) {
        var records = consumer.poll(Duration.ofSeconds(1));
        try {
          for (var record : records) process(record);
        } catch (Exception error) {
          // Otherwise, close() would commit the offsets of records that were not processed.
          for (var partition : records.partitions()) consumer.seek(partition, records.records(partition).getFirst().offset());
          throw error;
        }
      }
    } catch (Exception error) {
      Lab.exit(error);
    }
  }

  static void process(ConsumerRecord<String, String> record) throws Exception {
    System.out.printf("Received %s: partition %d, offset %d%n", record.value(), record.partition(), record.offset());
    // [process] Paste below this line, in place of what you pasted before.

  }
}
