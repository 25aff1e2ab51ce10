props.put("enable.idempotence", true); // the default
props.put("delivery.timeout.ms", 120000); // the default
