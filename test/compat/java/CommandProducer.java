import java.util.HashMap;
import java.util.Map;
import java.util.Scanner;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A transactional producer that reads the commands "begin", "send KEY", "commit" and "abort" from standard input.
 * Prints one line for each: "ok", "ok OFFSET" or the exception.
 *
 *   java -cp 'kafka-clients/*' CommandProducer.java BOOTSTRAP CLIENT_ID REQUEST_TIMEOUT_MS [topic=NAME] [SETTING=VALUE...]
 */
public final class CommandProducer {
    public static void main(String[] args) {
        Map<String, Object> settings = new HashMap<>(Map.of(
            "topic", "pay",
            "bootstrap.servers", args[0],
            "client.id", args[1],
            "request.timeout.ms", args[2],
            "transactional.id", "pay-1",
            "transaction.timeout.ms", "600000"));
        for (int i = 3; i < args.length; i++) settings.put(args[i].split("=")[0], args[i].split("=")[1]);
        String topic = (String) settings.remove("topic");
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        Scanner input = new Scanner(System.in);
        while (input.hasNext()) {
            try {
                String result = "ok";
                switch (input.next()) {
                    case "begin" -> producer.beginTransaction();
                    case "send" -> {
                        String key = input.next();
                        result += " " + producer.send(new ProducerRecord<>(topic, 0, key, key)).get().offset();
                    }
                    case "commit" -> producer.commitTransaction();
                    case "abort" -> producer.abortTransaction();
                    default -> result = "unknown command";
                }
                System.out.println(result);
            } catch (Exception exception) {
                System.out.println(exception);
            }
        }
    }
}
