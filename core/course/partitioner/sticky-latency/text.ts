import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { comparisonText } from '../partitioner-comparison.ts';

const en = {
  claims: {
    C07: {
      statement: "Sticky partitioning reduces latency by 30 % or more and lowers the producer's CPU usage.",
      short: 'Sticky partitioning lowers latency',
      note: 'The sticky partitioner comes from KIP-480. The gain depends on the load and on the number of partitions and brokers, so it is measured on this machine.',
    },
  },
  title: 'Partitioners: latency and CPU time',
  intro:
    'Round robin and sticky partitioning each send five keyless records. Then they are measured with bursts of 64 records for 16 partitions on three brokers. Latency is the time from send() to the ACK.',
  result: 'On this machine, sticky partitioning changed median latency by {latency} %.',
  cause:
    'It sends fewer, larger batches. The course states −30 %. The three brokers share one thread, so a real cluster will differ.',
  keywords: ['sticky partitioning strategy', 'performance', '30%'],
  panels: comparisonText.en.panels,
  charts: {
    requests: {
      title: 'Produce requests to 3 brokers',
      unit: 'requests',
      bars: comparisonText.en.bars,
    },
    p50Ms: { title: 'Median latency, 3 brokers', unit: 'ms', bars: comparisonText.en.bars },
    cpuMs: { title: 'Producer CPU time', unit: 'ms', bars: comparisonText.en.bars },
    oneBroker: { title: 'Median latency, one broker', unit: 'ms', bars: comparisonText.en.bars },
  },
  stepLabels: {
    ...comparisonText.en.stepLabels,
    race: 'Three brokers',
    compare: 'Latency and CPU',
    oneBroker: 'One broker',
  },
  steps: {
    ...comparisonText.en.steps,
    race: 'With three brokers, round robin sends three times as many requests.',
    compare: 'Sticky 3.3+ compared with round robin: latency {latency} %, CPU time {cpu} %.',
    oneBroker:
      'The last chart repeats the load on one broker, where round-robin batches can share a request.',
  },
  checks: {
    runs: 'Configurations × rounds completed without errors',
    requests: 'Produce requests',
    p50: 'Median latency with 3 brokers (ms)',
    p50OneBroker: 'Median latency with one broker (ms)',
    p99: '99th percentile latency (ms)',
    cpu: 'Producer CPU time (ms)',
  },
  question: {
    prompt: 'Which partitioner needs fewer Produce requests for the same records?',
    options: {
      roundRobin: {
        label: 'Round robin',
        reason: 'Round robin spreads each burst over all brokers, and each broker needs a request.',
      },
      sticky: { label: 'Sticky', reason: 'A burst goes into one batch, which needs one request.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C07: {
      statement: '스티키 파티셔닝은 지연 시간을 30 % 이상 줄이고 프로듀서의 CPU 사용량도 낮춥니다.',
      short: '스티키는 지연 시간을 줄임',
      note: '스티키 파티셔너는 KIP-480에서 도입되었습니다. 효과는 부하, 파티션 수, 브로커 수에 따라 달라지므로 이 컴퓨터에서 직접 측정합니다.',
    },
  },
  title: '파티셔너별 지연 시간과 CPU 시간',
  intro:
    '라운드 로빈과 스티키로 키 없는 레코드 5개를 보냅니다. 이어서 브로커 3대의 파티션 16개에 레코드를 64개씩 보내며 측정합니다. 지연 시간은 send()부터 ACK까지입니다.',
  result: '이 컴퓨터에서 스티키의 지연 시간 중앙값은 라운드 로빈 대비 {latency} %입니다.',
  cause:
    '배치가 커져 요청이 줄어듭니다. 강의의 수치는 −30 %입니다. 브로커 3대가 스레드 하나를 함께 쓰므로 실제 클러스터와는 다릅니다.',
  keywords: ['스티키 파티셔닝 전략', '성능', '레이턴시', '지연시간', 'CPU 사용률'],
  panels: comparisonText.ko.panels,
  charts: {
    requests: {
      title: '브로커 3대로 보낸 Produce 요청',
      unit: '개',
      bars: comparisonText.ko.bars,
    },
    p50Ms: { title: '지연 시간 중앙값, 브로커 3대', unit: 'ms', bars: comparisonText.ko.bars },
    cpuMs: { title: '프로듀서 CPU 시간', unit: 'ms', bars: comparisonText.ko.bars },
    oneBroker: { title: '지연 시간 중앙값, 브로커 1대', unit: 'ms', bars: comparisonText.ko.bars },
  },
  stepLabels: {
    ...comparisonText.ko.stepLabels,
    race: '브로커 3대',
    compare: '지연 시간과 CPU',
    oneBroker: '브로커 1대',
  },
  steps: {
    ...comparisonText.ko.steps,
    race: '브로커가 3대이면 라운드 로빈은 요청을 3배 보냅니다.',
    compare: '스티키 3.3+는 라운드 로빈 대비 지연 시간 {latency} %, CPU 시간 {cpu} %입니다.',
    oneBroker:
      '마지막 차트는 브로커 1대에서 측정한 값입니다. 이때는 라운드 로빈의 배치도 한 요청에 실립니다.',
  },
  checks: {
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    requests: 'Produce 요청 수',
    p50: '브로커 3대의 지연 시간 중앙값(ms)',
    p50OneBroker: '브로커 1대의 지연 시간 중앙값(ms)',
    p99: '지연 시간 99번째 백분위수(ms)',
    cpu: '프로듀서 CPU 시간(ms)',
  },
  question: {
    prompt: '같은 레코드를 보낼 때 Produce 요청이 더 적은 파티셔너는 무엇일까요?',
    options: {
      roundRobin: {
        label: '라운드 로빈',
        reason: '라운드 로빈은 레코드를 모든 브로커에 나누어 보내므로 브로커마다 요청이 필요합니다.',
      },
      sticky: { label: '스티키', reason: '한 번에 보낸 레코드가 배치 하나에 모이므로 요청도 하나면 됩니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
