import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C25: {
      statement: 'Idempotence reduces throughput by up to 20 %.',
      short: 'The throughput cost of idempotence',
      note: 'The figure is an upper bound from early Kafka releases. The result here is the median and range measured on this machine.',
    },
  },
  title: 'The throughput cost of idempotence',
  intro:
    'The same load is sent with and without idempotence, seven times each. The result is the median difference.',
  steps: {
    pairs: 'Seven pairs of runs are measured.',
  },
  checks: {
    pairs: 'Pairs of runs completed without errors',
    cost: 'Median throughput loss',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C25: {
      statement: '멱등성을 켜면 처리량이 최대 20 % 줄어듭니다.',
      short: '멱등성의 처리량 비용',
      note: '초기 Kafka에서 나온 상한값입니다. 여기서는 이 컴퓨터에서 측정한 중앙값과 범위를 보여 줍니다.',
    },
  },
  title: '멱등성의 처리량 비용',
  intro: '멱등성을 켜고 끈 상태로 같은 부하를 7번씩 보내고, 차이의 중앙값을 구합니다.',
  steps: {
    pairs: '7쌍을 측정합니다.',
  },
  checks: {
    pairs: '오류 없이 끝난 측정 쌍의 수',
    cost: '처리량 감소율의 중앙값',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
