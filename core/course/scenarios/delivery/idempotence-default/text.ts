import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C27: {
      statement: 'Idempotence is the default, and a conflicting acks or retries silently disables it.',
      note: 'True since 3.0, although the default took effect only in 3.0.1, 3.1.1 and 3.2.0. The client only logs an INFO line. More than five requests in flight disables idempotence with a warning before 4.0, and is a ConfigException since 4.0.',
      misconceptions: [
        {
          status: 'outdated',
          check: 'defaults',
          statement: 'The defaults are enable.idempotence=false and acks=1.',
          note: 'True before 3.0, which changed them to true and all (KIP-679).',
        },
      ],
    },
  },
  title: 'When enable.idempotence is not set',
  checks: {
    withAcks1: 'With acks=1, the producer ran with',
    told: 'With acks=1, starting the producer gave',
    note: "With acks=1, the client's log message",
    withSixInFlight: 'With six requests in flight',
    defaults: 'With nothing set, the producer ran with',
    // Stored in log snapshots up to 0.9.0.
    default: 'Defaults: producer ID in the batch',
    acks: 'acks=1: producer ID in the batch',
    inFlight: 'Six in flight: producer ID or exception',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C27: {
      statement:
        '멱등성은 기본으로 켜지며, 명시적으로 켜지 않았다면 acks나 retries가 충돌할 때 오류 없이 자동으로 꺼집니다.',
      note: '3.0부터의 기본값이지만 실제로는 3.0.1, 3.1.1, 3.2.0부터 적용됩니다. 클라이언트는 INFO 로그만 남깁니다. 동시 요청이 6개 이상이면 4.0 미만에서는 경고와 함께 멱등성이 꺼지고, 4.0부터는 ConfigException이 발생합니다.',
      misconceptions: [
        {
          status: 'outdated',
          check: 'defaults',
          statement: '기본값은 enable.idempotence=false, acks=1입니다.',
          note: '3.0 미만의 기본값입니다. 3.0부터는 각각 true와 all입니다(KIP-679).',
        },
      ],
    },
  },
  title: 'enable.idempotence를 설정하지 않았을 때',
  checks: {
    withAcks1: 'acks=1일 때의 실제 동작',
    told: 'acks=1일 때의 프로듀서 시작 결과',
    note: 'acks=1일 때의 클라이언트 로그 메시지',
    withSixInFlight: '동시 요청이 6개일 때',
    defaults: '아무것도 설정하지 않았을 때의 실제 동작',
    default: '기본 설정: 배치의 프로듀서 ID',
    acks: 'acks=1: 배치의 프로듀서 ID',
    inFlight: '동시 요청 6개: 프로듀서 ID 또는 예외',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
