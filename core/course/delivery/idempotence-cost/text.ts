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
  result: 'Idempotence lowered throughput in {slowerPairs} of 7 paired runs on this machine.',
  cause:
    "The median loss was {costPercent} % (a negative loss is a gain). If the chart's range includes 100 %, the difference may be noise.",
  keywords: ['idempotence', 'overhead', 'performance', 'throughput'],
  charts: {
    throughput: {
      title: 'Relative throughput within each pair',
      unit: '% of the throughput without idempotence',
      bars: { plain: 'Idempotence off', idempotent: 'Idempotence on' },
    },
  },
  parameters: { batchSize: 'batch.size' },
  observation: 'The median throughput cost of idempotence was {costPercent} %.',
  stepLabels: { pairs: 'Measure' },
  steps: {
    pairs: 'Seven pairs of runs are measured.',
  },
  checks: {
    pairs: 'Pairs of runs completed without errors',
    cost: 'Median throughput loss',
  },
  question: {
    prompt: 'How much throughput does idempotence cost?',
    options: {
      low: { label: '20 % or less', reason: 'The broker checks one sequence number per batch, in memory.' },
      high: { label: 'More than 20 %', reason: 'Idempotence adds no bytes or requests to a batch.' },
    },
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
  result: '이 컴퓨터에서는 7쌍 중 {slowerPairs}쌍에서 멱등성을 켠 쪽의 처리량이 낮았습니다.',
  cause:
    '감소율의 중앙값은 {costPercent} %입니다(음수는 증가). 차트의 범위에 100 %가 포함되면 오차일 수 있습니다.',
  keywords: ['멱등성', '중복 없는 전송', '오버헤드', '성능 저하', '처리량'],
  charts: {
    throughput: {
      title: '측정 쌍별 상대 처리량',
      unit: '멱등성을 껐을 때 대비 %',
      bars: { plain: '멱등성 끔', idempotent: '멱등성 켬' },
    },
  },
  parameters: { batchSize: 'batch.size' },
  observation: '멱등성으로 인한 처리량 감소율의 중앙값은 {costPercent} %입니다.',
  stepLabels: { pairs: '측정' },
  steps: {
    pairs: '멱등성을 끈 실행과 켠 실행을 한 쌍으로 묶어 7번 측정합니다.',
  },
  checks: {
    pairs: '오류 없이 끝난 측정 쌍의 수',
    cost: '처리량 감소율의 중앙값',
  },
  question: {
    prompt: '멱등성을 켜면 처리량이 얼마나 줄어들까요?',
    options: {
      low: { label: '20 % 이하', reason: '브로커는 배치마다 시퀀스 번호 하나를 메모리에서 확인할 뿐입니다.' },
      high: { label: '20 % 초과', reason: '멱등성을 켜도 배치 크기나 배치당 요청 수는 늘지 않습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
