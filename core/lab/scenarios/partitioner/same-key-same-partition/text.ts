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
    'A producer sends 500 keys twice to three partitions. The result is compared with recordings from real clients.',
  steps: {
    twice: 'The producer sends each key twice: {records} records.',
    known: "Test keys are compared with the Java client's results.",
    others: 'Other clients are compared. librdkafka (CRC32) matches for {crc32} of 500 keys.',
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
  intro: '키 500개를 파티션 3개에 두 번씩 보내고, 실제 클라이언트에서 기록해 둔 결과와 비교합니다.',
  steps: {
    twice: '키마다 두 번씩, 레코드 {records}개를 보냅니다.',
    known: '테스트 키의 파티션을 Java 클라이언트의 결과와 비교합니다.',
    others: '다른 클라이언트와 비교합니다. librdkafka(CRC32)는 500개 중 {crc32}개가 일치합니다.',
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
