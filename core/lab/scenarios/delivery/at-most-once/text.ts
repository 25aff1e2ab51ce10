import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C18: {
      statement:
        'At most once: a producer that does not retry can lose records. A is stored, B is lost and C follows.',
      short: 'At most once: records can be lost',
    },
  },
  title: 'A producer without retries',
  intro:
    'A producer sends A, B and C, and the connection closes while it sends B. This runs with retries=0 and then with acks=0.',
  result: 'B is lost: both logs contain only A and C.',
  cause:
    'Without a retry, a lost record stays lost. With acks=0, the application does not even receive an error.',
  keywords: ['at most once', 'message loss', 'data loss', 'retries=0', 'acks=0', 'delivery semantics'],
  panels: { noRetries: { title: 'No retries' }, noAcks: { title: 'No ACKs' } },
  stepLabels: {
    start: 'Start producers',
    first: 'Send A',
    noRetries: 'B, retries=0',
    noAcks: 'B, acks=0',
    last: 'Send C',
  },
  steps: {
    start: 'Two producers start. Only the first waits for ACKs.',
    first: 'Both producers send A, and the leader stores it.',
    noRetries: 'With retries=0, B is lost and send() reports an error.',
    noAcks: 'With acks=0, B is lost without an error.',
    last: 'Both producers continue with C.',
  },
  checks: {
    toldOfLoss: 'retries=0: error for B',
    requests: 'retries=0: Produce requests',
    log: 'retries=0: records in the log',
    toldNothing: 'acks=0: error for B',
    requestsNoAcks: 'acks=0: Produce requests',
    logNoAcks: 'acks=0: records in the log',
  },
  question: {
    prompt: 'With retries=0, the connection closes before the broker handles B. What will the log contain?',
    options: {
      abc: { label: 'A B C', reason: 'The producer does not resend B.' },
      ac: { label: 'A C', reason: 'B is never stored, and the producer continues with C.' },
      acb: { label: 'A C B', reason: 'B could follow C only if it were retried.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C18: {
      statement:
        '최대 한 번 전송: 재전송하지 않으면 레코드가 유실될 수 있습니다. A는 저장되고, B는 유실되고, C가 이어서 저장됩니다.',
      short: '최대 한 번 전송: 유실 가능',
    },
  },
  title: '재전송하지 않는 프로듀서',
  intro: 'A, B, C를 차례로 보내는데 B를 보낼 때 연결이 끊깁니다. retries=0과 acks=0으로 각각 실행합니다.',
  result: 'B는 유실되고 로그에는 A와 C만 남습니다.',
  cause:
    '재전송하지 않으면 중복은 없지만 유실될 수 있습니다. acks=0이면 애플리케이션은 오류조차 받지 못합니다.',
  keywords: ['최대 한 번 전송', '메시지 유실', '메시지 손실', '재시도', '전송 보장'],
  panels: { noRetries: { title: '재전송 없음' }, noAcks: { title: 'ACK 없음' } },
  stepLabels: {
    start: '프로듀서 시작',
    first: 'A 전송',
    noRetries: 'B, retries=0',
    noAcks: 'B, acks=0',
    last: 'C 전송',
  },
  steps: {
    start: '프로듀서 2개를 시작합니다. 첫 프로듀서만 ACK를 기다립니다.',
    first: '두 프로듀서가 A를 보내고 리더가 저장합니다.',
    noRetries: 'retries=0에서는 B가 유실되고 send()가 오류를 반환합니다.',
    noAcks: 'acks=0에서는 B가 오류 없이 유실됩니다.',
    last: '두 프로듀서가 이어서 C를 보냅니다.',
  },
  checks: {
    toldOfLoss: 'retries=0: B의 오류',
    requests: 'retries=0: Produce 요청 수',
    log: 'retries=0: 로그의 레코드',
    toldNothing: 'acks=0: B의 오류',
    requestsNoAcks: 'acks=0: Produce 요청 수',
    logNoAcks: 'acks=0: 로그의 레코드',
  },
  question: {
    prompt: 'retries=0에서 브로커가 B를 처리하기 전에 연결이 끊기면 로그에 무엇이 남을까요?',
    options: {
      abc: { label: 'A B C', reason: '프로듀서는 B를 재전송하지 않습니다.' },
      ac: { label: 'A C', reason: 'B는 저장되지 않고, 프로듀서는 이어서 C를 보냅니다.' },
      acb: { label: 'A C B', reason: 'B가 C 뒤에 저장되려면 재전송이 필요합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
