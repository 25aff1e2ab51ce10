import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C08: {
      statement: 'The original sticky partitioner sends more records to a slow broker.',
      short: 'A slow broker receives more',
      note: 'From 2.4 to 3.2, a batch keeps growing while it waits for a slow broker. Since 3.3 the partitioner counts bytes and prefers shorter queues (KIP-794).',
    },
  },
  title: 'Partitioning with one slow broker',
  intro:
    'Three emulated brokers lead one partition each. One of them delays every Produce response by 20 ms.',
  steps: {
    race: 'The RoundRobin, Sticky (2.4) and BuiltIn (3.3) partitioners send the same load.',
    compare: 'The slow broker receives {sticky} of the records with Sticky and {builtIn} with BuiltIn.',
  },
  checks: {
    runs: 'Configurations × rounds completed without errors',
    inTurn: 'RoundRobin: records per broker',
    sticky: "Sticky: slow broker's share of the records",
    builtIn: "BuiltIn: slow broker's share of the records",
    p99: '99th percentile latency (ms)',
  },
  question: {
    prompt: 'With the sticky partitioner of 2.4, what share of the records does the slow broker receive?',
    options: {
      more: {
        label: 'More than a third',
        reason: 'Its batches keep filling while they wait; the other brokers get small batches immediately.',
      },
      same: { label: 'A third', reason: 'The number of batches is even, but waiting batches grow larger.' },
      less: { label: 'Less than a third', reason: 'The partitioner avoids slow brokers only since 3.3.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C08: {
      statement: '초기 스티키 파티셔너는 느린 브로커에 레코드를 더 많이 보냅니다.',
      short: '느린 브로커로 레코드가 쏠림',
      note: '2.4~3.2에서는 느린 브로커를 기다리는 동안 배치가 계속 커집니다. 3.3부터는 바이트 수를 기준으로 하고 대기열이 짧은 쪽을 우선합니다(KIP-794).',
    },
  },
  title: '브로커 하나가 느릴 때의 파티셔닝',
  intro: '에뮬레이션한 브로커 3대가 파티션을 하나씩 맡고, 그중 1대는 Produce 응답이 20 ms 늦습니다.',
  steps: {
    race: 'RoundRobin, Sticky(2.4), BuiltIn(3.3) 파티셔너로 같은 부하를 보냅니다.',
    compare: '느린 브로커가 받은 레코드 비율: Sticky {sticky}, BuiltIn {builtIn}.',
  },
  checks: {
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    inTurn: 'RoundRobin: 브로커별 레코드 수',
    sticky: 'Sticky: 느린 브로커가 받은 비율',
    builtIn: 'BuiltIn: 느린 브로커가 받은 비율',
    p99: '지연 시간 99번째 백분위수(ms)',
  },
  question: {
    prompt: '2.4의 스티키 파티셔너에서 느린 브로커는 레코드를 얼마나 받을까요?',
    options: {
      more: {
        label: '3분의 1보다 많이',
        reason:
          '다른 브로커에는 작은 배치가 바로 가지만, 느린 브로커의 배치는 기다리는 동안 계속 채워집니다.',
      },
      same: { label: '3분의 1', reason: '배치 수는 비슷하지만 기다리는 배치가 더 커집니다.' },
      less: { label: '3분의 1보다 적게', reason: '느린 브로커를 피하는 것은 3.3부터입니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
