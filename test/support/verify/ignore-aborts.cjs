/** Makes KafkaJS return aborted records under read_committed, for which it has no option. Load this before KafkaJS. */
const filter = require.resolve('kafkajs/src/consumer/filterAbortedMessages');
require.cache[filter] = { loaded: true, exports: ({ messages }) => messages };
