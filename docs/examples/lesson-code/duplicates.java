// Both are defaults: retry until two minutes have passed.
props.put("retries", Integer.MAX_VALUE);
props.put("delivery.timeout.ms", 120000);
