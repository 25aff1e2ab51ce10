props.put("enable.idempotence", true); // a conflict now fails at start-up
props.put("acks", "all");
