producer.send(new ProducerRecord<>("orders", "alice", "book"), (stored, error) -> {
  if (error == null) System.out.println("Stored book: offset " + stored.offset());
  else System.out.println("Not acknowledged book: " + error);
});
