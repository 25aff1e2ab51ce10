package example;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.slf4j.LoggerFactory;

class Invoices {
  static ProducerRecord<String, String> createOrReject(ConsumerRecord<String, String> order) {
    if (order.value() == null) return reject(order, "The order has no value");
    return new ProducerRecord<>("invoices", order.key(), "invoice for " + order.value());
  }

  static ProducerRecord<String, String> reject(ConsumerRecord<String, String> order, String reason) {
    LoggerFactory.getLogger(Invoices.class).warn("Cannot bill {}: {}", locate(order), reason);
    // A copy could be too large as well, so keep the order's position and its beginning.
    var summary = "%.200s: %.1000s".formatted(reason, order.value());
    return new ProducerRecord<>("orders-dlt", locate(order), summary);
  }

  // Returns the reason if Kafka would reject the record on every retry, and otherwise null.
  static String findRejection(Throwable error) {
    if (error instanceof InvalidRecordException || error instanceof RecordTooLargeException)
      return error.toString();
    return error == null ? null : findRejection(error.getCause());
  }

  static String locate(ConsumerRecord<String, String> order) {
    return order.topic() + "-" + order.partition() + "@" + order.offset();
  }
}
