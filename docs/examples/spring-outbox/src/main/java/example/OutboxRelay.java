package example;

import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class OutboxRelay {
  private final JdbcTemplate database;
  private final KafkaTemplate<String, String> kafka;

  OutboxRelay(JdbcTemplate database, KafkaTemplate<String, String> kafka) {
    this.database = database;
    this.kafka = kafka;
  }

  // At least once: after a crash between the send and the DELETE, the row is sent again.
  @Scheduled(fixedDelay = 200)
  void publishOutbox() {
    var oldest = "SELECT order_id FROM outbox WHERE error IS NULL ORDER BY created LIMIT 100";
    for (var orderId : database.queryForList(oldest, String.class)) {
      try {
        kafka.send("orders", orderId, orderId).join(); // wait for the ACK
      } catch (RuntimeException error) {
        if (markIfRejected(orderId, error)) continue;
        kafka.getProducerFactory().reset(); // the producer may be unusable
        throw error; // the next run starts at this row
      }
      database.update("DELETE FROM outbox WHERE order_id = ?", orderId);
    }
  }

  // A row that Kafka would reject on every retry stays in the table, with its error.
  boolean markIfRejected(String orderId, RuntimeException error) {
    var cause = NestedExceptionUtils.getMostSpecificCause(error);
    if (!(cause instanceof InvalidRecordException || cause instanceof RecordTooLargeException)) return false;
    database.update("UPDATE outbox SET error = ? WHERE order_id = ?", cause.toString(), orderId);
    return true;
  }
}
