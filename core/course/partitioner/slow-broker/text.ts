import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { comparisonText } from '../partitioner-comparison.ts';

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
    'Three brokers lead one partition each. First, one broker holds a single request. Then, under load, the broker of P0 delays every request by 20 ms.',
  result: 'The sticky partitioner of Kafka 2.4 sent {sticky} of the records to the slow broker.',
  cause:
    'It moves on only when a batch closes, and a waiting batch stays open. Since 3.3 it counts bytes instead.',
  keywords: ['skew', 'uneven distribution', 'adaptive partitioning'],
  panels: { sticky: { title: 'Sticky partitioner of Kafka 2.4 to 3.2', subtitle: 'emulated client' } },
  charts: {
    records: {
      title: 'Records per partition, sticky 2.4 (emulated)',
      unit: 'records',
      bars: { P0: 'P0 (slow)' },
    },
    share: {
      title: "Slow broker's share of the records (even: 33 %)",
      unit: '%',
      bars: comparisonText.en.bars,
    },
  },
  stepLabels: { backlog: 'No response', release: 'Response', race: 'Under load', compare: 'Shares' },
  steps: {
    backlog: 'The broker of P{slowPartition} has not responded, so its next batch keeps filling.',
    release: 'The slow broker gets four records at once. A fast broker gets one at a time.',
    race: 'Now under load: the broker of P0 takes 20 ms longer for every request.',
    compare: 'The slow broker gets {sticky} with Kafka 2.4 and {builtIn} since 3.3.',
  },
  checks: {
    runs: 'Configurations × rounds completed without errors',
    inTurn: 'Round robin: records per broker',
    sticky: "Sticky 2.4: slow broker's share of the records",
    builtIn: "Sticky 3.3+: slow broker's share of the records",
    p99: '99th percentile latency (ms)',
  },
  question: {
    prompt:
      'With the sticky partitioner of Kafka 2.4, what share of the records does the slow broker receive?',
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
  intro:
    '브로커 3대가 파티션을 하나씩 맡습니다. 먼저 그중 1대가 요청 하나를 보류합니다. 이어지는 측정에서는 P0의 브로커가 모든 요청을 20 ms 늦게 처리합니다.',
  result: 'Kafka 2.4의 스티키 파티셔너는 레코드의 {sticky}를 느린 브로커로 보냈습니다.',
  cause:
    '배치가 닫혀야 파티션을 바꾸는데, 대기 중인 배치는 계속 열려 있기 때문입니다. 3.3부터는 바이트 수를 기준으로 바꿉니다.',
  keywords: ['쏠림', '불균형', '편향', '적응형 파티셔닝'],
  panels: { sticky: { title: 'Kafka 2.4~3.2의 스티키 파티셔너', subtitle: '에뮬레이션한 클라이언트' } },
  charts: {
    records: { title: '스티키 2.4(에뮬레이션)의 파티션별 레코드 수', unit: '개', bars: { P0: 'P0(느림)' } },
    share: { title: '느린 브로커가 받은 비율(균등하면 33 %)', unit: '%', bars: comparisonText.ko.bars },
  },
  stepLabels: { backlog: '응답 없음', release: '응답 도착', race: '부하 측정', compare: '비율 비교' },
  steps: {
    backlog: 'P{slowPartition}의 브로커가 응답하지 않는 동안 다음 배치가 계속 채워집니다.',
    release: '빠른 브로커는 레코드를 1개씩, 느린 브로커는 4개를 한꺼번에 받습니다.',
    race: '이번에는 P0의 브로커가 매번 20 ms 느린 상태에서 부하를 보냅니다.',
    compare: '느린 브로커가 받는 비율은 2.4에서 {sticky}, 3.3부터는 {builtIn}입니다.',
  },
  checks: {
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    inTurn: '라운드 로빈: 브로커별 레코드 수',
    sticky: '스티키 2.4: 느린 브로커가 받은 비율',
    builtIn: '스티키 3.3+: 느린 브로커가 받은 비율',
    p99: '지연 시간 99번째 백분위수(ms)',
  },
  question: {
    prompt: 'Kafka 2.4의 스티키 파티셔너에서 느린 브로커는 레코드를 얼마나 받을까요?',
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
