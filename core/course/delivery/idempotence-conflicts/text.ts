import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C26: {
      statement:
        'With enable.idempotence=true, the producer fails to start with a ConfigException if acks is 0 or 1, retries is 0, or more than five requests may be in flight.',
      short: 'Explicit idempotence rejects conflicts',
      note: 'This applies only to an explicit setting. Otherwise a conflicting acks or retries disables idempotence (C27).',
    },
  },
  title: 'Settings that conflict with idempotence',
  intro: 'Five producers set enable.idempotence=true. One has compatible settings and four have a conflict.',
  result: 'Each conflicting setting stops the producer with a ConfigException.',
  cause: 'Idempotence requires acks=all, retries above 0 and at most five requests in flight.',
  keywords: [
    'ConfigException',
    'enable.idempotence',
    'acks',
    'retries',
    'max.in.flight.requests.per.connection',
  ],
  observation: '{rejected} of the four producers failed to start.',
  stepLabels: { agree: 'Valid settings', conflict: 'Conflicts', ended: 'Requests' },
  steps: {
    agree: 'A producer starts with acks=all and five requests in flight.',
    conflict: 'Four producers try acks=0, acks=1, retries=0 and six requests in flight.',
    ended: 'The four producers exit without sending a request.',
  },
  checks: {
    starts: 'Producers started with acks=all and five in flight',
    acks0: 'Exception with acks=0',
    acks1: 'Exception with acks=1',
    retries0: 'Exception with retries=0',
    inFlight6: 'Exception with max.in.flight.requests.per.connection=6',
    frames: 'Requests sent by the four producers',
  },
  question: {
    prompt: 'A producer sets enable.idempotence=true and acks=1. What happens?',
    options: {
      disabled: {
        label: 'It runs without idempotence',
        reason: 'That happens only if enable.idempotence is not set.',
      },
      overridden: {
        label: 'It runs with acks=all',
        reason: 'The client does not override an explicit setting.',
      },
      exception: { label: 'It fails to start', reason: 'The constructor throws a ConfigException.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C26: {
      statement:
        'enable.idempotence=true를 명시하고 acks를 0이나 1, retries를 0, 또는 동시 요청 수를 6 이상으로 설정하면 ConfigException이 발생해 프로듀서가 시작되지 않습니다.',
      short: '멱등성을 명시하면 설정 충돌 시 오류',
      note: '명시한 경우에만 해당합니다. 명시하지 않았다면 acks나 retries가 충돌할 때 멱등성이 꺼집니다(C27).',
    },
  },
  title: '멱등성과 충돌하는 설정',
  intro: '프로듀서 5개에 enable.idempotence=true를 명시합니다. 1개는 설정이 올바르고 4개는 충돌합니다.',
  result: '멱등성과 충돌하는 설정은 모두 ConfigException을 일으킵니다.',
  cause: '멱등성에는 acks=all, 1 이상의 retries, 5개 이하의 동시 요청이 필요합니다.',
  keywords: ['설정 충돌', '설정 오류', '멱등성', '중복 없는 전송 설정'],
  observation: '프로듀서 4개 중 시작에 실패한 것은 {rejected}개입니다.',
  stepLabels: { agree: '올바른 설정', conflict: '설정 충돌', ended: '요청 수' },
  steps: {
    agree: 'acks=all, 동시 요청 5개로 프로듀서를 시작합니다.',
    conflict: 'acks=0, acks=1, retries=0, 동시 요청 6개로 각각 시작해 봅니다.',
    ended: '프로듀서 4개가 요청을 하나도 보내지 않고 종료됩니다.',
  },
  checks: {
    starts: 'acks=all, 동시 요청 5개로 시작된 프로듀서 수',
    acks0: 'acks=0의 예외',
    acks1: 'acks=1의 예외',
    retries0: 'retries=0의 예외',
    inFlight6: 'max.in.flight.requests.per.connection=6의 예외',
    frames: '프로듀서 4개가 보낸 요청 수',
  },
  question: {
    prompt: 'enable.idempotence=true와 acks=1을 함께 설정하면 어떻게 될까요?',
    options: {
      disabled: {
        label: '멱등성이 꺼진 채 실행된다',
        reason: 'enable.idempotence를 명시하지 않았을 때의 동작입니다.',
      },
      overridden: {
        label: 'acks=all로 바뀌어 실행된다',
        reason: '클라이언트는 명시한 설정을 바꾸지 않습니다.',
      },
      exception: { label: '시작되지 않는다', reason: '생성자에서 ConfigException이 발생합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
