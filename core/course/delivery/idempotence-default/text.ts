import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C27: {
      statement: 'Idempotence is the default since 3.0, and a conflicting setting silently disables it.',
      short: 'Conflicts disable default idempotence',
      note: 'The default took effect in 3.0.1, 3.1.1 and 3.2.0. The client only logs an INFO line. More than five requests in flight disables idempotence with a warning before 4.0, and is a ConfigException since 4.0.',
    },
  },
  title: 'When enable.idempotence is not set',
  intro:
    'Three producers leave enable.idempotence unset. Their batches show whether it is enabled: without it, a batch has no producer ID (PID).',
  result:
    '{byDefault, select, on {Idempotence is on by default, but acks=1 silently turns it off.} other {In this older client, idempotence is off by default.}}',
  cause:
    'A batch without a PID is not deduplicated. Set enable.idempotence=true so that a conflict causes an error.',
  keywords: ['enable.idempotence', 'default', 'Kafka 3.0', 'acks=1', 'KIP-679'],
  panels: { defaults: { title: 'Default settings' }, acks: { title: 'Only acks changed' } },
  stepLabels: { nothing: 'Defaults', acks: 'acks=1', inFlight: 'Six in flight' },
  steps: {
    nothing: 'With the default settings, the batch has {byDefault, select, on {a PID} other {no PID}}.',
    acks: 'With acks=1, the producer starts normally, but its batch has no PID.',
    inFlight:
      'A third producer allows six requests in flight and {exception, select, NONE {has no PID either} other {fails with {exception}}}.',
  },
  checks: {
    default: 'Defaults: producer ID in the batch',
    acks: 'acks=1: producer ID in the batch',
    told: 'acks=1: exception at startup',
    note: 'acks=1: client log message',
    inFlight: 'Six in flight: producer ID or exception',
  },
  question: {
    prompt: 'A producer sets only acks=1. What happens?',
    options: {
      refused: {
        label: 'It fails with a ConfigException',
        reason: 'With acks=1, that happens only if enable.idempotence=true is set explicitly.',
      },
      idempotent: { label: 'It runs with idempotence', reason: 'Idempotence requires acks=all.' },
      off: {
        label: 'It runs without idempotence',
        reason: 'Unless idempotence is set explicitly, acks=1 disables it without an error.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C27: {
      statement:
        '3.0부터 멱등성이 기본값이며, 명시하지 않은 멱등성은 설정이 충돌하면 오류 없이 자동으로 꺼집니다.',
      short: '기본 멱등성은 충돌 시 자동으로 꺼짐',
      note: '실제로는 3.0.1, 3.1.1, 3.2.0부터 적용됩니다. 클라이언트는 INFO 로그만 남깁니다. 동시 요청이 6개 이상이면 4.0 미만에서는 경고와 함께 꺼지고, 4.0부터는 ConfigException이 발생합니다.',
    },
  },
  title: 'enable.idempotence를 설정하지 않았을 때',
  intro:
    '프로듀서 3개가 enable.idempotence를 설정하지 않습니다. 배치에 프로듀서 ID(PID)가 없으면 멱등성이 꺼진 것입니다.',
  result:
    '{byDefault, select, on {멱등성은 기본으로 켜지지만, acks=1이면 오류 없이 꺼집니다.} other {이 구버전 클라이언트는 멱등성이 기본으로 꺼져 있습니다.}}',
  cause:
    'PID가 없는 배치는 중복이 걸러지지 않습니다. enable.idempotence=true를 명시하면 충돌을 오류로 확인할 수 있습니다.',
  keywords: ['멱등성', '기본값', '디폴트', '자동 비활성화', '설정 충돌'],
  panels: { defaults: { title: '기본 설정' }, acks: { title: 'acks만 변경' } },
  stepLabels: { nothing: '기본 설정', acks: 'acks=1', inFlight: '동시 요청 6개' },
  steps: {
    nothing: '기본 설정으로 보낸 배치에는 PID가 {byDefault, select, on {있습니다} other {없습니다}}.',
    acks: 'acks=1이면 정상적으로 시작되지만 배치에 PID가 없습니다.',
    inFlight:
      '동시 요청을 6개로 설정한 세 번째 프로듀서는 {exception, select, NONE {역시 PID가 없습니다} other {{exception} 예외로 실패합니다}}.',
  },
  checks: {
    default: '기본 설정: 배치의 프로듀서 ID',
    acks: 'acks=1: 배치의 프로듀서 ID',
    told: 'acks=1: 시작 시 예외',
    note: 'acks=1: 클라이언트 로그 메시지',
    inFlight: '동시 요청 6개: 프로듀서 ID 또는 예외',
  },
  question: {
    prompt: 'acks=1만 설정하면 어떻게 될까요?',
    options: {
      refused: {
        label: 'ConfigException이 발생한다',
        reason: 'acks=1에서는 enable.idempotence=true를 명시했을 때만 발생합니다.',
      },
      idempotent: { label: '멱등성이 켜진 채 실행된다', reason: '멱등성에는 acks=all이 필요합니다.' },
      off: {
        label: '멱등성이 꺼진 채 실행된다',
        reason: '명시하지 않은 멱등성은 acks=1이면 오류 없이 자동으로 꺼집니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
