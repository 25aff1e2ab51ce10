import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C33: {
      statement:
        'The first record adds its partition to the transaction, changes the state to Ongoing and starts the timeout (1 minute by default).',
      note: 'Before KIP-890, the client sends AddPartitionsToTxn. With transaction.version=2 (Kafka 4.0), Produce adds the partition implicitly.',
    },
  },
  title: 'Adding partitions to a transaction',
  checks: {
    noTimer: [
      'After beginTransaction()',
      'state {0}, start time {1} (−1 means that the timeout has not started)',
    ],
    requests: 'Requests for the first record',
    produceVersion: 'Produce version (12 and later add the partition)',
    ongoing: 'State and partitions after the first record',
    union: 'State and partitions after the second record',
    records: 'States in __transaction_state',
    timeout: ['Default transaction timeout', '{value} ms'],
    started: ['Start of the timeout', '{value} ms after the first send()'],
    moved: ['The second record moved that start by', '{value} ms'],
    // Stored in log snapshots up to 0.9.0.
    timer: 'Start time, no earlier than the first send() (Unix ms)',
    notRefreshed: 'Start time, unchanged by the second record (Unix ms)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C33: {
      statement:
        '첫 레코드를 보내면 파티션이 트랜잭션에 추가되고, 상태가 Ongoing이 되며, 타이머(기본 1분)가 시작됩니다.',
      note: 'KIP-890 이전에는 클라이언트가 AddPartitionsToTxn을 보냅니다. transaction.version=2(Kafka 4.0)에서는 Produce 요청을 받은 브로커가 파티션을 자동으로 추가합니다.',
    },
  },
  title: '트랜잭션에 파티션 추가하기',
  checks: {
    noTimer: ['beginTransaction() 직후', '상태 {0}, 시작 시각 {1}(−1은 타이머가 시작되지 않았다는 뜻)'],
    requests: '첫 레코드를 보낼 때의 요청',
    produceVersion: 'Produce 버전(12부터 파티션 자동 추가)',
    ongoing: '첫 레코드 후의 상태와 파티션',
    union: '두 번째 레코드 후의 상태와 파티션',
    records: '__transaction_state에 기록된 상태',
    timeout: ['기본 트랜잭션 타임아웃', '{value} ms'],
    started: ['타이머가 시작된 시점', '첫 send()의 {value} ms 뒤'],
    moved: ['두 번째 레코드로 시작 시점이 밀린 시간', '{value} ms'],
    timer: '시작 시각: 첫 send() 이후(Unix ms)',
    notRefreshed: '시작 시각: 두 번째 레코드 후에도 그대로(Unix ms)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
