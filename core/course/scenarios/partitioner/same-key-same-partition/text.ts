import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C02: {
      statement: 'Records with the same key go to the same partition.',
      note: 'This requires the same partition count and hash function. Java, kafkajs and franz-go use murmur2; librdkafka uses CRC32 unless partitioner=murmur2_random.',
      misconceptions: [
        {
          status: 'false',
          statement: 'The producer keeps a hash table that maps each key to its partition.',
          note: 'Nothing is stored. The partition is computed for every record, as the key’s hash modulo the partition count.',
        },
      ],
    },
  },
  title: 'Partitioning by key in different clients',
  charts: {
    matches: { title: 'Keys in the same partition as here, out of 500 (recorded clients)', unit: 'keys' },
  },
  checks: {
    records: 'Records stored (500 keys, each sent twice)',
    together: ['Keys with both records in one partition', '{value} of 500'],
    recorded: ['Keys partitioned as in Java', '{value} of 500'],
    kafkajs: ['Keys partitioned as in kafkajs', '{value} of 500'],
    murmur2Random: ['Keys partitioned as in librdkafka (murmur2_random)', '{value} of 500'],
    librdkafka: ['Keys partitioned as in librdkafka (default, CRC32)', '{value} of 500'],
    rules: 'Clients that the key tester matches for all 500 keys',
    testKeys: ['Test keys partitioned as in Java', '{value} of 14'],
    // Stored in log snapshots up to 0.9.0.
    java: 'Partition of each test key (one digit per key)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C02: {
      statement: '키가 같은 레코드는 같은 파티션으로 갑니다.',
      note: '파티션 수와 해시 함수가 같아야 합니다. Java, kafkajs, franz-go는 murmur2를, librdkafka는 partitioner=murmur2_random이 아니면 CRC32를 씁니다.',
      misconceptions: [
        {
          status: 'false',
          statement: '프로듀서는 키와 파티션의 대응을 해시 테이블에 보관합니다.',
          note: '프로듀서는 매핑을 보관하지 않습니다. 레코드마다 키의 해시를 파티션 수로 나눈 나머지를 계산합니다.',
        },
      ],
    },
  },
  title: '클라이언트별 키 파티셔닝',
  charts: { matches: { title: '500개 중 파티션이 일치하는 키(실제 클라이언트의 기록)', unit: '개' } },
  checks: {
    records: '저장된 레코드 수(키 500개를 두 번씩 전송)',
    together: ['두 레코드가 같은 파티션에 있는 키', '500개 중 {value}개'],
    recorded: ['Java와 파티션이 같은 키', '500개 중 {value}개'],
    kafkajs: ['kafkajs와 파티션이 같은 키', '500개 중 {value}개'],
    murmur2Random: ['librdkafka(murmur2_random)와 파티션이 같은 키', '500개 중 {value}개'],
    librdkafka: ['librdkafka(기본값 CRC32)와 파티션이 같은 키', '500개 중 {value}개'],
    rules: '키 500개의 파티션이 모두 키 테스터의 결과와 같은 클라이언트',
    testKeys: ['Java와 파티션이 같은 테스트 키', '14개 중 {value}개'],
    java: '테스트 키의 파티션(키당 한 자리)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
