producer.beginTransaction();
for (var entry : List.of("debit", "credit")) {
  var record = new ProducerRecord<>("orders", entry, entry);
  producer.send(record, Lab.printResult(record));
}
producer.commitTransaction(); // both records, or neither
System.out.println("Committed the transfer.");
