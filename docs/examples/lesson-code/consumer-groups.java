props.put("group.id", "billing"); // the same for all instances
props.put("session.timeout.ms", 45000); // the default
