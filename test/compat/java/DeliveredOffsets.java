import java.time.*;
import java.util.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads partitions from their start and prints one JSON line for each, with its end offset and the delivered offsets.
 * Arguments: the bootstrap address and the isolation level. Each input line is "TOPIC PARTITION END"; reading stops once every
 * position has reached its END, or after a minute.
 */
public class DeliveredOffsets {
    public static void main(String[] args) {
        var ends = new LinkedHashMap<TopicPartition, Long>();
        for (var input = new Scanner(System.in); input.hasNext(); ) ends.put(new TopicPartition(input.next(), input.nextInt()), input.nextLong());
        Map<String, Object> config = Map.of("bootstrap.servers", args[0], "isolation.level", args[1], "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partitions = ends.keySet();
            consumer.assign(partitions);
            var offsets = new HashMap<TopicPartition, List<Long>>();
            var deadline = Instant.now().plusSeconds(60);
            while (Instant.now().isBefore(deadline) && partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                for (var record : consumer.poll(Duration.ofMillis(200)))
                    offsets.computeIfAbsent(new TopicPartition(record.topic(), record.partition()), key -> new ArrayList<>()).add(record.offset());
            }
            var endOffsets = consumer.endOffsets(partitions);
            for (var each : partitions)
                System.out.printf("{\"endOffset\":%s,\"offsets\":%s}%n", endOffsets.get(each), offsets.getOrDefault(each, List.of()));
        }
    }
}
