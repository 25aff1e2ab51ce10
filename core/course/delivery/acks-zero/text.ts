import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C19: {
      statement: 'With acks=0, the producer does not wait for an ACK.',
      short: 'acks=0 does not wait',
      note: 'The broker sends no response at all. The time saved depends on the machine and network. acks=all also waits for the followers, so the measurement uses three brokers.',
    },
  },
  title: 'Comparing acks=0, 1 and all',
  intro:
    'One record is sent with each acks setting and the network traffic is inspected. Throughput and latency are then measured.',
  result: 'With acks=0, the leader stores the record and sends no response.',
  cause: 'The producer saves a round trip, but receives neither the offset nor an error.',
  keywords: ['acks', 'acknowledgement', 'fire and forget', 'throughput', 'latency'],
  panels: { acks0: { title: 'Without waiting' }, acksAll: { title: 'Waiting for the ACK' } },
  charts: {
    throughput: { title: 'Throughput', unit: 'records/s' },
    latency: { title: 'Median time until a send completes', unit: 'ms' },
  },
  parameters: { error: 'Error on the first request' },
  stepLabels: { frames: 'Send one record', load: 'Measure' },
  steps: {
    frames: 'The record is stored with acks=0 and with acks=all, but acks=0 gets no response.',
    load: 'Each setting is measured on three brokers. acks=all also waits for two followers.',
  },
  checks: {
    answers0: 'acks=0: Produce responses',
    answers1: 'acks=1: Produce responses',
    answersAll: 'acks=all: Produce responses',
    stored: 'Record stored with each setting',
    runs: 'Configurations × rounds completed without errors',
    throughput: 'Throughput with acks=0 / 1 / all (records/s)',
    latency: 'Median latency with acks=0 / 1 / all (ms)',
  },
  question: {
    prompt: 'What does the broker return for a Produce request with acks=0?',
    options: {
      offset: {
        label: 'The offset',
        reason: 'The broker sends no response, so the producer never gets the offset.',
      },
      empty: { label: 'An empty response', reason: 'The broker sends no bytes at all.' },
      nothing: {
        label: 'Nothing',
        reason: 'There is no response. On an error, the broker closes the connection.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C19: {
      statement: 'acks=0이면 프로듀서는 ACK를 기다리지 않습니다.',
      short: 'acks=0은 ACK를 기다리지 않음',
      note: '브로커는 응답을 아예 보내지 않습니다. 절약되는 시간은 환경에 따라 다릅니다. acks=all은 팔로워의 복제까지 기다리므로 브로커 3대에서 측정합니다.',
    },
  },
  title: 'acks=0, 1, all 비교',
  intro: 'acks 설정별로 레코드를 하나씩 보내 통신 내용을 확인한 뒤, 처리량과 지연 시간을 측정합니다.',
  result: 'acks=0이면 리더는 레코드를 저장하고 응답은 보내지 않습니다.',
  cause: '응답을 기다리는 시간은 줄지만, 프로듀서는 오프셋도 오류도 받지 못합니다.',
  keywords: ['확인 응답', '응답 대기', '처리량', '지연 시간'],
  panels: { acks0: { title: '기다리지 않음' }, acksAll: { title: 'ACK를 기다림' } },
  charts: {
    throughput: { title: '처리량', unit: '레코드/초' },
    latency: { title: '전송 완료까지 걸린 시간의 중앙값', unit: 'ms' },
  },
  parameters: { error: '첫 요청의 오류' },
  stepLabels: { frames: '레코드 전송', load: '측정' },
  steps: {
    frames: '두 설정 모두 레코드는 저장되지만 acks=0에는 응답이 없습니다.',
    load: '브로커 3대에 같은 부하를 보냅니다. acks=all은 팔로워 2대의 복제까지 기다립니다.',
  },
  checks: {
    answers0: 'acks=0: Produce 응답 수',
    answers1: 'acks=1: Produce 응답 수',
    answersAll: 'acks=all: Produce 응답 수',
    stored: '설정별로 저장된 레코드',
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    throughput: 'acks=0 / 1 / all의 처리량(레코드/초)',
    latency: 'acks=0 / 1 / all의 지연 시간 중앙값(ms)',
  },
  question: {
    prompt: 'acks=0인 Produce 요청에 브로커는 무엇을 반환할까요?',
    options: {
      offset: { label: '오프셋', reason: '응답이 없으므로 프로듀서는 오프셋을 받지 못합니다.' },
      empty: { label: '빈 응답', reason: '브로커는 1바이트도 보내지 않습니다.' },
      nothing: { label: '응답하지 않는다', reason: '응답이 없으며, 오류가 나면 브로커가 연결을 닫습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
