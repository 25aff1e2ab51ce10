import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C15: {
      statement: 'Use a large batch.size and linger.ms for throughput, and small values for low latency.',
      short: 'Throughput versus latency',
      note: 'The gain shrinks as batches grow. linger.ms adds latency only to batches that do not fill.',
    },
  },
  title: 'Measuring batch.size and linger.ms',
  intro:
    'Three records are sent with and without linger.ms. Then four combinations of batch.size and linger.ms are measured: throughput at full speed, and latency at 200 records/s.',
  result: 'Large batches raise throughput. Waiting for them adds latency.',
  cause:
    'A large batch shares the cost of a request among many records. At a low rate it never fills and waits for linger.ms.',
  keywords: ['tuning', 'trade-off', 'performance'],
  panels: { immediate: { title: 'For low latency' }, lingering: { title: 'For throughput' } },
  charts: {
    recordsPerSecond: { title: 'Throughput by batch.size and linger.ms', unit: 'records/s' },
    p50Ms: { title: 'Median latency by batch.size and linger.ms', unit: 'ms' },
  },
  stepLabels: { records: 'Three records', expiry: 'linger.ms', grid: 'Throughput', compare: 'Latency' },
  steps: {
    records: 'With linger.ms=0, each record leaves at once in its own request.',
    expiry: 'With a long linger.ms, the records are sent later but share one request.',
    grid: 'Four combinations send as fast as they can.',
    compare: 'At 200 records per second, waiting for a large batch adds latency.',
  },
  checks: {
    runs: 'Configurations × rounds completed without errors',
    records: 'Records per batch at full speed (small, large)',
    throughput: 'Throughput of large versus small batches (records/s)',
    latency: 'Median latency with batch.size=65536, linger.ms=50',
    atOnce: 'Median latency with batch.size=65536, linger.ms=0',
    grid: 'Records/s and p99 latency for each batch.size/linger.ms',
  },
  question: {
    prompt: 'At full speed, which producer sends more records per second?',
    options: {
      small: {
        label: '1 KiB batches, linger.ms=0',
        reason: 'Small batches are sent sooner, but need many more requests.',
      },
      large: {
        label: '64 KiB batches, linger.ms=50',
        reason: 'A full batch does not wait for linger.ms, and carries hundreds of records.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C15: {
      statement: '처리량이 중요하면 batch.size와 linger.ms를 크게, 지연 시간이 중요하면 작게 설정합니다.',
      short: '처리량과 지연 시간',
      note: '배치가 커질수록 이득은 줄어듭니다. linger.ms는 덜 찬 배치만 지연시킵니다.',
    },
  },
  title: 'batch.size와 linger.ms 측정',
  intro:
    'linger.ms가 0일 때와 길 때 레코드 3개를 보냅니다. 이어서 batch.size와 linger.ms의 네 가지 조합으로 최대 처리량과, 초당 200개를 보낼 때의 지연 시간을 측정합니다.',
  result: '배치가 크면 처리량이 늘고, 배치를 기다리면 지연 시간이 늘어납니다.',
  cause:
    '큰 배치는 요청 하나의 비용을 여러 레코드가 나눕니다. 레코드가 드물면 배치가 차지 않아 linger.ms만큼 기다립니다.',
  keywords: ['튜닝', '트레이드오프', '성능', '지연 없는 전송', '배치 전송', '높은 처리량'],
  panels: { immediate: { title: '지연 시간 우선' }, lingering: { title: '처리량 우선' } },
  charts: {
    recordsPerSecond: { title: 'batch.size, linger.ms별 처리량', unit: '레코드/초' },
    p50Ms: { title: 'batch.size, linger.ms별 지연 시간 중앙값', unit: 'ms' },
  },
  stepLabels: { records: '레코드 3개', expiry: 'linger.ms', grid: '처리량', compare: '지연 시간' },
  steps: {
    records: 'linger.ms=0이면 레코드마다 요청 하나로 바로 전송됩니다.',
    expiry: 'linger.ms가 길면 레코드는 늦게 전송되지만 요청 하나로 충분합니다.',
    grid: '네 가지 조합으로 최대 속도로 보냅니다.',
    compare: '초당 200개를 보낼 때는 큰 배치를 기다리는 만큼 지연 시간이 늘어납니다.',
  },
  checks: {
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    records: '최대 속도의 배치당 레코드 수(작은 배치, 큰 배치)',
    throughput: '큰 배치와 작은 배치의 처리량(레코드/초)',
    latency: '지연 시간 중앙값: batch.size=65536, linger.ms=50',
    atOnce: '지연 시간 중앙값: batch.size=65536, linger.ms=0',
    grid: 'batch.size/linger.ms별 초당 레코드 수와 p99 지연 시간',
  },
  question: {
    prompt: '최대 속도로 보낼 때 초당 더 많은 레코드를 보내는 프로듀서는 어느 쪽일까요?',
    options: {
      small: {
        label: '1 KiB 배치, linger.ms=0',
        reason: '작은 배치는 더 일찍 전송되지만 요청이 훨씬 많이 필요합니다.',
      },
      large: {
        label: '64 KiB 배치, linger.ms=50',
        reason: '가득 찬 배치는 linger.ms를 기다리지 않고 레코드 수백 개를 한 번에 전달합니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
