import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;

/** The short snippets of the course. A lesson shows the body of one method. */
class Snippets {
  void partitionsAndOffsets(Producer<String, String> producer, String key, String value) throws Exception {
    var record = new ProducerRecord<>("orders", key, value);
    RecordMetadata stored = producer.send(record).get();
    System.out.println(stored.partition() + ", " + stored.offset());
  }

  void recordKeys(Producer<String, String> producer, String customerId, String order) {
    // The second argument is the key.
    producer.send(new ProducerRecord<>("orders", customerId, order));
  }

  void addingPartitions(Admin admin) throws Exception {
    var topic = new NewTopic("orders", 12, (short) 3); // 12 partitions, each stored on 3 brokers
    admin.createTopics(List.of(topic)).all().get();
  }

  void keylessRecords(Producer<String, String> producer, String value) {
    // No key and no partitioner.class: the sticky partitioner chooses.
    producer.send(new ProducerRecord<>("orders", value));
  }

  void batchSize() {
    var props = new Properties(); // settings for new KafkaProducer<>(props)
    props.put("batch.size", 65536); // bytes per batch; default 16384
    props.put("max.request.size", 1048576); // larger records are rejected
  }

  void lingerTime(Properties props) {
    props.put("linger.ms", 20); // wait up to 20 ms for more records
  }

  void fullBuffer(Properties props, ProducerRecord<String, String> record) {
    props.put("buffer.memory", 33554432); // the default, 32 MiB
    props.put("max.block.ms", 5000); // default 60000
    var producer = new KafkaProducer<String, String>(props);
    producer.send(record, (metadata, error) -> {
      if (error != null) error.printStackTrace();
    });
  }

  void compression(Properties props) {
    props.put("compression.type", "lz4"); // default: none
    props.put("linger.ms", 20); // fuller batches compress better
  }

  void lostRecords(Properties props) {
    // At most once: only for data that you can afford to lose.
    props.put("retries", 0);
  }

  void duplicates(Properties props) {
    // Both are defaults: retry until two minutes have passed.
    props.put("retries", Integer.MAX_VALUE);
    props.put("delivery.timeout.ms", 120000);
  }

  void idempotence(Properties props) {
    props.put("enable.idempotence", true);
  }

  void ordering(Properties props) {
    props.put("enable.idempotence", true);
    props.put("max.in.flight.requests.per.connection", 5); // the default
  }

  void idempotenceSettings(Properties props) {
    props.put("enable.idempotence", true); // a conflict now fails at start-up
    props.put("acks", "all");
  }

  void producerRestart(ProducerRecord<String, String> record, String orderId, Connection database) throws SQLException {
    // Producer: the ID stays the same when the order is sent again.
    record.headers().add("order-id", orderId.getBytes(UTF_8));

    // Consumer: the column order_id is UNIQUE, so a repeated order inserts nothing.
    var sql = "INSERT INTO payments (order_id) VALUES (?) ON CONFLICT DO NOTHING";
    try (var insert = database.prepareStatement(sql)) {
      insert.setString(1, orderId);
      insert.executeUpdate();
    }
  }

  void atomicWrites(
      Properties props, ProducerRecord<String, String> debit, ProducerRecord<String, String> credit, boolean isApproved) {
    props.put("transactional.id", "shop"); // explained in the next lesson
    var producer = new KafkaProducer<String, String>(props);
    producer.initTransactions();

    producer.beginTransaction();
    producer.send(debit);
    producer.send(credit);
    if (isApproved) producer.commitTransaction();
    else producer.abortTransaction();
  }

  void transactionProtocol(Producer<String, String> producer, ProducerRecord<String, String> record) {
    producer.initTransactions(); // sends FindCoordinator and InitProducerId
    producer.beginTransaction(); // no request
    producer.send(record); // sends AddPartitionsToTxn (TV1 only) and Produce
    producer.commitTransaction(); // sends EndTxn
  }

  void readCommitted(Properties consumerProps) {
    consumerProps.put("isolation.level", "read_committed");
  }

  void zombieProducer(Producer<String, String> producer, List<ProducerRecord<String, String>> orders) {
    try { // after beginTransaction()
      for (var order : orders) producer.send(order);
      producer.commitTransaction();
    } catch (InvalidProducerEpochException | ProducerFencedException error) {
      producer.close(); // a fenced producer cannot even abort
      throw error;
    }
  }

  void abortedRecord(Producer<String, String> producer, ProducerRecord<String, String> record) {
    producer.beginTransaction();
    producer.send(record);
    producer.flush(); // the record is now in the log
    producer.abortTransaction(); // appends a marker and deletes nothing
  }

  void seek(Consumer<String, String> consumer) {
    var partition = new TopicPartition("orders", 0);
    consumer.assign(List.of(partition));
    consumer.seek(partition, 7); // the next poll() starts at offset 7
  }

  void brokerRestart(Properties props) {
    props.put("enable.idempotence", true); // the default
    props.put("delivery.timeout.ms", 120000); // the default
  }

  void compactedTopic(Admin admin, Producer<String, String> producer) throws Exception {
    var topic = new NewTopic("balances", 12, (short) 3);
    topic.configs(Map.of("cleanup.policy", "compact"));
    admin.createTopics(List.of(topic)).all().get();
    producer.send(new ProducerRecord<>("balances", "bob", null)); // a tombstone
  }

  void consumerGroups(Properties props) {
    props.put("group.id", "billing"); // the same for all instances
    props.put("session.timeout.ms", 45000); // the default
  }

  void slowListener(Properties props) {
    props.put("max.poll.records", 1);
    props.put("max.poll.interval.ms", 600000); // longer than the slowest batch
  }

  void leaderFailure(Properties props) {
    props.put("acks", "all"); // the default since Kafka 3.0
  }

  void minInsyncReplicas(Admin admin) throws Exception {
    var topic = new NewTopic("orders", 12, (short) 3); // 12 partitions, each stored on 3 brokers
    topic.configs(Map.of("min.insync.replicas", "2"));
    admin.createTopics(List.of(topic)).all().get();
  }
}
