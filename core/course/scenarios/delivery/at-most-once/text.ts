import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C18: {
      statement:
        'At most once: a producer that does not retry can lose records. m1 is stored, m2 is lost and m3 follows.',
    },
  },
  title: 'A producer without retries',
  checks: {
    toldOfLoss: 'acks=1, retries=0: result of send() for the lost m2',
    requests: 'acks=1: Produce requests',
    log: 'acks=1: records in the log',
    toldNothing: 'acks=0: result of send() for the lost m2',
    requestsNoAcks: 'acks=0: Produce requests',
    logNoAcks: 'acks=0: records in the log',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C18: {
      statement:
        '최대 한 번 전송: 재전송하지 않으면 레코드가 유실될 수 있습니다. m1은 저장되고, m2는 유실되고, m3이 이어서 저장됩니다.',
    },
  },
  title: '재전송하지 않는 프로듀서',
  checks: {
    toldOfLoss: 'acks=1, retries=0: 유실된 m2의 send() 결과',
    requests: 'acks=1: Produce 요청 수',
    log: 'acks=1: 로그의 레코드',
    toldNothing: 'acks=0: 유실된 m2의 send() 결과',
    requestsNoAcks: 'acks=0: Produce 요청 수',
    logNoAcks: 'acks=0: 로그의 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
