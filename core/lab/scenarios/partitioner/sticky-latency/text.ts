import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C07: {
      statement: "Sticky partitioning reduces latency by 30 % or more and lowers the producer's CPU usage.",
      short: 'Sticky partitioning lowers latency',
      note: 'The figure comes from KIP-480. The gain depends on the load and on the number of partitions and brokers, so it is measured on this machine.',
    },
  },
  title: 'Partitioners: latency and CPU time',
  intro:
    'The RoundRobin, Sticky (2.4) and BuiltIn (3.3) partitioners send bursts of 64 records to 16 partitions on 16 emulated brokers. Latency is the time from send() to the ACK. The Experiments area has a longer version.',
  steps: {
    race: 'Each partitioner sends the same load.',
    compare:
      'Compared with RoundRobin, BuiltIn reduces median latency by {latency} % and CPU time by {cpu} %.',
    oneBroker: 'The load is repeated with all 16 partitions on one broker.',
  },
  checks: {
    runs: 'Configurations × rounds completed without errors',
    requests: 'Produce requests',
    p50: 'Median latency with 16 emulated brokers (ms)',
    p50OneBroker: 'Median latency with one broker (ms)',
    p99: '99th percentile latency (ms)',
    cpu: 'Producer CPU time (ms)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C07: {
      statement: '스티키 파티셔닝은 지연 시간을 30 % 이상 줄이고 프로듀서의 CPU 사용량도 낮춥니다.',
      short: '스티키는 지연 시간을 줄임',
      note: 'KIP-480의 수치입니다. 효과는 부하, 파티션 수, 브로커 수에 따라 달라지므로 이 컴퓨터에서 직접 측정합니다.',
    },
  },
  title: '파티셔너별 지연 시간과 CPU 시간',
  intro:
    'RoundRobin, Sticky(2.4), BuiltIn(3.3) 파티셔너로 레코드를 64개씩 보냅니다. 파티션 16개가 에뮬레이션한 브로커 16대에 있습니다. 지연 시간은 send()부터 ACK까지이며, 실험 화면에서 더 길게 측정할 수 있습니다.',
  steps: {
    race: '파티셔너마다 같은 부하를 보냅니다.',
    compare: 'RoundRobin 대비 BuiltIn의 감소율: 지연 시간 중앙값 {latency} %, CPU 시간 {cpu} %.',
    oneBroker: '파티션 16개를 브로커 1대에 두고 다시 측정합니다.',
  },
  checks: {
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    requests: 'Produce 요청 수',
    p50: '에뮬레이션한 브로커 16대의 지연 시간 중앙값(ms)',
    p50OneBroker: '브로커 1대의 지연 시간 중앙값(ms)',
    p99: '지연 시간 99번째 백분위수(ms)',
    cpu: '프로듀서 CPU 시간(ms)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
