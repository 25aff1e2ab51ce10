package example;

import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.stereotype.Component;
import org.springframework.util.backoff.FixedBackOff;

@Component
class InvoiceListener {
  private final JdbcTemplate database;

  InvoiceListener(JdbcTemplate database) {
    this.database = database;
  }

  // Spring commits the offset after this returns, so an order can arrive again.
  // The column order_id is UNIQUE, which makes the second INSERT do nothing.
  @KafkaListener(topics = "orders")
  void storeInvoice(String orderId) {
    database.update("INSERT INTO invoices (order_id) VALUES (?) ON CONFLICT DO NOTHING", orderId);
  }

  // By default, Spring skips an order after ten failed attempts.
  @Bean
  static DefaultErrorHandler neverSkip() {
    return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
  }
}
