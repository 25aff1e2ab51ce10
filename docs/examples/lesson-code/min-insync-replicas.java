// Needs three brokers. Choose them in Fencepost's Settings.
try (var admin = Admin.create(props)) {
  var topic = new NewTopic("payouts", 1, (short) 3); // 1 partition, stored on 3 brokers
  topic.configs(Map.of("min.insync.replicas", "2"));
  if (!admin.listTopics().names().get().contains(topic.name()))
    admin.createTopics(List.of(topic)).all().get();
  var record = new ProducerRecord<>(topic.name(), "alice", "paid");
  producer.send(record, Lab.printResult(record));
}
