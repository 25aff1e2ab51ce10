// At most once: only for data that you can afford to lose.
props.put("retries", 0);
