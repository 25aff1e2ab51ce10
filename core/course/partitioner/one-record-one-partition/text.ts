import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C01: {
      statement: 'A topic has one or more partitions, and each record is stored in the log of one partition.',
      short: 'One record, one partition',
    },
  },
  title: 'Where a record is stored',
  intro:
    'Five records are sent to a topic with three partitions. Then 30 unique values are sent, and every .log file is searched for each.',
  result: 'Each record is stored in exactly one partition.',
  cause:
    "The producer's partitioner chooses the partition before sending. The broker appends the record to that log only.",
  keywords: ['partitioner', 'topic', 'log', 'parallel processing'],
  panels: { example: { title: 'Five records' }, all: { title: '30 unique values' } },
  charts: { found: { title: "Values found in each partition's .log file", unit: 'records' } },
  stepLabels: { assign: 'Five records', append: 'Send', send: '30 records', find: 'Search the files' },
  steps: {
    assign: 'The partitioner puts each record in the batch of one partition.',
    append: 'Each batch is sent and appended to its own partition.',
    send: 'Another producer sends 30 unique values.',
    find: 'Each value is on disk once: {spread} = 30 records.',
  },
  checks: {
    once: 'Values found exactly once',
    used: 'Partitions that contain records',
  },
  question: {
    prompt: 'Where is each record stored?',
    options: {
      one: {
        label: 'In one partition',
        reason: 'The record is appended only to the partition that the partitioner chooses.',
      },
      all: {
        label: 'In every partition',
        reason: 'Partitions do not share records. Replication copies a partition to other brokers.',
      },
      leader: {
        label: "In the topic's leader partition",
        reason: 'A topic has no leader partition. Each partition has its own leader broker.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C01: {
      statement: '토픽은 하나 이상의 파티션으로 이루어지고, 레코드는 그중 한 파티션의 로그에 저장됩니다.',
      short: '레코드는 한 파티션에만 저장',
    },
  },
  title: '레코드가 저장되는 위치',
  intro:
    '파티션이 3개인 토픽에 레코드 5개를 보냅니다. 이어서 서로 다른 값 30개를 보내고 모든 .log 파일에서 각 값을 찾습니다.',
  result: '레코드는 정확히 한 파티션에만 저장됩니다.',
  cause: '전송 전에 프로듀서의 파티셔너가 파티션을 고르고, 브로커는 그 파티션의 로그에만 기록합니다.',
  keywords: ['파티셔너', '토픽', '로그', '병렬 처리'],
  panels: { example: { title: '레코드 5개' }, all: { title: '서로 다른 값 30개' } },
  charts: { found: { title: '파티션별 .log 파일에서 찾은 값', unit: '개' } },
  stepLabels: { assign: '레코드 5개', append: '전송', send: '레코드 30개', find: '파일 검색' },
  steps: {
    assign: '파티셔너가 레코드마다 파티션 하나를 골라 그 배치에 담습니다.',
    append: '배치는 전송된 뒤 각자의 파티션에 기록됩니다.',
    send: '다른 프로듀서가 서로 다른 값 30개를 보냅니다.',
    find: '모든 값이 디스크에 한 번씩만 있습니다: {spread} = 30개.',
  },
  checks: {
    once: '정확히 한 번 발견된 값의 수',
    used: '레코드가 있는 파티션 수',
  },
  question: {
    prompt: '레코드 하나는 어디에 저장될까요?',
    options: {
      one: { label: '파티션 하나', reason: '파티셔너가 고른 파티션에만 기록됩니다.' },
      all: {
        label: '모든 파티션',
        reason: '파티션끼리는 레코드를 공유하지 않습니다. 복제는 파티션을 다른 브로커에 복사하는 것입니다.',
      },
      leader: {
        label: '토픽의 리더 파티션',
        reason: '토픽을 대표하는 파티션은 없습니다. 파티션마다 리더 브로커가 있습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
