import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C20: {
      statement:
        'Idempotent delivery: the broker tracks the producer ID (PID) and sequence number per partition, and acknowledges a retry with the original offset instead of storing a duplicate.',
      short: 'Idempotent delivery: no duplicates',
      note: 'The broker tracks the last five batches per producer ID and partition (since 1.0). After a restart, it rebuilds this state from the producer snapshot and the log.',
    },
  },
  title: 'A lost ACK with idempotence',
  intro: 'Two producers each lose an ACK and retry. Only one of them is idempotent.',
  result: 'With idempotence, the retry is acknowledged but not stored again.',
  cause:
    'The leader recognises the PID and sequence number and returns the original offset. Without them, it stores a duplicate.',
  keywords: [
    'idempotent delivery',
    'idempotence',
    'deduplication',
    'duplicate',
    'lost ACK',
    'PID',
    'sequence number',
  ],
  panels: {
    plain: { title: 'Idempotence off', subtitle: 'at least once' },
    idempotent: { title: 'Idempotence on', subtitle: 'idempotent delivery' },
  },
  parameters: { lostAcks: 'Lost ACKs' },
  stepLabels: { start: 'Start producers', write: 'Send the record', lostAck: 'Lose the ACK', again: 'Retry' },
  steps: {
    start: 'Two producers start, one without idempotence and one with it.',
    write: 'Both records are stored. Only one has a PID and a sequence number.',
    lostAck: 'Both connections close before the ACK arrives.',
    again: 'Both producers resend the same batch.',
  },
  checks: {
    before: 'Producer state before the write ([] is empty)',
    firstAnswer: 'Offset in the lost ACK',
    afterWrite: 'Producer state after the write',
    sameSequence: 'Sequence numbers of the two requests',
    secondAnswer: 'Response to the retry (error, offset)',
    acked: 'Offset returned by send()',
    onDisk: 'Records in the log',
    afterRetry: 'Producer state after the retry',
    plainOnDisk: 'Without idempotence: records in the log',
  },
  question: {
    prompt: 'The idempotent producer resends the stored batch. What does the broker do?',
    options: {
      stored: {
        label: 'It stores it again',
        reason: 'The producer ID and sequence number identify it as a duplicate.',
      },
      refused: {
        label: 'It returns DUPLICATE_SEQUENCE_NUMBER (46)',
        reason: 'Only old brokers returned this error. Current brokers report success.',
      },
      acknowledged: {
        label: 'It returns the original offset',
        reason: 'The broker writes nothing and repeats the lost ACK.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C20: {
      statement:
        '중복 없는 전송: 브로커는 파티션별로 프로듀서 ID(PID)와 시퀀스 번호를 관리하며, 재전송된 배치는 저장하지 않고 처음 오프셋으로 응답합니다.',
      short: '중복 없는 전송: 재전송을 감지',
      note: '프로듀서 ID와 파티션마다 최근 배치 5개를 추적합니다(1.0부터). 재시작하면 프로듀서 스냅샷과 로그로 이 상태를 복구합니다.',
    },
  },
  title: '멱등성 프로듀서의 ACK 유실',
  intro: '프로듀서 2개가 ACK를 받지 못해 재전송합니다. 둘 중 하나만 멱등성을 켰습니다.',
  result: '멱등성을 켜면 재전송해도 레코드가 한 번만 저장됩니다.',
  cause: '리더가 PID와 시퀀스 번호로 중복을 감지해 처음 오프셋을 반환합니다. 멱등성을 끄면 두 번 저장됩니다.',
  keywords: ['중복 없는 전송', '멱등성 프로듀서', '중복 제거', 'ACK 유실', '시퀀스 번호', '메시지 번호'],
  panels: {
    plain: { title: '멱등성 끔', subtitle: '적어도 한 번 전송' },
    idempotent: { title: '멱등성 켬', subtitle: '중복 없는 전송' },
  },
  parameters: { lostAcks: 'ACK 유실 횟수' },
  stepLabels: { start: '프로듀서 시작', write: '레코드 전송', lostAck: 'ACK 유실', again: '재전송' },
  steps: {
    start: '멱등성을 끈 프로듀서와 켠 프로듀서를 시작합니다.',
    write: '둘 다 저장되지만, PID와 시퀀스 번호는 멱등성을 켠 쪽에만 있습니다.',
    lostAck: 'ACK가 도착하기 전에 두 연결이 모두 끊깁니다.',
    again: '두 프로듀서가 같은 배치를 재전송합니다.',
  },
  checks: {
    before: '쓰기 전 프로듀서 상태([]는 없음)',
    firstAnswer: '유실된 ACK의 오프셋',
    afterWrite: '쓰기 후 프로듀서 상태',
    sameSequence: '두 요청의 시퀀스 번호',
    secondAnswer: '재전송의 응답(오류, 오프셋)',
    acked: 'send()가 반환한 오프셋',
    onDisk: '로그의 레코드',
    afterRetry: '재전송 후 프로듀서 상태',
    plainOnDisk: '멱등성 끔: 로그의 레코드',
  },
  question: {
    prompt: '멱등성 프로듀서가 이미 저장된 배치를 다시 보내면 브로커는 어떻게 할까요?',
    options: {
      stored: { label: '다시 저장한다', reason: '프로듀서 ID와 시퀀스 번호로 중복을 감지합니다.' },
      refused: {
        label: 'DUPLICATE_SEQUENCE_NUMBER(46)를 반환한다',
        reason: '예전 브로커만 이 오류를 반환했습니다. 지금은 성공으로 응답합니다.',
      },
      acknowledged: {
        label: '처음 저장한 오프셋을 반환한다',
        reason: '새로 저장하지 않고 유실된 ACK만 다시 보냅니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
