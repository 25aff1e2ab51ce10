import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C19: {
      statement: 'With acks=0, the producer does not wait for an ACK.',
      note: 'The broker sends no response at all. The time saved depends on the machine and network. acks=all also waits for the followers, so the measurement uses three brokers.',
    },
  },
  title: 'Comparing acks=0, 1 and all',
  charts: {
    throughput: { title: 'Throughput', unit: 'records/s' },
    latency: { title: 'Median time until a send completes', unit: 'ms' },
  },
  checks: {
    answers0: 'acks=0: Produce responses',
    answers1: 'acks=1: Produce responses',
    answersAll: 'acks=all: Produce responses',
    stored: ['Record stored', 'acks=0: {0}, acks=1: {1}, acks=all: {2}'],
    runs: ['Measurements completed without errors', 'configurations: {0}, rounds of each: {1}'],
    throughput: ['Throughput', 'acks=0: {0} records/s, acks=1: {1} records/s, acks=all: {2} records/s'],
    latency: ['Median latency', 'acks=0: {0} ms, acks=1: {1} ms, acks=all: {2} ms'],
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C19: {
      statement: 'acks=0이면 프로듀서는 ACK를 기다리지 않습니다.',
      note: 'acks=0이면 브로커는 응답을 아예 보내지 않습니다. 얼마나 빨라지는지는 환경에 따라 다릅니다. acks=all은 팔로워의 복제까지 기다리므로 브로커 3대에서 측정합니다.',
    },
  },
  title: 'acks=0, 1, all 비교',
  charts: {
    throughput: { title: '처리량', unit: '레코드/초' },
    latency: { title: '전송 완료까지 걸린 시간의 중앙값', unit: 'ms' },
  },
  checks: {
    answers0: 'acks=0: Produce 응답 수',
    answers1: 'acks=1: Produce 응답 수',
    answersAll: 'acks=all: Produce 응답 수',
    stored: ['저장된 레코드', 'acks=0: {0}, acks=1: {1}, acks=all: {2}'],
    runs: ['오류 없이 끝난 측정', '설정 {0}개, 각 {1}회'],
    throughput: ['처리량', 'acks=0: 초당 {0}개, acks=1: 초당 {1}개, acks=all: 초당 {2}개'],
    latency: ['지연 시간 중앙값', 'acks=0: {0} ms, acks=1: {1} ms, acks=all: {2} ms'],
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
