import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C33: {
      statement:
        'The first record adds its partition to the transaction, changes the state to Ongoing and starts the timeout (1 minute by default).',
      short: 'The first send adds the partition to the transaction',
      note: 'Before KIP-890, the client sends AddPartitionsToTxn. With transaction.version=2 (Kafka 4.0), Produce adds the partition implicitly.',
    },
  },
  title: 'Adding partitions to a transaction',
  intro:
    'A transaction writes to two partitions. Its state is read from __transaction_state after each step.',
  result: 'The first record makes the transaction Ongoing and starts its timeout.',
  cause:
    '{firstApi, select, Produce {The leader adds each new partition during Produce} other {The producer sends AddPartitionsToTxn for each new partition}}, so that the coordinator can write a marker there later.',
  keywords: ['AddPartitionsToTxn', 'Ongoing', 'transaction.timeout.ms', 'timer', 'KIP-890'],
  panels: { transaction: { title: 'One transaction, two partitions' } },
  stepLabels: {
    begin: 'Begin',
    firstRecord: 'First record',
    secondPartition: 'Second partition',
    minute: 'Timeout',
  },
  steps: {
    begin: 'The producer initialises and calls beginTransaction().',
    firstRecord: 'The first record adds partition 0 and starts the timeout.',
    secondPartition: 'The next record adds partition 1. The timeout does not restart.',
    minute: 'By default, the transaction must end within a minute of its first record.',
  },
  checks: {
    noTimer: 'Transaction state and start time (−1: not started)',
    requests: 'Requests for the first record',
    produceVersion: 'Produce version (12 and later add the partition)',
    ongoing: 'State and partitions after the first record',
    timer: 'Start time, no earlier than the first send() (Unix ms)',
    union: 'State and partitions after the second record',
    records: 'States in __transaction_state',
    notRefreshed: 'Start time, unchanged by the second record (Unix ms)',
    timeout: 'Default transaction timeout (ms)',
  },
  question: {
    prompt: 'When does the transaction timeout start?',
    options: {
      begin: { label: 'At beginTransaction()', reason: 'That call sends nothing to the coordinator.' },
      first: {
        label: 'At the first record',
        reason: 'The coordinator logs the start time when the first partition is added.',
      },
      latest: { label: 'Again at every record', reason: 'Later records do not change the start time.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C33: {
      statement:
        '첫 레코드를 보내면 파티션이 트랜잭션에 추가되고, 상태가 Ongoing이 되며, 타이머(기본 1분)가 시작됩니다.',
      short: '첫 레코드가 파티션을 추가',
      note: 'KIP-890 이전에는 클라이언트가 AddPartitionsToTxn을 보냅니다. transaction.version=2(Kafka 4.0)에서는 Produce가 파티션을 자동으로 추가합니다.',
    },
  },
  title: '트랜잭션에 파티션 추가하기',
  intro: '한 트랜잭션에서 파티션 2개에 쓰면서, 단계마다 __transaction_state를 확인합니다.',
  result: '첫 레코드를 보내면 Ongoing 상태가 되고 타이머가 시작됩니다.',
  cause:
    '코디네이터가 나중에 마커를 쓸 수 있도록, {firstApi, select, Produce {리더가 Produce를 처리하면서} other {프로듀서가 AddPartitionsToTxn으로}} 새 파티션을 등록합니다.',
  keywords: ['파티션 추가', '트랜잭션 상태 추가', '타이머', '1분'],
  panels: { transaction: { title: '트랜잭션 1개, 파티션 2개' } },
  stepLabels: {
    begin: '트랜잭션 시작',
    firstRecord: '첫 레코드',
    secondPartition: '두 번째 파티션',
    minute: '타임아웃',
  },
  steps: {
    begin: '프로듀서를 초기화하고 beginTransaction()을 호출합니다.',
    firstRecord: '첫 레코드로 파티션 0이 추가되고 타이머가 시작됩니다.',
    secondPartition: '다음 레코드로 파티션 1이 추가됩니다. 타이머는 초기화되지 않습니다.',
    minute: '기본 설정에서는 첫 레코드부터 1분 안에 트랜잭션을 끝내야 합니다.',
  },
  checks: {
    noTimer: '트랜잭션 상태와 시작 시각(−1은 시작 전)',
    requests: '첫 레코드를 보낼 때의 요청',
    produceVersion: 'Produce 버전(12부터 파티션 자동 추가)',
    ongoing: '첫 레코드 후의 상태와 파티션',
    timer: '시작 시각: 첫 send() 이후(Unix ms)',
    union: '두 번째 레코드 후의 상태와 파티션',
    records: '__transaction_state에 기록된 상태',
    notRefreshed: '시작 시각: 두 번째 레코드 후에도 그대로(Unix ms)',
    timeout: '기본 트랜잭션 타임아웃(ms)',
  },
  question: {
    prompt: '트랜잭션 타임아웃은 언제부터 계산할까요?',
    options: {
      begin: { label: 'beginTransaction()부터', reason: '이 호출은 코디네이터에 아무것도 보내지 않습니다.' },
      first: { label: '첫 레코드부터', reason: '첫 파티션이 추가될 때 코디네이터가 시작 시각을 기록합니다.' },
      latest: { label: '마지막 레코드부터', reason: '레코드를 더 보내도 시작 시각은 바뀌지 않습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
