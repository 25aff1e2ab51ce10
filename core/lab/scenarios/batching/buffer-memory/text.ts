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
    'A producer sends 34 records of 1 MB while the broker is not responding. The default buffer.memory fits 33.',
  steps: {
    fill: 'Only {availableBytes} bytes are free. The last send() blocks for {blockedMs} ms and fails with BufferExhaustedException, a subclass of TimeoutException.',
    freed: 'This time the broker responds before the timeout, which frees memory for the last record.',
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
    prompt: 'The 34th record does not fit. What does send() do?',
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
  intro: '브로커가 응답하지 않는 동안 1 MB 레코드 34개를 보냅니다. 기본 buffer.memory에는 33개가 들어갑니다.',
  steps: {
    fill: '{availableBytes}바이트만 남아, 마지막 send()가 {blockedMs} ms 동안 블로킹된 뒤 BufferExhaustedException(TimeoutException의 하위 클래스)으로 실패합니다.',
    freed: '이번에는 타임아웃 전에 브로커가 응답해, 마지막 레코드가 메모리를 할당받습니다.',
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
    prompt: '34번째 레코드가 들어갈 공간이 없으면 send()는 어떻게 할까요?',
    options: {
      grows: { label: '버퍼를 늘린다', reason: 'buffer.memory는 고정된 상한입니다.' },
      waits: { label: '블로킹된다', reason: '메모리가 반환되거나 max.block.ms가 지날 때까지 기다립니다.' },
      drops: { label: '가장 오래된 레코드를 버린다', reason: '공간을 만들려고 레코드를 버리지는 않습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
