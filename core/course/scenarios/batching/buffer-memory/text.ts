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
    fits: ['Stalled broker, max.block.ms=500', '{0} records acknowledged, {1} failed'],
    error: 'Exception for the last record',
    memory: ['Free plus allocated buffer memory', '{value} bytes'],
    blocked: 'Time for which send() blocked',
    granted: ['The broker responds in time: send() calls', '{0} blocked, {1} resumed'],
    all: ['The broker responds in time: records', '{0} acknowledged, {1} failed'],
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
    fits: ['브로커가 멈춘 상태, max.block.ms=500', '레코드 {0}개 성공, {1}개 실패'],
    error: '마지막 레코드의 예외',
    memory: ['남은 버퍼와 할당된 버퍼의 합', '{value}바이트'],
    blocked: 'send()가 블로킹된 시간',
    granted: ['브로커가 제때 응답한 경우의 send() 호출', '{0}개 블로킹, {1}개 재개'],
    all: ['브로커가 제때 응답한 경우의 레코드', '{0}개 성공, {1}개 실패'],
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
