props.put("enable.idempotence", true);
props.put("max.in.flight.requests.per.connection", 5); // the default
