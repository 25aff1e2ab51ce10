import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C23: {
      statement: 'Without idempotence, retries can reorder records when several requests are in flight.',
      note: 'max.in.flight.requests.per.connection=1 prevents this. So does retries=0, but it can lose records.',
    },
  },
  title: 'One of three batches fails, without idempotence',
  checks: {
    answers: 'Five in flight: responses to B0, B1, B2 and the resent B1',
    order: 'Five in flight: batch order in the log',
    orderOfOne: 'One in flight: batch order in the log',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C23: {
      statement: '멱등성 없이 여러 요청을 동시에 보내면 재전송 때문에 순서가 바뀔 수 있습니다.',
      note: 'max.in.flight.requests.per.connection=1로 막을 수 있습니다. retries=0으로도 막을 수 있지만 레코드가 유실될 수 있습니다.',
    },
  },
  title: '배치 3개 중 하나가 실패할 때: 멱등성 미사용',
  checks: {
    answers: '동시 요청 5개: B0, B1, B2, 재전송한 B1의 응답',
    order: '동시 요청 5개: 로그의 배치 순서',
    orderOfOne: '동시 요청 1개: 로그의 배치 순서',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
