import java.util.Map;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Prints the value and the topic of each record that is passed to send(), and changes nothing. */
public class SendObserver implements ProducerInterceptor<String, String> {
  public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
    System.out.println("Observed " + record.value() + ": " + record.topic());
    return record;
  }

  public void onAcknowledgement(RecordMetadata metadata, Exception error) {}

  public void configure(Map<String, ?> configs) {}

  public void close() {}
}
