import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C09: {
      statement: 'buffer.memory, 32 MB by default, holds the records that are waiting to be sent.',
      note: 'When the buffer is full, send() blocks for up to max.block.ms and then fails with BufferExhaustedException, a TimeoutException. Memory is released when the response arrives.',
    },
  },
  title: "When the producer's buffer is full",
  checks: {
    fits: 'max.block.ms=500: records acknowledged / failed',
    error: 'Exception for the last record',
    memory: 'Free plus allocated buffer memory (bytes)',
    blocked: 'Time for which send() blocked',
    granted: 'send() calls that blocked / resumed',
    all: 'Default max.block.ms: records acknowledged / failed',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C09: {
      statement: 'buffer.memory(기본 32 MB)는 전송을 기다리는 레코드를 담는 버퍼입니다.',
      note: '버퍼가 차면 send()는 최대 max.block.ms 동안 블로킹된 뒤 BufferExhaustedException(TimeoutException의 하위 클래스)으로 실패합니다. 메모리는 응답이 와야 반환됩니다.',
    },
  },
  title: '프로듀서 버퍼가 가득 찼을 때',
  checks: {
    fits: 'max.block.ms=500: 성공 / 실패한 레코드 수',
    error: '마지막 레코드의 예외',
    memory: '남은 버퍼와 할당된 버퍼의 합(바이트)',
    blocked: 'send()가 블로킹된 시간',
    granted: '블로킹된 / 재개된 send() 호출 수',
    all: '기본 max.block.ms: 성공 / 실패한 레코드 수',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
