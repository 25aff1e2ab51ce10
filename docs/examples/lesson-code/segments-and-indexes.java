var first = new TopicPartition("orders", 0);
consumer.unsubscribe(); // assign() replaces subscribe()
consumer.assign(List.of(first));
consumer.seek(first, 7); // the next poll() starts at offset 7
// If the log is shorter than that, auto.offset.reset applies.
