import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C21: {
      statement:
        'After a producer’s first batch, the broker stores a batch only if its sequence number is the last one plus 1.',
      note: 'A producer ID that is new to the partition may start at any number (since 2.5; earlier, UNKNOWN_PRODUCER_ID). With transaction.version=2, a transactional batch must start at 0.',
    },
  },
  title: 'A gap in the sequence numbers',
  checks: {
    inOrder: 'Responses to the batches with sequences 0–1 and 2',
    gap: 'Response to sequence 4, which skips 3',
    next: 'Response to sequence 3',
    onDisk: 'Records in the log',
    unknown: 'A new PID: response to its first batch, with sequence 7',
    unknownGap: 'The same PID: response to sequence 9, which skips 8',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C21: {
      statement:
        '프로듀서의 첫 배치 이후로, 브로커는 첫 시퀀스 번호가 마지막으로 저장한 번호보다 정확히 1 큰 배치만 저장합니다.',
      note: '프로듀서 ID가 파티션에 처음 기록될 때는 어떤 시퀀스 번호로든 시작할 수 있습니다(2.5부터, 이전에는 UNKNOWN_PRODUCER_ID). transaction.version=2의 트랜잭션 배치는 0부터 시작해야 합니다.',
    },
  },
  title: '시퀀스 번호를 건너뛰었을 때',
  checks: {
    inOrder: '시퀀스가 0~1인 배치와 2인 배치의 응답',
    gap: '3을 건너뛴 시퀀스 4의 응답',
    next: '시퀀스 3의 응답',
    onDisk: '로그의 레코드',
    unknown: '새 PID: 첫 배치(시퀀스 7)의 응답',
    unknownGap: '같은 PID: 8을 건너뛴 시퀀스 9의 응답',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
