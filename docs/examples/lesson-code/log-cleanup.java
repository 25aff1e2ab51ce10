try (var admin = Admin.create(props)) {
  var topic = new NewTopic("balances", Optional.of(1), Optional.empty());
  topic.configs(Map.of("cleanup.policy", "compact"));
  if (!admin.listTopics().names().get().contains(topic.name()))
    admin.createTopics(List.of(topic)).all().get();
  var record = new ProducerRecord<String, String>(topic.name(), "bob", null); // a tombstone
  producer.send(record, Lab.printResult(record));
}
