import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C23: {
      statement: 'Without idempotence, retries can reorder records when several requests are in flight.',
      short: 'Without idempotence, retries can reorder',
      note: 'max.in.flight.requests.per.connection=1 prevents this. So does retries=0, but it can lose records.',
    },
  },
  title: 'One of three batches fails, without idempotence',
  intro:
    'A producer without idempotence sends batches B0, B1 and B2, and B1 fails once with NOT_ENOUGH_REPLICAS. This runs with up to five requests in flight, then with one.',
  steps: {
    start: 'Two producers start, allowing five requests in flight and one.',
    five: 'With five in flight, the batches are sent together.',
    one: 'With one in flight, each batch waits for the previous response.',
  },
  checks: {
    answers: 'Five in flight: error in each response',
    order: 'Five in flight: batch order in the log',
    orderOfOne: 'One in flight: batch order in the log',
  },
  question: {
    prompt: 'B1 fails while B2 is in flight. What will the log contain?',
    options: {
      inOrder: {
        label: 'B0 B1 B2',
        reason: 'Without sequence numbers, the broker cannot detect that B1 is missing.',
      },
      swapped: { label: 'B0 B2 B1', reason: 'B2 is stored before the retry of B1 arrives.' },
      lost: { label: 'B0 B2', reason: 'NOT_ENOUGH_REPLICAS is retriable, so B1 is resent.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C23: {
      statement: '멱등성 없이 여러 요청을 동시에 보내면 재전송 때문에 순서가 바뀔 수 있습니다.',
      short: '멱등성이 없으면 순서가 바뀔 수 있음',
      note: 'max.in.flight.requests.per.connection=1로 막을 수 있습니다. retries=0으로도 막을 수 있지만 레코드가 유실될 수 있습니다.',
    },
  },
  title: '배치 3개 중 하나가 실패할 때: 멱등성 미사용',
  intro:
    '멱등성을 끄고 배치 B0, B1, B2를 보내며, B1은 NOT_ENOUGH_REPLICAS로 한 번 실패합니다. 동시 요청(in-flight) 수를 5와 1로 두고 각각 실행합니다.',
  steps: {
    start: '동시 요청 수가 5와 1인 프로듀서를 시작합니다.',
    five: '동시 요청이 5개면 배치를 연달아 보냅니다.',
    one: '동시 요청이 1개면 앞선 응답을 받은 뒤에 보냅니다.',
  },
  checks: {
    answers: '동시 요청 5개: 응답별 오류',
    order: '동시 요청 5개: 로그의 배치 순서',
    orderOfOne: '동시 요청 1개: 로그의 배치 순서',
  },
  question: {
    prompt: 'B2가 전송 중일 때 B1이 실패하면 로그에 무엇이 남을까요?',
    options: {
      inOrder: {
        label: 'B0 B1 B2',
        reason: '시퀀스 번호가 없으면 브로커는 B1이 빠진 것을 감지하지 못합니다.',
      },
      swapped: { label: 'B0 B2 B1', reason: '재전송된 B1이 도착하기 전에 B2가 저장됩니다.' },
      lost: { label: 'B0 B2', reason: 'NOT_ENOUGH_REPLICAS는 재시도 가능한 오류이므로 B1이 재전송됩니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
