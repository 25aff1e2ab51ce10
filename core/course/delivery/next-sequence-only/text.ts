import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C21: {
      statement: 'The broker stores a batch only if its sequence number is the last one plus 1.',
      short: 'Sequence numbers must be consecutive',
      note: 'A producer ID that is new to the partition may start at any number (since 2.5; earlier, UNKNOWN_PRODUCER_ID). With transaction.version=2, a transactional batch must start at 0.',
    },
  },
  title: 'A gap in the sequence numbers',
  intro:
    'Hand-built Produce requests use consecutive sequence numbers, then skip one, then use a new producer ID.',
  result: 'The leader rejects a batch that skips a sequence number.',
  cause:
    'Each batch must start at the last sequence number plus 1. Only the first batch of a new PID is exempt.',
  keywords: ['sequence number', 'sequence gap', 'OutOfOrderSequenceException', 'idempotence'],
  parameters: { sequence: 'Sequence number of the third batch' },
  stepLabels: { next: 'Sequence 0–2', gap: 'Third batch', fill: 'Sequence 3', unknown: 'New PID' },
  steps: {
    next: 'Sequence numbers 0, 1 and 2 are sent in two batches.',
    gap: 'Sequence number 4 is rejected, because 3 is missing.',
    fill: 'Sequence number 3 follows 2, so it is stored.',
    unknown: 'A new PID may start at 7, but cannot then skip to 9.',
  },
  checks: {
    inOrder: 'Responses to the two batches (error, offset)',
    gap: 'Response to sequence 4 (error, offset)',
    next: 'Response to sequence 3 (error, offset)',
    onDisk: 'Records in the log',
    unknown: 'New PID: response to sequence 7 (error, offset)',
    unknownGap: 'New PID: response to sequence 9 (error, offset)',
  },
  question: {
    prompt: 'Sequence number 4 arrives after 2. What does the broker do?',
    options: {
      stored: { label: 'It stores the batch', reason: 'Record 3 could then no longer be stored in order.' },
      refused: {
        label: 'It rejects the batch',
        reason: '3 is missing, so the broker returns OUT_OF_ORDER_SEQUENCE_NUMBER (45).',
      },
      held: {
        label: 'It buffers the batch until 3 arrives',
        reason: 'The broker does not buffer out-of-order batches.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C21: {
      statement: '브로커는 시퀀스 번호가 마지막 번호보다 정확히 1 큰 배치만 저장합니다.',
      short: '시퀀스 번호는 연속이어야 함',
      note: '파티션에 처음 쓰는 프로듀서 ID는 어떤 번호로든 시작할 수 있습니다(2.5부터, 이전에는 UNKNOWN_PRODUCER_ID). transaction.version=2의 트랜잭션 배치는 0부터 시작해야 합니다.',
    },
  },
  title: '시퀀스 번호를 건너뛰었을 때',
  intro: 'Produce 요청을 직접 만들어 연속된 시퀀스 번호, 건너뛴 번호, 새 프로듀서 ID를 차례로 보냅니다.',
  result: '시퀀스 번호를 건너뛴 배치는 리더가 거부합니다.',
  cause: '배치는 마지막 시퀀스 번호 + 1로 시작해야 합니다. 새 PID의 첫 배치만 예외입니다.',
  keywords: ['시퀀스 번호', '메시지 번호', '순서 오류', '멱등성'],
  parameters: { sequence: '세 번째 배치의 시퀀스 번호' },
  stepLabels: { next: '시퀀스 0~2', gap: '세 번째 배치', fill: '시퀀스 3', unknown: '새 PID' },
  steps: {
    next: '시퀀스 번호 0, 1, 2를 배치 2개로 보냅니다.',
    gap: '3이 빠졌으므로 시퀀스 번호 4는 거부됩니다.',
    fill: '시퀀스 번호 3은 2의 바로 다음이므로 저장됩니다.',
    unknown: '새 PID는 7로 시작할 수 있지만, 이어서 9로 건너뛸 수는 없습니다.',
  },
  checks: {
    inOrder: '두 배치의 응답(오류, 오프셋)',
    gap: '시퀀스 4의 응답(오류, 오프셋)',
    next: '시퀀스 3의 응답(오류, 오프셋)',
    onDisk: '로그의 레코드',
    unknown: '새 PID: 시퀀스 7의 응답(오류, 오프셋)',
    unknownGap: '새 PID: 시퀀스 9의 응답(오류, 오프셋)',
  },
  question: {
    prompt: '시퀀스 번호 2 다음에 4가 오면 브로커는 어떻게 할까요?',
    options: {
      stored: { label: '저장한다', reason: '그러면 3번 레코드를 순서대로 저장할 수 없습니다.' },
      refused: { label: '거부한다', reason: '3이 빠졌으므로 OUT_OF_ORDER_SEQUENCE_NUMBER(45)를 반환합니다.' },
      held: { label: '3이 올 때까지 보관한다', reason: '브로커는 순서가 어긋난 배치를 보관하지 않습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
