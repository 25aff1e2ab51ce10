package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
  private final JdbcTemplate database;

  OrderController(JdbcTemplate database) {
    this.database = database;
  }

  // One database transaction stores both rows or neither. Kafka is not involved yet.
  @PutMapping("/orders/{id}")
  @Transactional
  void placeOrder(@PathVariable String id) {
    int inserted = database.update("INSERT INTO orders (id) VALUES (?) ON CONFLICT DO NOTHING", id);
    if (inserted == 1) database.update("INSERT INTO outbox (order_id) VALUES (?)", id);
  }
}
