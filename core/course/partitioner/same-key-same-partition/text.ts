import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C02: {
      statement: 'Records with the same key go to the same partition.',
      short: 'Same key, same partition',
      note: 'This requires the same partition count and hash function. Java, kafkajs and franz-go use murmur2; librdkafka uses CRC32 unless partitioner=murmur2_random.',
    },
  },
  title: 'Partitioning by key in different clients',
  intro:
    'Three keys, and then 500, are sent repeatedly to three partitions. The result is compared with recordings from real clients.',
  result: 'The same key goes to the same partition, given the same hash function.',
  cause:
    'The partition is hash(key) modulo the partition count. Java uses murmur2; librdkafka defaults to CRC32.',
  keywords: ['message key', 'hashing', 'ordering', 'partitioner'],
  panels: { example: { title: 'Three keys' }, all: { title: '500 keys' } },
  charts: {
    matches: { title: 'Keys in the same partition as here, out of 500 (recorded clients)', unit: 'keys' },
  },
  stepLabels: {
    keys: 'Three keys',
    repeat: 'Same keys again',
    twice: '500 keys',
    known: "Java's test keys",
    others: 'Other clients',
  },
  steps: {
    keys: 'The hash of each key selects a partition.',
    repeat: 'A repeated key goes to the same partition as before.',
    twice: '500 keys are sent twice, and every pair stays together.',
    known: "The Java client's test keys get the same partitions here.",
    others: 'By default, librdkafka agrees on only {crc32} of 500 keys.',
  },
  checks: {
    records: 'Records stored',
    together: 'Keys with both records in one partition',
    java: 'Partition of each test key (one digit per key)',
    recorded: 'Keys partitioned as in Java',
    kafkajs: 'Keys partitioned as in kafkajs',
    murmur2Random: 'Keys partitioned as in librdkafka (murmur2_random)',
    librdkafka: 'Keys partitioned as in librdkafka (default, CRC32)',
    rules: 'Clients that the key tester matches for all 500 keys',
  },
  question: {
    prompt:
      'A default librdkafka producer sends the same 500 keys. How many go to the same partition as in Java?',
    options: {
      all: { label: 'All', reason: 'By default, librdkafka hashes with CRC32 and Java with murmur2.' },
      third: {
        label: 'About a third',
        reason: 'The hash functions differ, so with three partitions one key in three matches by chance.',
      },
      none: { label: 'None', reason: 'Different hash functions still choose the same partition by chance.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C02: {
      statement: '키가 같은 레코드는 같은 파티션으로 갑니다.',
      short: '같은 키는 같은 파티션으로',
      note: '파티션 수와 해시 함수가 같아야 합니다. Java, kafkajs, franz-go는 murmur2를, librdkafka는 partitioner=murmur2_random이 아니면 CRC32를 씁니다.',
    },
  },
  title: '클라이언트별 키 파티셔닝',
  intro:
    '키 3개, 이어서 500개를 파티션 3개에 반복해 보내고, 실제 클라이언트에서 기록해 둔 결과와 비교합니다.',
  result: '해시 함수가 같으면 같은 키는 같은 파티션으로 갑니다.',
  cause:
    '파티션은 키의 해시를 파티션 수로 나눈 나머지입니다. Java는 murmur2를, librdkafka는 기본으로 CRC32를 씁니다.',
  keywords: ['메시지 키', '키값', '해싱', '순서 보장', '파티셔너'],
  panels: { example: { title: '키 3개' }, all: { title: '키 500개' } },
  charts: { matches: { title: '500개 중 파티션이 일치하는 키(실제 클라이언트의 기록)', unit: '개' } },
  stepLabels: {
    keys: '키 3개',
    repeat: '같은 키 반복',
    twice: '키 500개',
    known: 'Java 테스트 키',
    others: '다른 클라이언트',
  },
  steps: {
    keys: '키의 해시가 파티션을 결정합니다.',
    repeat: '같은 키를 다시 보내면 전과 같은 파티션으로 갑니다.',
    twice: '키 500개를 두 번씩 보내도 모두 같은 파티션에 모입니다.',
    known: 'Java 클라이언트의 테스트 키도 Java와 같은 파티션으로 갑니다.',
    others: '기본 설정의 librdkafka는 500개 중 {crc32}개만 일치합니다.',
  },
  checks: {
    records: '저장된 레코드 수',
    together: '두 레코드가 같은 파티션에 있는 키의 수',
    java: '테스트 키의 파티션(키당 한 자리)',
    recorded: 'Java와 파티션이 같은 키의 수',
    kafkajs: 'kafkajs와 파티션이 같은 키의 수',
    murmur2Random: 'librdkafka(murmur2_random)와 파티션이 같은 키의 수',
    librdkafka: 'librdkafka(기본값 CRC32)와 파티션이 같은 키의 수',
    rules: '키 테스터와 500개 키가 모두 일치하는 클라이언트',
  },
  question: {
    prompt: '기본 설정의 librdkafka로 같은 키 500개를 보내면, 몇 개가 Java와 같은 파티션으로 갈까요?',
    options: {
      all: { label: '전부', reason: '기본 해시 함수가 librdkafka는 CRC32, Java는 murmur2입니다.' },
      third: {
        label: '약 3분의 1',
        reason: '해시 함수가 달라서, 파티션이 3개면 3분의 1만 우연히 일치합니다.',
      },
      none: { label: '하나도 없음', reason: '해시 함수가 달라도 일부는 우연히 일치합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
