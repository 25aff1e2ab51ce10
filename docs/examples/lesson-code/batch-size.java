props.put("batch.size", 65536); // bytes per batch; default 16384
props.put("max.request.size", 1048576); // larger records are rejected
