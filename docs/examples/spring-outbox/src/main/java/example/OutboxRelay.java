package example;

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
    for (var row : database.queryForList("SELECT id, order_id FROM outbox ORDER BY id LIMIT 100")) {
      var orderId = (String) row.get("order_id");
      try {
        kafka.send("orders", orderId, orderId).join(); // wait for the ACK
      } catch (RuntimeException error) {
        kafka.getProducerFactory().reset(); // the producer may be unusable
        throw error; // the next run starts at this row
      }
      database.update("DELETE FROM outbox WHERE id = ?", row.get("id"));
    }
  }
}
