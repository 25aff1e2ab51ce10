import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C26: {
      statement:
        'With enable.idempotence=true, the producer fails to start with a ConfigException if acks is 0 or 1, retries is 0, or more than five requests may be in flight.',
      note: 'This applies only to an explicit setting. Otherwise a conflicting acks or retries disables idempotence.',
    },
  },
  title: 'Settings that conflict with idempotence',
  checks: {
    starts: 'Producers started with acks=all and five in flight',
    acks0: 'Exception with acks=0',
    acks1: 'Exception with acks=1',
    retries0: 'Exception with retries=0',
    inFlight6: 'Exception with max.in.flight.requests.per.connection=6',
    frames: 'Requests sent by the four conflicting producers',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C26: {
      statement:
        'enable.idempotence=true를 명시한 상태에서 acks가 0 또는 1이거나, retries가 0이거나, 동시 요청 수가 6 이상이면 ConfigException이 발생해 프로듀서가 시작되지 않습니다.',
      note: '멱등성을 명시적으로 켠 경우에만 해당합니다. 명시하지 않았다면 acks나 retries가 충돌할 때 멱등성이 꺼집니다.',
    },
  },
  title: '멱등성과 충돌하는 설정',
  checks: {
    starts: 'acks=all, 동시 요청 5개로 시작된 프로듀서 수',
    acks0: 'acks=0의 예외',
    acks1: 'acks=1의 예외',
    retries0: 'retries=0의 예외',
    inFlight6: 'max.in.flight.requests.per.connection=6의 예외',
    frames: '설정이 충돌한 프로듀서 4개가 보낸 요청 수',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
