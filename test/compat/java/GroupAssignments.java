import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs Java's partition assignors.
 *
 * Each input line has tab-separated fields: the assignor name, then one field per rebalance, formatted as
 * "topic:count,topic:count;member/instance/topic+topic,member/instance/topic" with "-" for no instance ID.
 * Each output line has one field per rebalance: "member=topic:partition,topic:partition;member=...".
 *
 *   java -cp 'kafka-clients/*' GroupAssignments.java
 */
public final class GroupAssignments {
    private static ConsumerPartitionAssignor assignor(String name) {
        return name.equals("range") ? new RangeAssignor() : new RoundRobinAssignor();
    }

    private static Cluster cluster(String topics) {
        Node node = new Node(0, "localhost", 9092);
        List<PartitionInfo> partitions = new ArrayList<>();
        for (String topic : topics.split(",")) {
            String[] parts = topic.split(":");
            for (int i = 0; i < Integer.parseInt(parts[1]); i++)
                partitions.add(new PartitionInfo(parts[0], i, node, new Node[] {node}, new Node[] {node}));
        }
        return new Cluster("c", List.of(node), partitions, new HashSet<>(), new HashSet<>());
    }

    private static String round(String name, String round) {
        String[] halves = round.split(";");
        Map<String, Subscription> subscriptions = new HashMap<>();
        for (String described : halves[1].split(",")) {
            String[] parts = described.split("/");
            List<String> topics = Arrays.asList(parts[2].split("\\+"));
            Subscription subscription = new Subscription(topics);
            subscription.setGroupInstanceId(parts[1].equals("-") ? Optional.empty() : Optional.of(parts[1]));
            subscriptions.put(parts[0], subscription);
        }
        Map<String, Assignment> assigned =
            assignor(name).assign(cluster(halves[0]), new GroupSubscription(subscriptions)).groupAssignment();
        List<String> answers = new ArrayList<>();
        for (Map.Entry<String, Assignment> each : new TreeMap<>(assigned).entrySet()) {
            List<String> names = new ArrayList<>();
            for (TopicPartition partition : each.getValue().partitions()) names.add(partition.topic() + ":" + partition.partition());
            names.sort(null);
            answers.add(each.getKey() + "=" + String.join(",", names));
        }
        return String.join(";", answers);
    }

    public static void main(String[] args) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.isEmpty()) continue;
            String[] fields = line.split("\t");
            List<String> answers = new ArrayList<>();
            for (int i = 1; i < fields.length; i++) answers.add(round(fields[0], fields[i]));
            System.out.println(String.join("\t", answers));
        }
    }
}
