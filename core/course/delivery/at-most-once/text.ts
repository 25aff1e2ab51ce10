import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C18: {
      statement:
        'At most once: a producer that does not retry can lose records. m1 is stored, m2 is lost and m3 follows.',
      short: 'At most once: records can be lost',
    },
  },
  title: 'A producer without retries',
  intro:
    'A producer sends m1, m2 and m3, and the connection closes while it sends m2. This runs with retries=0 and then with acks=0.',
  result: 'm2 is lost: both logs contain only m1 and m3.',
  cause:
    'Without a retry, a lost record stays lost. With acks=0, the application does not even receive an error.',
  observation: 'The log contains {keysWithAcks} with acks=1, and {keysWithoutAcks} with acks=0.',
  keywords: ['at most once', 'message loss', 'data loss', 'retries=0', 'acks=0', 'delivery semantics'],
  panels: { noRetries: { title: 'With ACKs' }, noAcks: { title: 'No ACKs' } },
  stepLabels: {
    start: 'Start producers',
    first: 'Send m1',
    noRetries: 'm2, acks=1',
    noAcks: 'm2, acks=0',
    last: 'Send m3',
  },
  steps: {
    start: 'Two producers start. Only the first waits for ACKs.',
    first: 'Both producers send m1, and the leader stores it.',
    noRetries: 'With retries=0, m2 is lost and send() reports an error.',
    noAcks: 'With acks=0, m2 is lost without an error.',
    last: 'Both producers continue with m3.',
  },
  checks: {
    toldOfLoss: 'acks=1: error for m2',
    requests: 'acks=1: Produce requests',
    log: 'acks=1: records in the log',
    toldNothing: 'acks=0: error for m2',
    requestsNoAcks: 'acks=0: Produce requests',
    logNoAcks: 'acks=0: records in the log',
  },
  question: {
    prompt: 'With retries=0, the connection closes before the broker handles m2. What will the log contain?',
    options: {
      abc: { label: 'm1 m2 m3', reason: 'The producer does not resend m2.' },
      ac: { label: 'm1 m3', reason: 'm2 is never stored, and the producer continues with m3.' },
      acb: { label: 'm1 m3 m2', reason: 'm2 could follow m3 only if it were retried.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C18: {
      statement:
        '최대 한 번 전송: 재전송하지 않으면 레코드가 유실될 수 있습니다. m1은 저장되고, m2는 유실되고, m3이 이어서 저장됩니다.',
      short: '최대 한 번 전송: 유실 가능',
    },
  },
  title: '재전송하지 않는 프로듀서',
  intro: 'm1, m2, m3을 차례로 보내는데 m2를 보낼 때 연결이 끊깁니다. retries=0과 acks=0으로 각각 실행합니다.',
  result: 'm2는 유실되고 로그에는 m1과 m3만 남습니다.',
  cause:
    '재전송하지 않으면 중복은 없지만 유실될 수 있습니다. acks=0이면 애플리케이션은 오류조차 받지 못합니다.',
  observation: '로그에 남은 레코드는 acks=1이면 {keysWithAcks}, acks=0이면 {keysWithoutAcks}입니다.',
  keywords: ['최대 한 번 전송', '메시지 유실', '메시지 손실', '재시도', '전송 보장'],
  panels: { noRetries: { title: 'ACK 있음' }, noAcks: { title: 'ACK 없음' } },
  stepLabels: {
    start: '프로듀서 시작',
    first: 'm1 전송',
    noRetries: 'm2, acks=1',
    noAcks: 'm2, acks=0',
    last: 'm3 전송',
  },
  steps: {
    start: '프로듀서 2개를 시작합니다. 첫 프로듀서만 ACK를 기다립니다.',
    first: '두 프로듀서가 m1을 보내고 리더가 저장합니다.',
    noRetries: 'retries=0에서는 m2가 유실되고 send()가 오류를 반환합니다.',
    noAcks: 'acks=0에서는 m2가 오류 없이 유실됩니다.',
    last: '두 프로듀서가 이어서 m3을 보냅니다.',
  },
  checks: {
    toldOfLoss: 'acks=1: m2의 오류',
    requests: 'acks=1: Produce 요청 수',
    log: 'acks=1: 로그의 레코드',
    toldNothing: 'acks=0: m2의 오류',
    requestsNoAcks: 'acks=0: Produce 요청 수',
    logNoAcks: 'acks=0: 로그의 레코드',
  },
  question: {
    prompt: 'retries=0에서 브로커가 m2를 처리하기 전에 연결이 끊기면 로그에 무엇이 남을까요?',
    options: {
      abc: { label: 'm1 m2 m3', reason: '프로듀서는 m2를 재전송하지 않습니다.' },
      ac: { label: 'm1 m3', reason: 'm2는 저장되지 않고, 프로듀서는 이어서 m3을 보냅니다.' },
      acb: { label: 'm1 m3 m2', reason: 'm2가 m3 뒤에 저장되려면 재전송이 필요합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
