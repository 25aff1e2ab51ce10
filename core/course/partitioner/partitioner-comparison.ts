/** The example and text that the lessons on round-robin and sticky partitioning share. */
import { RELEASE_BY_PROFILE } from '#core/config/client/client-profile.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { BatchingExample } from '../batching-example.ts';

/** Starts a round-robin and a default producer side by side, each with three partitions. The scenario needs three brokers. */
export function startComparison(
  context: ScenarioContext,
  steps: readonly string[],
): Promise<BatchingExample> {
  return BatchingExample.start(context, steps, {
    // Before 4.0, RoundRobinPartitioner skips partitions (KAFKA-9965).
    roundRobin: {
      partitions: 3,
      release: RELEASE_BY_PROFILE['4.x'],
      settings: { 'partitioner.class': 'RoundRobinPartitioner' },
    },
    default: { partitions: 3 },
  });
}

/** Runs the steps `assign` and `requests`, which send five keyless records with each partitioner. */
export async function compareFiveRecords(context: ScenarioContext): Promise<void> {
  const example = await startComparison(context, ['assign', 'requests']);
  await context.step('assign', () => example.send({ count: 5 }));
  await context.step('requests', () => example.finish());
}

const en = {
  panels: {
    roundRobin: { title: 'Round robin' },
    default: { title: 'Sticky', subtitle: 'the default since Kafka 2.4' },
  },
  stepLabels: { assign: 'Five records', requests: 'Requests' },
  steps: {
    assign: 'Round robin opens three batches for five records. Sticky opens one.',
    requests: 'Round robin needs three requests, one per broker. Sticky needs one.',
  },
  bars: { roundRobin: 'Round robin', sticky: 'Sticky 2.4 (emulated)', builtIn: 'Sticky 3.3+' },
};

const ko: typeof en = {
  panels: {
    roundRobin: { title: '라운드 로빈' },
    default: { title: '스티키', subtitle: 'Kafka 2.4부터 기본값' },
  },
  stepLabels: { assign: '레코드 5개', requests: '요청 전송' },
  steps: {
    assign: '레코드 5개를 라운드 로빈은 배치 3개에, 스티키는 1개에 담습니다.',
    requests: '같은 레코드에 라운드 로빈은 브로커마다 하나씩 요청 3개, 스티키는 1개를 씁니다.',
  },
  bars: { roundRobin: '라운드 로빈', sticky: '스티키 2.4(에뮬레이션)', builtIn: '스티키 3.3+' },
};

/** The shared text in each language. */
export const comparisonText = { en, ko };
