import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C24: {
      statement:
        'The broker detects duplicates only among the last five batches per producer ID and partition.',
      short: 'Duplicate detection covers five batches',
      note: 'True since 1.0. An older batch is rejected with OUT_OF_ORDER_SEQUENCE_NUMBER (45), not DUPLICATE_SEQUENCE_NUMBER (46).',
    },
  },
  title: 'Resending old batches',
  intro: 'An idempotent producer writes six batches. It then resends the second batch and the first.',
  result: 'Only the last five batches are recognised as duplicates.',
  cause:
    'The leader tracks five batches per PID, which is why idempotence allows at most five requests in flight.',
  keywords: [
    'five batches',
    'deduplication window',
    'producer state',
    'max.in.flight.requests.per.connection',
  ],
  parameters: { batches: 'Batches written' },
  stepLabels: { write: 'Write batches', fifth: 'Resend batch 2', sixth: 'Resend batch 1' },
  steps: {
    write: 'Six batches of two records are written.',
    fifth: 'The second batch (fifth from last) is resent.',
    sixth: 'The first batch (sixth from last) is resent.',
  },
  checks: {
    six: 'Responses to the six batches (error, offset)',
    fifth: 'Response to the resent second batch (error, offset)',
    recognised: 'Duplicates detected',
    sixth: 'Response to the resent first batch (error, offset)',
    endOffset: 'Log end offset (LEO)',
  },
  question: {
    prompt: 'The second batch was detected as a duplicate. What happens to the first?',
    options: {
      acknowledged: {
        label: 'It is also detected as a duplicate',
        reason: 'The broker tracks only the last five batches.',
      },
      refused: {
        label: 'It is rejected as out of order',
        reason:
          'Only the last five batches are tracked. This is why idempotence allows at most five requests in flight.',
      },
      stored: {
        label: 'It is stored again',
        reason: 'The broker stores a batch only if it has the next sequence number.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C24: {
      statement: '브로커는 프로듀서 ID와 파티션마다 최근 배치 5개까지만 중복을 감지합니다.',
      short: '중복 감지는 최근 배치 5개까지',
      note: '1.0부터의 동작입니다. 더 오래된 배치는 DUPLICATE_SEQUENCE_NUMBER(46)가 아닌 OUT_OF_ORDER_SEQUENCE_NUMBER(45)로 거부됩니다.',
    },
  },
  title: '오래된 배치 재전송',
  intro: '멱등성 프로듀서가 배치 6개를 쓴 뒤, 두 번째와 첫 번째 배치를 재전송합니다.',
  result: '중복은 최근 배치 5개까지만 감지됩니다.',
  cause: '리더는 PID마다 배치 5개만 추적합니다. 멱등성 프로듀서의 동시 요청이 5개로 제한되는 이유입니다.',
  keywords: ['배치 5개', '중복 감지', '프로듀서 상태', '동시 요청'],
  parameters: { batches: '기록할 배치 수' },
  stepLabels: { write: '배치 기록', fifth: '배치 2 재전송', sixth: '배치 1 재전송' },
  steps: {
    write: '레코드 2개짜리 배치 6개를 씁니다.',
    fifth: '두 번째(끝에서 다섯 번째) 배치를 재전송합니다.',
    sixth: '첫 번째(끝에서 여섯 번째) 배치를 재전송합니다.',
  },
  checks: {
    six: '배치 6개의 응답(오류, 오프셋)',
    fifth: '재전송한 두 번째 배치의 응답(오류, 오프셋)',
    recognised: '감지된 중복 수',
    sixth: '재전송한 첫 번째 배치의 응답(오류, 오프셋)',
    endOffset: '로그 끝 오프셋(LEO)',
  },
  question: {
    prompt: '두 번째 배치는 중복으로 감지되었습니다. 첫 번째 배치는 어떻게 될까요?',
    options: {
      acknowledged: { label: '역시 중복으로 감지된다', reason: '브로커는 최근 배치 5개만 추적합니다.' },
      refused: {
        label: '순서 오류로 거부된다',
        reason: '최근 배치 5개만 추적합니다. 멱등성 프로듀서의 동시 요청이 5개로 제한되는 이유입니다.',
      },
      stored: { label: '다시 저장된다', reason: '브로커는 시퀀스 번호가 이어지는 배치만 저장합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
