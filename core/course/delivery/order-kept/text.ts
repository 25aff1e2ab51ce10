import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C22: {
      statement:
        'Idempotence preserves ordering: if batch B1 fails, the broker rejects B2 too, and the producer resends both in order.',
      short: 'Idempotence preserves ordering',
      note: 'Since 1.0 this holds for up to five requests in flight, so max.in.flight.requests.per.connection=1 is unnecessary.',
    },
  },
  title: 'One of three batches fails, with idempotence',
  intro:
    'An idempotent producer sends batches B0 (records 0–10), B1 (11–20) and B2 (21–30) without waiting for ACKs. B1 fails once with NOT_ENOUGH_REPLICAS.',
  result: 'B1 fails once, but the order in the log is still B0, B1, B2.',
  cause: 'With idempotence, the leader rejects any batch after a sequence gap, so B2 cannot overtake B1.',
  observation: 'The log order is {order}.',
  keywords: ['ordering', 'in flight', 'OutOfOrderSequenceException', 'idempotence', 'retry'],
  stepLabels: {
    start: 'Start producer',
    first: 'Store B0',
    fail: 'Fail B1',
    send: 'B2 arrives',
    disk: 'Retry',
  },
  steps: {
    start: 'The producer starts.',
    first: 'The leader stores B0, the first of three batches in flight.',
    fail: 'B1 fails with NOT_ENOUGH_REPLICAS, a retriable error.',
    send: 'B2 is rejected: it starts at sequence number 21 instead of 11.',
    disk: 'The producer resends B1 and then B2.',
  },
  checks: {
    sequences: 'First sequence number of each request',
    answers: 'Error in each response',
    order: 'Batch order in the log',
    offsets: 'Base offset of each batch',
  },
  question: {
    prompt: 'B0 is stored, B1 has failed and B2 is already in flight. What happens to B2?',
    options: {
      stored: { label: 'It is stored after B0', reason: 'Its sequence number does not follow that of B0.' },
      refused: {
        label: 'It is rejected and resent after B1',
        reason: 'The gap causes OUT_OF_ORDER_SEQUENCE_NUMBER (45). The producer resends B1 and then B2.',
      },
      held: {
        label: 'It is buffered until B1 arrives',
        reason: 'The broker does not buffer out-of-order batches.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C22: {
      statement:
        '멱등성은 순서를 보장합니다. 배치 B1이 실패하면 B2도 거부되고, 프로듀서가 둘을 순서대로 재전송합니다.',
      short: '멱등성은 순서를 보장',
      note: '1.0부터 동시 요청 5개까지 보장되므로 max.in.flight.requests.per.connection=1은 필요 없습니다.',
    },
  },
  title: '배치 3개 중 하나가 실패할 때: 멱등성 사용',
  intro:
    '멱등성 프로듀서가 배치 B0(레코드 0~10), B1(11~20), B2(21~30)를 ACK를 기다리지 않고 보냅니다. B1은 NOT_ENOUGH_REPLICAS로 한 번 실패합니다.',
  result: 'B1이 한 번 실패해도 로그의 순서는 B0, B1, B2입니다.',
  cause: '멱등성을 켜면 시퀀스 번호가 이어지지 않는 배치는 거부되므로 B2가 B1을 앞지를 수 없습니다.',
  observation: '로그의 배치 순서는 {order}입니다.',
  keywords: ['순서 보장', '전송 순서', '동시 요청', '인플라이트', '멱등성', '재전송'],
  stepLabels: { start: '프로듀서 시작', first: 'B0 저장', fail: 'B1 실패', send: 'B2 도착', disk: '재전송' },
  steps: {
    start: '프로듀서를 시작합니다.',
    first: '연달아 보낸 배치 3개 중 첫 번째인 B0을 리더가 저장합니다.',
    fail: 'B1이 재시도 가능한 오류인 NOT_ENOUGH_REPLICAS로 실패합니다.',
    send: 'B2는 시퀀스 번호가 11이 아닌 21로 시작하므로 거부됩니다.',
    disk: '프로듀서가 B1, B2 순으로 재전송합니다.',
  },
  checks: {
    sequences: '요청별 첫 시퀀스 번호',
    answers: '응답별 오류',
    order: '로그의 배치 순서',
    offsets: '배치별 시작 오프셋',
  },
  question: {
    prompt: 'B0은 저장되고 B1은 실패했는데 B2는 이미 전송 중입니다. B2는 어떻게 될까요?',
    options: {
      stored: { label: 'B0 다음에 저장된다', reason: 'B2의 시퀀스 번호는 B0과 이어지지 않습니다.' },
      refused: {
        label: '거부된 뒤 B1 다음에 재전송된다',
        reason:
          '시퀀스 번호가 이어지지 않아 OUT_OF_ORDER_SEQUENCE_NUMBER(45)가 반환되고, 프로듀서가 B1, B2 순으로 재전송합니다.',
      },
      held: { label: 'B1이 올 때까지 보관된다', reason: '브로커는 순서가 어긋난 배치를 보관하지 않습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
