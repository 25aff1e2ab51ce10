import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C20: {
      statement:
        'Idempotent delivery: the broker tracks the producer ID (PID) and sequence number per partition, and acknowledges a retry with the original offset instead of storing a duplicate.',
      note: 'The broker tracks the last five batches per producer ID and partition (since 1.0). After a restart, it rebuilds this state from the producer snapshot and the log.',
    },
  },
  title: 'A lost ACK with idempotence',
  checks: {
    before: 'Producer state before the write',
    firstAnswer: 'Offset in the lost ACK',
    afterWrite: 'Producer state after the write',
    sameSequence: ['Sequence number', '{0} in the first request, {1} in the retry'],
    secondAnswer: ['Response to the retry', '{0}, offset {1}'],
    acked: 'Offset returned by send()',
    onDisk: 'Records in the log',
    afterRetry: 'Producer state after the retry',
    plainOnDisk: 'Without idempotence: records in the log',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C20: {
      statement:
        '중복 없는 전송: 브로커는 파티션별로 프로듀서 ID(PID)와 시퀀스 번호를 관리하며, 재전송된 배치는 저장하지 않고 처음 저장했을 때의 오프셋을 반환합니다.',
      note: '프로듀서 ID와 파티션마다 최근 배치 5개를 추적합니다(1.0부터). 브로커는 재시작할 때 프로듀서 스냅샷과 로그로 이 상태를 복구합니다.',
    },
  },
  title: '멱등성 프로듀서의 ACK 유실',
  checks: {
    before: '쓰기 전 프로듀서 상태',
    firstAnswer: '유실된 ACK의 오프셋',
    afterWrite: '쓰기 후 프로듀서 상태',
    sameSequence: ['시퀀스 번호', '첫 요청 {0}, 재전송 {1}'],
    secondAnswer: ['재전송의 응답', '{0}, 오프셋 {1}'],
    acked: 'send()가 반환한 오프셋',
    onDisk: '로그의 레코드',
    afterRetry: '재전송 후 프로듀서 상태',
    plainOnDisk: '멱등성 끔: 로그의 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
