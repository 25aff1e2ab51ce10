props.put("compression.type", "lz4"); // default: none
props.put("linger.ms", 20); // fuller batches compress better
