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
  steps: {
    start: 'Two producers start with acks=all and enable.idempotence=false.',
    lostAck: 'The broker stores the record, but the connection closes before the ACK.',
    lostRequest: 'The connection closes before the broker handles the request.',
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
  steps: {
    start: 'acks=all, enable.idempotence=false로 프로듀서 2개를 시작합니다.',
    lostAck: '브로커가 레코드를 저장하지만 ACK 전에 연결이 끊깁니다.',
    lostRequest: '브로커가 요청을 처리하기 전에 연결이 끊깁니다.',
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
