import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Sends the same records PASSES times with each codec, as fast as possible, to the topics PREFIX-CODEC. Each line of the input is a
 * record: its key, or a hyphen for none, a space and its value, both in base64.
 *
 *   java -cp 'kafka/libs/*' ListProducer.java BOOTSTRAP PREFIX CODEC,… PASSES [KEY=VALUE]…
 */
public final class ListProducer {
    public static void main(String[] args) throws Exception {
        Base64.Decoder decoder = Base64.getDecoder();
        List<byte[][]> records = new BufferedReader(new InputStreamReader(System.in)).lines()
            .map(line -> line.split(" ", -1))
            .map(parts -> new byte[][] {parts[0].equals("-") ? null : decoder.decode(parts[0]), decoder.decode(parts[1])})
            .toList();
        for (String codec : args[2].split(",")) {
            Properties config = new Properties();
            config.put("bootstrap.servers", args[0]);
            config.put("compression.type", codec);
            for (int i = 4; i < args.length; i++) config.put(args[i].split("=")[0], args[i].split("=")[1]);
            String topic = args[1] + "-" + codec;
            try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
                producer.partitionsFor(topic);
                List<Future<RecordMetadata>> results = new ArrayList<>();
                for (int pass = Integer.parseInt(args[3]); pass > 0; pass--)
                    for (byte[][] record : records) results.add(producer.send(new ProducerRecord<>(topic, record[0], record[1])));
                producer.flush();
                for (Future<RecordMetadata> result : results) result.get();
            }
        }
    }
}
