try (var admin = Admin.create(props)) {
  // 12 partitions, and the cluster's default number of replicas.
  var topic = new NewTopic("purchases", Optional.of(12), Optional.empty());
  if (!admin.listTopics().names().get().contains(topic.name()))
    admin.createTopics(List.of(topic)).all().get();
  var record = new ProducerRecord<>(topic.name(), "alice", "book");
  producer.send(record, Lab.printResult(record));
}
