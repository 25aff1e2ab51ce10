props.put("enable.idempotence", true);
