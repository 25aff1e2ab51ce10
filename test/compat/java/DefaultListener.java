import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Copies the topic in to out with transactions turned on, and with Spring's default error handling. */
@SpringBootConfiguration
@EnableAutoConfiguration
public class DefaultListener {
  private final KafkaTemplate<String, String> kafka;

  DefaultListener(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public static void main(String[] args) {
    SpringApplication.run(DefaultListener.class,
        "--spring.kafka.producer.transaction-id-prefix=copy-${random.uuid}-",
        "--spring.kafka.producer.properties.transaction.timeout.ms=10000",
        "--spring.kafka.consumer.isolation-level=read_committed",
        "--spring.kafka.consumer.auto-offset-reset=earliest");
  }

  @KafkaListener(topics = "in", groupId = "copy")
  void copy(String value) throws InterruptedException {
    kafka.send("out", value);
    if (value.equals("slow")) Thread.sleep(15000);
  }
}
