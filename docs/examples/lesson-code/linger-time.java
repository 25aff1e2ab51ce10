props.put("linger.ms", 20); // wait up to 20 ms for more records
