import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { PARTITIONER_LABELS } from '../partitioner-labels.ts';

const en = {
  claims: {
    C08: {
      statement: 'The original sticky partitioner sends more records to a slow broker.',
      note: 'From 2.4 to 3.2, a batch keeps growing while it waits for a slow broker. Since 3.3 the partitioner counts bytes and prefers shorter queues (KIP-794).',
    },
  },
  title: 'Partitioning with one slow broker',
  charts: {
    records: {
      title: 'Records per partition, sticky 2.4 (emulated)',
      unit: 'records',
      bars: { P0: 'P0 (slow)' },
    },
    share: {
      title: "Slow broker's share of the records (even: 33%)",
      unit: '%',
      bars: PARTITIONER_LABELS.en,
    },
  },
  checks: {
    runs: ['Measurements completed without errors', 'configurations: {0}, rounds of each: {1}'],
    inTurn: ['Round robin: records per broker', '{0} on the slow broker, {1} and {2} on the others'],
    sticky: "Sticky 2.4: slow broker's share of the records",
    builtIn: "Sticky 3.3+: slow broker's share of the records",
    p99: '99th percentile latency (ms)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C08: {
      statement: '초기 스티키 파티셔너는 느린 브로커에 레코드를 더 많이 보냅니다.',
      note: '2.4~3.2에서는 느린 브로커를 기다리는 동안 배치가 계속 커집니다. 3.3부터는 보낸 바이트 수를 기준으로 파티션을 바꾸고, 대기열이 짧은 파티션을 우선합니다(KIP-794).',
    },
  },
  title: '브로커 하나가 느릴 때의 파티셔닝',
  charts: {
    records: { title: '스티키 2.4(에뮬레이션)의 파티션별 레코드 수', unit: '개', bars: { P0: 'P0(느림)' } },
    share: { title: '느린 브로커가 받은 레코드 비율(균등하면 33%)', unit: '%', bars: PARTITIONER_LABELS.ko },
  },
  checks: {
    runs: ['오류 없이 끝난 측정', '설정 {0}개, 각 {1}회'],
    inTurn: ['라운드 로빈: 브로커별 레코드 수', '느린 브로커 {0}개, 나머지 {1}개와 {2}개'],
    sticky: '스티키 2.4: 느린 브로커가 받은 레코드 비율',
    builtIn: '스티키 3.3+: 느린 브로커가 받은 레코드 비율',
    p99: '지연 시간 99번째 백분위수(ms)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
