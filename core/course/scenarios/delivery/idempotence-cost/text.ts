import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C25: {
      status: 'depends',
      statement: 'Idempotence reduces throughput by up to 20%.',
      note: 'The figure is an upper bound from early Kafka releases. The result here is the median and range measured on this machine.',
    },
  },
  title: 'The throughput cost of idempotence',
  charts: {
    throughput: {
      title: 'Relative throughput within each pair',
      unit: '% of the throughput without idempotence',
      workload:
        'Each run sends keyless 100-byte records to 3 partitions on one broker as fast as possible, with acks=all and batch.size=16384, and ends after 100,000 records or 250 ms. There are 7 pairs, each with 4 runs of either setting. The times are those of the built-in client and broker.',
      bars: { plain: 'Idempotence off', idempotent: 'Idempotence on' },
    },
  },
  checks: {
    pairs: 'Pairs of runs completed without errors',
    cost: 'Median throughput loss (a negative loss is a gain)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C25: {
      status: 'depends',
      statement: '멱등성을 켜면 처리량이 최대 20% 줄어듭니다.',
      note: '초기 Kafka에서 나온 상한값입니다. 여기서는 이 컴퓨터에서 측정한 중앙값과 범위를 보여 줍니다.',
    },
  },
  title: '멱등성의 처리량 비용',
  charts: {
    throughput: {
      title: '측정 쌍별 상대 처리량',
      unit: '멱등성을 껐을 때 대비 %',
      workload:
        '실행마다 키 없는 100바이트 레코드를 브로커 1대의 파티션 3개로 최대한 빠르게 보내고(acks=all, batch.size=16384), 100,000개를 보내거나 250ms가 지나면 끝냅니다. 측정 쌍은 7개이며 쌍마다 두 설정을 4번씩 실행합니다. 시간은 내장 클라이언트와 브로커에서 잰 값입니다.',
      bars: { plain: '멱등성 끔', idempotent: '멱등성 켬' },
    },
  },
  checks: {
    pairs: '오류 없이 끝난 측정 쌍의 수',
    cost: '처리량 감소율의 중앙값(음수이면 증가)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
