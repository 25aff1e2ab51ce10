props.put("acks", "all"); // the default since Kafka 3.0
