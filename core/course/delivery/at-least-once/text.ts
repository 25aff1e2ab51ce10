import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C17: {
      statement:
        'At least once: a producer retries when it receives no ACK. A lost ACK causes a duplicate; after a lost request, the record is stored once.',
      short: 'At least once: a lost ACK causes a duplicate',
    },
  },
  title: 'A lost ACK and a lost request',
  intro:
    'Two producers without idempotence each send one record. One loses its connection after the broker stores the record, so the acknowledgement (ACK) is lost. The other loses its connection before the record is stored.',
  result: 'A lost ACK causes a duplicate. A lost request does not.',
  cause:
    'A producer cannot distinguish a lost ACK from a lost request. Without idempotence, its retry is a new record.',
  observation:
    '{hasAcks, select, false {With acks=0 there is no ACK to lose. Copies in the log: {lostAckCopies} from the first producer} other {Copies in the log: {lostAckCopies} after the lost ACK}}, {lostRequestCopies} after the lost request.{deduplicated, plural, =0 {} one { # retry was deduplicated.} other { # retries were deduplicated.}}',
  keywords: ['at least once', 'lost ACK', 'duplicate', 'retry', 'delivery semantics'],
  panels: { lostAck: { title: 'Lost ACK' }, lostRequest: { title: 'Lost request' } },
  stepLabels: {
    start: 'Start producers',
    lostAck: 'Lose the ACK',
    lostRequest: 'Lose the request',
    retry: 'Outcome',
  },
  steps: {
    start: 'Two producers start with the same settings.',
    lostAck: "The leader stores the first producer's record, but the ACK is lost.",
    lostRequest: "The second producer's request never reaches the leader.",
    retry: 'Neither producer has an ACK, so both resend the record.',
  },
  checks: {
    sentTwice: 'Lost ACK: Produce requests',
    duplicate: 'Lost ACK: records in the log',
    ackedOffset: 'Lost ACK: offset returned by send()',
    sentTwiceToo: 'Lost request: Produce requests',
    once: 'Lost request: records in the log',
    onceOffset: 'Lost request: offset returned by send()',
  },
  question: {
    prompt:
      'The broker stores a record, but the ACK is lost. How many times will the record appear in the log?',
    options: {
      one: {
        label: 'Once',
        reason: 'Without a producer ID, the broker cannot distinguish a retry from a new record.',
      },
      two: {
        label: 'Twice',
        reason: 'The producer retries, and the broker stores the retry as a new record.',
      },
      none: {
        label: 'Not at all: the write is undone',
        reason: 'A closed connection does not undo a write.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C17: {
      statement:
        '적어도 한 번 전송: ACK를 받지 못하면 재전송합니다. ACK 유실이면 중복이 생기고, 요청 유실이면 한 번만 저장됩니다.',
      short: '적어도 한 번 전송: ACK 유실 시 중복',
    },
  },
  title: 'ACK 유실과 요청 유실',
  intro:
    '멱등성을 끈 프로듀서 2개가 레코드를 하나씩 보냅니다. 하나는 브로커가 저장한 뒤에 연결이 끊겨 확인 응답(ACK)이 유실되고, 다른 하나는 저장 전에 끊깁니다.',
  result: 'ACK가 유실되면 중복이 생기고, 요청이 유실되면 한 번만 저장됩니다.',
  cause:
    '프로듀서는 ACK 유실과 요청 유실을 구분하지 못합니다. 멱등성이 없으면 재전송도 새 레코드로 저장됩니다.',
  observation:
    '{hasAcks, select, false {acks=0이면 유실될 ACK가 없습니다. 첫 번째 프로듀서의 레코드는} other {ACK가 유실된 레코드는}} {lostAckCopies, plural, =0 {저장되지 않았고} other {#번 저장되었고}}, 요청이 유실된 레코드는 {lostRequestCopies, plural, =0 {저장되지 않았습니다} other {#번 저장되었습니다}}.{deduplicated, plural, =0 {} other { 재전송 #건은 중복으로 걸러졌습니다.}}',
  keywords: ['적어도 한 번 전송', '최소 한 번', 'ACK 유실', '중복', '재전송', '재시도', '전송 보장'],
  panels: { lostAck: { title: 'ACK 유실' }, lostRequest: { title: '요청 유실' } },
  stepLabels: { start: '프로듀서 시작', lostAck: 'ACK 유실', lostRequest: '요청 유실', retry: '이후 동작' },
  steps: {
    start: '같은 설정으로 프로듀서 2개를 시작합니다.',
    lostAck: '리더가 첫 프로듀서의 레코드를 저장하지만 ACK가 유실됩니다.',
    lostRequest: '두 번째 프로듀서의 요청은 리더에 도착하지 못합니다.',
    retry: '둘 다 ACK를 받지 못했으므로 레코드를 재전송합니다.',
  },
  checks: {
    sentTwice: 'ACK 유실: Produce 요청 수',
    duplicate: 'ACK 유실: 로그의 레코드',
    ackedOffset: 'ACK 유실: send()가 반환한 오프셋',
    sentTwiceToo: '요청 유실: Produce 요청 수',
    once: '요청 유실: 로그의 레코드',
    onceOffset: '요청 유실: send()가 반환한 오프셋',
  },
  question: {
    prompt: '브로커가 레코드를 저장했지만 ACK가 유실되었습니다. 이 레코드는 로그에 몇 번 남을까요?',
    options: {
      one: {
        label: '한 번',
        reason: '프로듀서 ID가 없으면 브로커는 재전송과 새 레코드를 구분하지 못합니다.',
      },
      two: { label: '두 번', reason: '프로듀서가 재전송하고, 브로커는 이를 새 레코드로 저장합니다.' },
      none: {
        label: '쓰기가 취소되어 남지 않는다',
        reason: '연결이 끊겨도 저장된 레코드는 취소되지 않습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
