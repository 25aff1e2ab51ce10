for (var item : List.of("book", "pen", "lamp")) {
  // No key and no partitioner.class: the sticky partitioner chooses.
  var record = new ProducerRecord<String, String>("orders", item);
  producer.send(record, Lab.printResult(record));
}
