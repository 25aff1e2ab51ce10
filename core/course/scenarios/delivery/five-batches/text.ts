import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C24: {
      statement:
        'The broker detects duplicates only among the last five batches per producer ID and partition.',
      note: 'True since 1.0. An older batch is rejected with OUT_OF_ORDER_SEQUENCE_NUMBER (45), not DUPLICATE_SEQUENCE_NUMBER (46).',
    },
  },
  title: 'Resending old batches',
  checks: {
    six: 'Responses to the six batches',
    fifth: 'Response to the resent second batch (the fifth from the end)',
    recognised: 'Duplicates detected',
    sixth: 'Response to the resent first batch (the sixth from the end)',
    endOffset: 'Records in the log, of the 12 in the six batches',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C24: {
      statement: '브로커는 프로듀서 ID와 파티션마다 최근 배치 5개까지만 중복을 감지합니다.',
      note: 'Kafka 1.0부터 이렇게 동작합니다. 최근 5개보다 오래된 배치는 DUPLICATE_SEQUENCE_NUMBER(46)가 아닌 OUT_OF_ORDER_SEQUENCE_NUMBER(45)로 거부됩니다.',
    },
  },
  title: '오래된 배치 재전송',
  checks: {
    six: '배치 6개의 응답',
    fifth: '재전송한 두 번째 배치(끝에서 다섯 번째)의 응답',
    recognised: '감지된 중복 수',
    sixth: '재전송한 첫 번째 배치(끝에서 여섯 번째)의 응답',
    endOffset: '로그의 레코드 수(배치 6개의 레코드는 12개)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
