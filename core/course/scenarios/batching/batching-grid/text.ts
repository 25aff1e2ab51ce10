import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C15: {
      statement: 'Use a large batch.size and linger.ms for throughput, and small values for low latency.',
      note: 'The gain shrinks as batches grow. linger.ms adds latency only to batches that do not fill.',
    },
  },
  title: 'Measuring batch.size and linger.ms',
  charts: {
    recordsPerSecond: { title: 'Throughput by batch.size and linger.ms', unit: 'records/s' },
    p50Ms: { title: 'Median latency by batch.size and linger.ms', unit: 'ms' },
  },
  checks: {
    runs: ['Measurements completed without errors', 'configurations: {0}, rounds of each: {1}'],
    records: ['Records per batch at full speed', '{0} with batch.size=1024, {1} with batch.size=65536'],
    throughput: ['Throughput', '{0} records/s with large batches, {3} records/s with small batches'],
    latency: 'Median latency with batch.size=65536, linger.ms=50',
    atOnce: 'Median latency with batch.size=65536, linger.ms=0',
    p99: '99th percentile latency',
    // Stored in log snapshots up to 0.9.0.
    grid: 'Records/s and p99 latency for each batch.size/linger.ms',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C15: {
      statement: '처리량이 중요하면 batch.size와 linger.ms를 크게, 지연 시간이 중요하면 작게 설정합니다.',
      note: '배치가 커질수록 개선 폭은 줄어듭니다. linger.ms는 덜 찬 배치만 지연시킵니다.',
    },
  },
  title: 'batch.size와 linger.ms 측정',
  charts: {
    recordsPerSecond: { title: 'batch.size, linger.ms별 처리량', unit: '레코드/초' },
    p50Ms: { title: 'batch.size, linger.ms별 지연 시간 중앙값', unit: 'ms' },
  },
  checks: {
    runs: ['오류 없이 끝난 측정', '설정 {0}개, 각 {1}회'],
    records: ['최대 속도로 보낼 때의 배치당 레코드 수', 'batch.size=1024: {0}개, batch.size=65536: {1}개'],
    throughput: ['처리량', '큰 배치: 초당 {0}개, 작은 배치: 초당 {3}개'],
    latency: '지연 시간 중앙값: batch.size=65536, linger.ms=50',
    atOnce: '지연 시간 중앙값: batch.size=65536, linger.ms=0',
    p99: '지연 시간 99번째 백분위수',
    grid: 'batch.size/linger.ms별 초당 레코드 수와 p99 지연 시간',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
