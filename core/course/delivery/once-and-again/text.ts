import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C29: {
      statement:
        'Exactly once requires more than idempotence, because a restarted application can resend a stored record.',
      short: 'Exactly once needs transactions',
      note: 'Idempotence covers one producer session. Across restarts, a transactional.id and transactions are required.',
    },
  },
  title: 'Resending after a crash',
  intro:
    'An application is killed before it receives an ACK, restarts and resends the record. This runs with idempotence only, then with transactions.',
  result: 'After a restart, only the transaction delivers the record exactly once.',
  cause:
    'A new PID bypasses duplicate detection. With a transactional.id, the first copy is aborted and read_committed skips it.',
  keywords: ['exactly once', 'EOS', 'idempotence', 'transaction', 'crash', 'duplicate'],
  panels: { idempotent: { title: 'Idempotence only' }, transactional: { title: 'Transactions' } },
  parameters: { crashes: 'Crashes before the ACK' },
  observation:
    'Consumed: {idempotentCopies} copies with idempotence only, {transactionalCopies} with transactions.',
  stepLabels: {
    idempotent: 'Crash',
    restart: 'Resend',
    transaction: 'Crash in transaction',
    abort: 'Restart',
    restartInTransaction: 'Resend and commit',
  },
  steps: {
    idempotent: 'An idempotent producer writes order-1 and is killed before the ACK.',
    restart: 'The application restarts and resends order-1.',
    transaction: 'A transactional producer writes order-1 and is killed before it commits.',
    abort: 'It restarts with the same transactional.id, which aborts the first copy.',
    restartInTransaction: 'It resends order-1 and commits.',
  },
  checks: {
    stored: 'Records in the log before the restart',
    twoIds: 'Number of producer IDs that wrote order-1',
    duplicate: 'Idempotence only: records consumed',
    bothOnDisk: 'Transactions: records consumed with read_uncommitted',
    once: 'Transactions: records consumed with read_committed',
  },
  question: {
    prompt: 'The restarted application resends order-1 with an idempotent producer. What happens?',
    options: {
      one: {
        label: 'The duplicate is detected',
        reason: 'Duplicates are detected per producer ID, and the restart changed it.',
      },
      two: {
        label: 'It is stored again',
        reason: 'The new process has a new producer ID, so the broker treats the record as new.',
      },
      refused: { label: 'It is rejected', reason: 'A new producer ID may start at sequence number 0.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C29: {
      statement:
        '중복 없는 전송만으로는 정확히 한 번 전송이 되지 않습니다. 재시작한 애플리케이션이 이미 저장된 레코드를 또 보낼 수 있습니다.',
      short: '정확히 한 번 전송에는 트랜잭션이 필요',
      note: '멱등성은 한 프로듀서 세션 안에서만 유효합니다. 재시작에 대비하려면 transactional.id와 트랜잭션이 필요합니다.',
    },
  },
  title: '비정상 종료 후 재전송',
  intro:
    '애플리케이션이 ACK를 받기 전에 강제 종료되고, 재시작한 뒤 같은 레코드를 보냅니다. 멱등성만 쓸 때와 트랜잭션을 쓸 때를 비교합니다.',
  result: '재시작 후에는 트랜잭션을 쓴 쪽만 정확히 한 번 전달됩니다.',
  cause:
    'PID가 바뀌면 중복을 감지하지 못합니다. 트랜잭션을 쓰면 첫 레코드가 중단되어 read_committed 컨슈머가 건너뜁니다.',
  keywords: ['정확히 한 번 전송', '중복 없는 전송', '멱등성', '트랜잭션', '재시작'],
  panels: { idempotent: { title: '멱등성만 사용' }, transactional: { title: '트랜잭션 사용' } },
  parameters: { crashes: 'ACK 전 강제 종료 횟수' },
  observation:
    '컨슈머는 같은 레코드를 멱등성만 켜면 {idempotentCopies}번, 트랜잭션을 쓰면 {transactionalCopies}번 읽습니다.',
  stepLabels: {
    idempotent: '강제 종료',
    restart: '재전송',
    transaction: '트랜잭션 중 종료',
    abort: '재시작',
    restartInTransaction: '재전송 후 커밋',
  },
  steps: {
    idempotent: '멱등성 프로듀서가 order-1을 쓰고 ACK 전에 강제 종료됩니다.',
    restart: '재시작한 뒤 order-1을 다시 보냅니다.',
    transaction: '트랜잭션 프로듀서가 order-1을 쓰고 커밋 전에 강제 종료됩니다.',
    abort: '같은 transactional.id로 재시작하면 이전 트랜잭션이 중단됩니다.',
    restartInTransaction: 'order-1을 다시 보내고 커밋합니다.',
  },
  checks: {
    stored: '재시작 전 로그의 레코드',
    twoIds: 'order-1을 쓴 프로듀서 ID의 수',
    duplicate: '멱등성만 사용: 컨슈머가 읽은 레코드',
    bothOnDisk: '트랜잭션 사용: read_uncommitted로 읽은 레코드',
    once: '트랜잭션 사용: read_committed로 읽은 레코드',
  },
  question: {
    prompt: '재시작한 애플리케이션이 멱등성 프로듀서로 order-1을 다시 보내면 어떻게 될까요?',
    options: {
      one: {
        label: '중복이 감지된다',
        reason: '중복은 프로듀서 ID별로 감지하는데, 재시작으로 ID가 바뀌었습니다.',
      },
      two: { label: '다시 저장된다', reason: '프로듀서 ID가 바뀌었으므로 브로커는 새 레코드로 처리합니다.' },
      refused: { label: '거부된다', reason: '새 프로듀서 ID는 시퀀스 번호 0부터 시작할 수 있습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
