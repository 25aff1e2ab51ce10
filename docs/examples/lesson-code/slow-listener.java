props.put("max.poll.records", 1);
props.put("max.poll.interval.ms", 600000); // longer than the slowest batch
