import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C32: {
      statement: "beginTransaction() changes only the producer's local state and sends no request.",
      short: 'beginTransaction() is local',
    },
  },
  title: 'Beginning a transaction',
  intro: 'A producer calls beginTransaction(). Its requests are counted until it sends the first record.',
  result: 'beginTransaction() sends no request.',
  cause:
    "Only the producer's local state changes. The coordinator's state stays Empty until the first record.",
  keywords: ['beginTransaction', 'start a transaction', 'Empty', 'Ongoing'],
  parameters: { records: 'Records in the transaction' },
  stepLabels: { init: 'Initialise', begin: 'Begin', send: 'First record' },
  steps: {
    init: 'A producer starts and calls initTransactions().',
    begin: 'The producer calls beginTransaction(). Nothing is sent to the broker.',
    send: "The first record changes the coordinator's state to Ongoing.",
  },
  checks: {
    frames: 'Requests before the first record, except Metadata and ApiVersions',
    coordinator: 'States logged after beginTransaction()',
    first: 'Requests for the first record',
    ongoing: 'States logged after the first record',
  },
  question: {
    prompt: 'How many requests does beginTransaction() send?',
    options: {
      none: { label: 'None', reason: "It changes only the producer's local state." },
      one: {
        label: 'One: BeginTxn',
        reason: 'Kafka has no such request. The first record starts the transaction on the broker.',
      },
      two: {
        label: 'Two: FindCoordinator and AddPartitionsToTxn',
        reason: 'initTransactions() has already found the coordinator, and there is no partition to add yet.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C32: {
      statement: 'beginTransaction()은 프로듀서 내부 상태만 바꾸고 요청은 보내지 않습니다.',
      short: 'beginTransaction()은 로컬 동작',
    },
  },
  title: '트랜잭션 시작하기',
  intro: 'beginTransaction() 호출부터 첫 레코드를 보내기 전까지의 요청 수를 셉니다.',
  result: 'beginTransaction()은 요청을 보내지 않습니다.',
  cause: '프로듀서 내부 상태만 바뀝니다. 코디네이터의 상태는 첫 레코드를 보낼 때까지 Empty입니다.',
  keywords: ['트랜잭션 시작', '내부 상태', '로컬 상태'],
  parameters: { records: '트랜잭션의 레코드 수' },
  stepLabels: { init: '초기화', begin: '트랜잭션 시작', send: '첫 레코드' },
  steps: {
    init: '프로듀서를 시작하고 initTransactions()를 호출합니다.',
    begin: 'beginTransaction()을 호출합니다. 브로커로는 아무것도 보내지 않습니다.',
    send: '첫 레코드를 보내야 코디네이터의 상태가 Ongoing이 됩니다.',
  },
  checks: {
    frames: '첫 레코드 전의 요청 수(Metadata, ApiVersions 제외)',
    coordinator: 'beginTransaction()까지 기록된 상태',
    first: '첫 레코드를 보낼 때의 요청',
    ongoing: '첫 레코드까지 기록된 상태',
  },
  question: {
    prompt: 'beginTransaction()은 요청을 몇 개 보낼까요?',
    options: {
      none: { label: '0개', reason: '프로듀서 내부 상태만 바꿉니다.' },
      one: {
        label: '1개: BeginTxn',
        reason: '그런 요청은 없습니다. 브로커에서는 첫 레코드로 트랜잭션이 시작됩니다.',
      },
      two: {
        label: '2개: FindCoordinator, AddPartitionsToTxn',
        reason: '코디네이터는 initTransactions()에서 이미 찾았고, 추가할 파티션은 아직 없습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
