import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C09: {
      statement: 'buffer.memory, 32 MB by default, holds the records that are waiting to be sent.',
      short: 'buffer.memory holds unsent records',
      note: 'When the buffer is full, send() blocks for up to max.block.ms and then fails with BufferExhaustedException, a TimeoutException. Memory is released when the response arrives.',
    },
  },
  title: "When the producer's buffer is full",
  intro:
    'Three records show how a small buffer is used. Then 34 records of 1 MB are sent while the broker is not responding. The default buffer.memory fits 33.',
  result: 'When buffer.memory is full, send() blocks for up to max.block.ms.',
  cause:
    'A batch holds its memory until the broker responds. Without a response in time, the blocked send() fails.',
  keywords: ['buffer memory', '32MB', 'backpressure', 'accumulator'],
  panels: {
    example: { title: 'A buffer for four batches' },
    timeout: { title: 'No response', subtitle: 'counts include one warm-up record' },
    response: { title: 'Response in time' },
  },
  stepLabels: {
    reserve: 'Three records',
    release: 'ACK',
    blocked: 'Full buffer',
    fill: 'No response',
    freed: 'Response',
  },
  steps: {
    reserve: 'Each batch reserves a whole batch.size of the buffer, however empty it is.',
    release: 'The memory is released when the broker acknowledges the batches.',
    blocked: '33 batches of 1 MB fill the buffer, and the next send() blocks.',
    fill: 'Without a response, send() fails after {blockedMs, number} ms.',
    freed: 'A response in time frees memory, and the last record is sent too.',
  },
  checks: {
    fits: 'max.block.ms=500: records acknowledged / failed',
    error: 'Exception for the last record',
    memory: 'Free plus allocated buffer memory (bytes)',
    blocked: 'Time for which send() blocked',
    granted: 'send() calls that blocked / resumed',
    all: 'Default max.block.ms: records acknowledged / failed',
  },
  question: {
    prompt: 'What does send() do when the buffer has no room for the next record?',
    options: {
      grows: { label: 'It enlarges the buffer', reason: 'buffer.memory is a fixed limit.' },
      waits: { label: 'It blocks', reason: 'It blocks until memory is released or max.block.ms expires.' },
      drops: {
        label: 'It drops the oldest record',
        reason: 'A producer never drops a record to free memory.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C09: {
      statement: 'buffer.memory(기본 32 MB)는 전송을 기다리는 레코드를 담는 버퍼입니다.',
      short: 'buffer.memory는 전송 대기 버퍼',
      note: '버퍼가 차면 send()는 최대 max.block.ms 동안 블로킹된 뒤 BufferExhaustedException(TimeoutException의 하위 클래스)으로 실패합니다. 메모리는 응답이 와야 반환됩니다.',
    },
  },
  title: '프로듀서 버퍼가 가득 찼을 때',
  intro:
    '먼저 레코드 3개로 작은 버퍼가 어떻게 쓰이는지 봅니다. 이어서 브로커가 응답하지 않는 동안 1 MB 레코드 34개를 보냅니다. 기본 buffer.memory에는 33개가 들어갑니다.',
  result: 'buffer.memory가 차면 send()는 최대 max.block.ms 동안 블로킹됩니다.',
  cause:
    '배치는 브로커가 응답할 때까지 메모리를 차지합니다. 제때 응답이 없으면 블로킹된 send()가 실패합니다.',
  keywords: ['버퍼 메모리', '32MB', '백프레셔', '배압'],
  panels: {
    example: { title: '배치 4개 크기의 버퍼' },
    timeout: { title: '응답이 없을 때', subtitle: '워밍업 레코드 1개 포함' },
    response: { title: '제때 응답할 때' },
  },
  stepLabels: {
    reserve: '레코드 3개',
    release: 'ACK',
    blocked: '버퍼 가득 참',
    fill: '응답 없음',
    freed: '응답 도착',
  },
  steps: {
    reserve: '배치는 덜 찼어도 버퍼에서 batch.size만큼을 차지합니다.',
    release: '브로커의 ACK를 받으면 메모리가 반환됩니다.',
    blocked: '1 MB 배치 33개로 버퍼가 차서 다음 send()가 블로킹됩니다.',
    fill: '응답이 없으면 send()는 {blockedMs, number} ms 뒤에 실패합니다.',
    freed: '제때 응답이 오면 메모리가 반환되어 마지막 레코드도 전송됩니다.',
  },
  checks: {
    fits: 'max.block.ms=500: 성공 / 실패한 레코드 수',
    error: '마지막 레코드의 예외',
    memory: '남은 버퍼와 할당된 버퍼의 합(바이트)',
    blocked: 'send()가 블로킹된 시간',
    granted: '블로킹된 / 재개된 send() 호출 수',
    all: '기본 max.block.ms: 성공 / 실패한 레코드 수',
  },
  question: {
    prompt: '버퍼에 다음 레코드가 들어갈 공간이 없으면 send()는 어떻게 할까요?',
    options: {
      grows: { label: '버퍼를 늘린다', reason: 'buffer.memory는 고정된 상한입니다.' },
      waits: { label: '블로킹된다', reason: '메모리가 반환되거나 max.block.ms가 지날 때까지 기다립니다.' },
      drops: { label: '가장 오래된 레코드를 버린다', reason: '공간을 만들려고 레코드를 버리지는 않습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
