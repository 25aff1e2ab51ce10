for (var item : List.of("book", "pen", "lamp")) {
  // The second argument is the key.
  var record = new ProducerRecord<>("orders", "alice", item);
  producer.send(record, Lab.printResult(record));
}
