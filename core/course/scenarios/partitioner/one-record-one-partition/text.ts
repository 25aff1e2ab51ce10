import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C01: {
      statement: 'A topic has one or more partitions, and each record is stored in the log of one partition.',
    },
  },
  title: 'Where a record is stored',
  charts: { found: { title: "Values found in each partition's .log file", unit: 'records' } },
  checks: {
    once: ['Records found exactly once in the .log files', '{value} of 30'],
    used: ['Partitions that contain records', '{value} of 3'],
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C01: {
      statement: '토픽은 하나 이상의 파티션으로 이루어지고, 레코드는 그중 한 파티션의 로그에 저장됩니다.',
    },
  },
  title: '레코드가 저장되는 위치',
  charts: { found: { title: '파티션별 .log 파일에서 찾은 값', unit: '개' } },
  checks: {
    once: ['.log 파일에서 정확히 한 번 발견된 레코드', '30개 중 {value}개'],
    used: ['레코드가 있는 파티션', '3개 중 {value}개'],
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
