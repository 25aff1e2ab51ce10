producer.beginTransaction();
var mistake = new ProducerRecord<>("orders", "alice", "mistake");
producer.send(mistake, Lab.printResult(mistake));
producer.flush(); // the record is now in the log
producer.abortTransaction(); // appends a marker and deletes nothing
System.out.println("Aborted the mistake.");
