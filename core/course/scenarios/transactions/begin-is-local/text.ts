import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C32: {
      statement: "beginTransaction() changes only the producer's local state and sends no request.",
    },
  },
  title: 'Beginning a transaction',
  checks: {
    frames: 'Requests before the first record, except Metadata and ApiVersions',
    coordinator: 'States logged after beginTransaction()',
    first: 'Requests for the first record',
    ongoing: 'States logged after the first record',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C32: {
      statement: 'beginTransaction()은 프로듀서 내부 상태만 바꾸고 요청은 보내지 않습니다.',
    },
  },
  title: '트랜잭션 시작하기',
  checks: {
    frames: '첫 레코드 전의 요청 수(Metadata, ApiVersions 제외)',
    coordinator: 'beginTransaction()까지 기록된 상태',
    first: '첫 레코드를 보낼 때의 요청',
    ongoing: '첫 레코드까지 기록된 상태',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
