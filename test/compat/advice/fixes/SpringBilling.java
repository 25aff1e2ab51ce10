package example;

import java.sql.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.common.serialization.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.*;
import org.springframework.kafka.core.*;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.*;
import org.springframework.util.backoff.FixedBackOff;

/** A billing program for Spring Boot; see billing.ts. It is in the package of spring-processor to use that example's handlers. */
@EnableAutoConfiguration
public class SpringBilling {
  static final Scanner STDIN = new Scanner(System.in);
  static final String SERVERS = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
  static final ExecutorService WORKER = Executors.newSingleThreadExecutor();
  static final BillingApplication EXAMPLE = new BillingApplication(null);
  static String breakpoint = System.getenv("BREAKPOINT");
  static String name;
  static List<String> flags;

  @Autowired KafkaTemplate<String, String> kafka;

  public static void main(String[] args) {
    name = args[0];
    flags = List.of(args);
    // Each flag is also a property.
    new SpringApplicationBuilder(SpringBilling.class).properties(args).properties(
        "orders=" + name + "-orders",
        "logging.level.root=error",
        "spring.kafka.consumer.group-id=" + name,
        "spring.kafka.consumer.properties.session.timeout.ms=4000",
        "spring.kafka.consumer.properties.heartbeat.interval.ms=500",
        "spring.kafka.producer.properties.request.timeout.ms=1500",
        "spring.kafka.producer.properties.delivery.timeout.ms=2000",
        "spring.kafka.producer.properties.max.block.ms=10000",
        "spring.kafka.producer.properties.transaction.timeout.ms=10000").run();
  }

  @KafkaListener(topics = "${orders}")
  void listen(String id) throws Exception {
    if (has("worker")) WORKER.submit(() -> bill(id));
    else bill(id);
  }

  Void bill(String id) throws Exception {
    try {
      reach("processing " + id);
      if (has("sink") || has("also-stores")) store(id);
      if (!has("sink")) {
        var ack = kafka.send(name + "-invoices", id);
        if (!has("does-not-wait")) ack.get();
      }
      reach("written " + id);
      return null;
    } catch (Exception error) {
      System.out.println("failed " + id + ": " + error);
      throw error;
    }
  }

  @Bean
  @ConditionalOnProperty("handler-bean")
  static DefaultErrorHandler createHandler() {
    return new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS));
  }

  @Bean
  @ConditionalOnProperty("example-handlers")
  static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> handleFailures() {
    return EXAMPLE.handleFailures();
  }

  @EventListener
  void onConsumerStopped(ConsumerStoppedEvent event) {
    if (has("example-handlers")) EXAMPLE.onConsumerStopped(event);
  }

  /** A flag `own:KEY=VALUE` adds a setting. */
  @Bean
  @ConditionalOnProperty("own-factories")
  static ConsumerFactory<String, String> consumers() {
    var config = new HashMap<String, Object>(
        Map.of("bootstrap.servers", SERVERS, "group.id", name, "session.timeout.ms", 4000, "heartbeat.interval.ms", 500));
    for (var flag : flags) {
      var parts = flag.split("[:=]");
      if (parts[0].equals("own")) config.put(parts[1], parts[2]);
    }
    return new DefaultKafkaConsumerFactory<>(config, new StringDeserializer(), new StringDeserializer());
  }

  @Bean
  @ConditionalOnProperty("own-factories")
  static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(ConsumerFactory<String, String> consumers) {
    var listeners = new ConcurrentKafkaListenerContainerFactory<String, String>();
    listeners.setConsumerFactory(consumers);
    if (has("handler-in-factory")) listeners.setCommonErrorHandler(createHandler());
    return listeners;
  }

  static void store(String id) throws SQLException {
    try (var database = DriverManager.getConnection("jdbc:sqlite:shop.db?busy_timeout=200");
        var insert = database.prepareStatement("INSERT INTO invoices VALUES (?1, ?1) ON CONFLICT DO NOTHING")) {
      insert.setString(1, id);
      insert.executeUpdate();
    }
  }

  static boolean has(String flag) {
    return flags.contains(flag);
  }

  static void reach(String point) {
    System.out.println(point);
    if (!point.equals(breakpoint)) return;
    breakpoint = null;
    STDIN.nextLine();
  }
}
