props.put("isolation.level", "read_committed");
