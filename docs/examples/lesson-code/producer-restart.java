// The ID stays the same when the order is sent again.
var purchase = new ProducerRecord<>("orders", "alice", "book");
purchase.headers().add("order-id", "o-1".getBytes(StandardCharsets.UTF_8));
producer.send(purchase, Lab.printResult(purchase));
