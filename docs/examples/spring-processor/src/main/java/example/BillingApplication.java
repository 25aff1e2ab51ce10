package example;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

// Writes exactly one invoice or dead letter for each order.
@SpringBootApplication
public class BillingApplication {
  private final KafkaTemplate<String, String> kafka;
  private final Map<String, String> rejections = new ConcurrentHashMap<>();

  BillingApplication(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public static void main(String[] args) {
    SpringApplication.run(BillingApplication.class, args);
  }

  // Spring begins a transaction, calls this method, adds the order's offset and commits.
  @KafkaListener(topics = "orders")
  void bill(ConsumerRecord<String, String> order) {
    var reason = rejections.remove(Invoices.locate(order));
    try {
      kafka.send(reason == null ? Invoices.createOrReject(order) : Invoices.reject(order, reason)).join();
    } catch (RuntimeException error) {
      // After a failed send, the transaction can only abort. The retry writes the dead letter.
      var rejection = Invoices.findRejection(error);
      if (rejection != null) rejections.put(Invoices.locate(order), rejection);
      throw error;
    }
  }

  @Bean
  ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> handleFailures() {
    // By default, Spring skips an order after ten failed attempts.
    var retry = new DefaultAfterRollbackProcessor<Object, Object>(
        (order, error) -> exit(error), new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
    // A commit that timed out may have succeeded, so a retry could write a second invoice.
    retry.addNotRetryableExceptions(TimeoutException.class);
    return container -> {
      container.setAfterRollbackProcessor(retry);
      // By default, Spring continues without rewinding, even if only the transaction timed out.
      container.getContainerProperties().setStopContainerWhenFenced(true);
    };
  }

  @EventListener
  void onConsumerStopped(ConsumerStoppedEvent event) {
    if (event.getReason() != ConsumerStoppedEvent.Reason.NORMAL) exit(event.getReason());
  }

  // A supervisor starts the process again, and it resumes at the committed offsets.
  static void exit(Object reason) {
    LoggerFactory.getLogger(BillingApplication.class).error("Exiting: {}", reason.toString());
    Runtime.getRuntime().halt(1); // System.exit() would wait for this listener thread
  }
}
