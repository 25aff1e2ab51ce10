import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { PARTITIONER_LABELS } from '../partitioner-labels.ts';

const en = {
  claims: {
    C07: {
      status: 'depends',
      statement: "Sticky partitioning reduces latency by 30% or more and lowers the producer's CPU usage.",
      note: 'The sticky partitioner comes from KIP-480. The gain depends on the load and on the number of partitions and brokers, so it is measured on this machine.',
    },
  },
  title: 'Partitioners: latency and CPU time',
  charts: {
    requests: {
      title: 'Produce requests to 3 brokers',
      unit: 'requests',
      bars: PARTITIONER_LABELS.en,
    },
    p50Ms: { title: 'Median latency, 3 brokers', unit: 'ms', bars: PARTITIONER_LABELS.en },
    cpuMs: { title: 'Producer CPU time', unit: 'ms', bars: PARTITIONER_LABELS.en },
    oneBroker: { title: 'Median latency, one broker', unit: 'ms', bars: PARTITIONER_LABELS.en },
  },
  checks: {
    runs: ['Measurements completed without errors', 'configurations: {0}, rounds of each: {1}'],
    requests: 'Produce requests',
    p50: 'Median latency with 3 brokers (ms)',
    p50OneBroker: 'Median latency with one broker (ms)',
    p99: '99th percentile latency (ms)',
    cpu: 'Producer CPU time (ms)',
    change: ['Sticky 3.3+ compared with round robin', 'median latency {0}, CPU time {1}'],
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C07: {
      status: 'depends',
      statement: '스티키 파티셔닝은 지연 시간을 30% 이상 줄이고 프로듀서의 CPU 사용량도 낮춥니다.',
      note: '스티키 파티셔너는 KIP-480에서 도입되었습니다. 효과는 부하, 파티션 수, 브로커 수에 따라 달라지므로 이 컴퓨터에서 직접 측정합니다.',
    },
  },
  title: '파티셔너별 지연 시간과 CPU 시간',
  charts: {
    requests: {
      title: '브로커 3대로 보낸 Produce 요청',
      unit: '개',
      bars: PARTITIONER_LABELS.ko,
    },
    p50Ms: { title: '지연 시간 중앙값, 브로커 3대', unit: 'ms', bars: PARTITIONER_LABELS.ko },
    cpuMs: { title: '프로듀서 CPU 시간', unit: 'ms', bars: PARTITIONER_LABELS.ko },
    oneBroker: { title: '지연 시간 중앙값, 브로커 1대', unit: 'ms', bars: PARTITIONER_LABELS.ko },
  },
  checks: {
    runs: ['오류 없이 끝난 측정', '설정 {0}개, 각 {1}회'],
    requests: 'Produce 요청 수',
    p50: '브로커 3대의 지연 시간 중앙값(ms)',
    p50OneBroker: '브로커 1대의 지연 시간 중앙값(ms)',
    p99: '지연 시간 99번째 백분위수(ms)',
    cpu: '프로듀서 CPU 시간(ms)',
    change: ['라운드 로빈 대비 스티키 3.3+', '지연 시간 중앙값 {0}, CPU 시간 {1}'],
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
