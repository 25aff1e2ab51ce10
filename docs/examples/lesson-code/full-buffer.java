props.put("buffer.memory", 33554432); // the default, 32 MiB
props.put("max.block.ms", 5000); // default 60000
