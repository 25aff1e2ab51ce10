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
  result: 'With five requests in flight, B2 is stored before B1.',
  cause:
    'Without sequence numbers, the leader stores batches as they arrive, so B2 can overtake the retry of B1.',
  observation: 'The log order is {fiveInFlightOrder} with five in flight, and {oneInFlightOrder} with one.',
  keywords: ['ordering', 'reordering', 'out of order', 'in flight', 'max.in.flight.requests.per.connection'],
  panels: { five: { title: 'Five in flight' }, one: { title: 'One in flight' } },
  stepLabels: { start: 'Start producers', fail: 'Fail B1', five: 'Five in flight', one: 'One in flight' },
  steps: {
    start: 'Two producers start, allowing five requests in flight and one.',
    fail: 'For both producers, B0 is stored and B1 fails.',
    five: 'With five in flight, B2 arrives before the retry of B1.',
    one: 'With one in flight, B2 waits until B1 is acknowledged.',
  },
  checks: {
    answers: 'Five in flight: error in each response',
    order: 'Five in flight: batch order in the log',
    orderOfOne: 'One in flight: batch order in the log',
  },
  question: {
    prompt: 'With five in flight, B1 fails while B2 is on its way. What will the log contain?',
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
  result: '동시 요청이 5개면 B2가 B1보다 먼저 저장됩니다.',
  cause: '시퀀스 번호가 없으면 리더는 도착한 순서대로 저장하므로 B2가 재전송된 B1을 앞지를 수 있습니다.',
  observation: '로그의 배치 순서는 동시 요청이 5개면 {fiveInFlightOrder}, 1개면 {oneInFlightOrder}입니다.',
  keywords: ['순서 역전', '순서 뒤바뀜', '순서 보장', '동시 요청', '인플라이트'],
  panels: { five: { title: '동시 요청 5개' }, one: { title: '동시 요청 1개' } },
  stepLabels: { start: '프로듀서 시작', fail: 'B1 실패', five: '동시 요청 5개', one: '동시 요청 1개' },
  steps: {
    start: '동시 요청 수가 5와 1인 프로듀서를 시작합니다.',
    fail: '양쪽 모두 B0은 저장되고 B1은 실패합니다.',
    five: '동시 요청이 5개면 재전송된 B1보다 B2가 먼저 도착합니다.',
    one: '동시 요청이 1개면 B1의 ACK를 받은 뒤에 B2를 보냅니다.',
  },
  checks: {
    answers: '동시 요청 5개: 응답별 오류',
    order: '동시 요청 5개: 로그의 배치 순서',
    orderOfOne: '동시 요청 1개: 로그의 배치 순서',
  },
  question: {
    prompt: '동시 요청 5개에서 B2가 전송 중일 때 B1이 실패하면 로그에 무엇이 남을까요?',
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
