import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.*;
import org.apache.kafka.metadata.bootstrap.*;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * Adds the topics in a formatted log directory to its bootstrap metadata. Without this, Kafka treats their partitions as stray.
 * Argument: the log directory.
 */
public class RegisterTopics {
    static final int INTERNAL_PARTITIONS = 50;

    public static void main(String[] args) throws Exception {
        var data = Path.of(args[0]);
        var meta = load(data.resolve("meta.properties"));
        var replicas = List.of(Integer.valueOf(meta.getProperty("node.id")));
        var directories = List.of(Uuid.fromString(meta.getProperty("directory.id")));
        var lastPartitions = new TreeMap<String, Integer>();
        for (var name : data.toFile().list()) {
            if (!Files.exists(data.resolve(name + "/partition.metadata"))) continue;
            int dash = name.lastIndexOf('-');
            lastPartitions.merge(name.substring(0, dash), Integer.valueOf(name.substring(dash + 1)), Math::max);
        }
        var store = new BootstrapDirectory(args[0]);
        var records = new ArrayList<>(store.read().records());
        for (var topic : lastPartitions.keySet()) {
            int last = lastPartitions.get(topic);
            var id = Uuid.fromString(load(data.resolve(topic + "-" + last + "/partition.metadata")).getProperty("topic_id"));
            records.add(new ApiMessageAndVersion(new TopicRecord().setName(topic).setTopicId(id), (short) 0));
            int count = topic.startsWith("__") ? INTERNAL_PARTITIONS : last + 1;
            for (int partition = 0; partition < count; partition++) {
                var record = new PartitionRecord().setTopicId(id).setPartitionId(partition).setPartitionEpoch(0)
                    .setReplicas(replicas).setIsr(replicas).setDirectories(directories).setLeader(replicas.get(0))
                    .setLeaderEpoch(readLeaderEpoch(data.resolve(topic + "-" + partition + "/leader-epoch-checkpoint")));
                records.add(new ApiMessageAndVersion(record, (short) 1));
            }
        }
        store.writeBinaryFile(BootstrapMetadata.fromRecords(records, "partition.metadata files"));
    }

    static int readLeaderEpoch(Path checkpoint) throws Exception {
        List<String> lines = Files.exists(checkpoint) ? Files.readAllLines(checkpoint) : List.of();
        return lines.size() > 2 ? Integer.parseInt(lines.get(lines.size() - 1).split(" ")[0]) : 0;
    }

    static Properties load(Path file) throws Exception {
        var properties = new Properties();
        try (var input = Files.newInputStream(file)) {
            properties.load(input);
        }
        return properties;
    }
}
