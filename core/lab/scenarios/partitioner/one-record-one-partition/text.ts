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
    'A producer sends 30 unique values to a topic with three partitions. Every .log file is then searched for each value.',
  steps: {
    send: 'The producer sends 30 records.',
    find: 'The three files are searched. Records per partition: {spread}.',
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
  intro: '파티션이 3개인 토픽에 서로 다른 값 30개를 보낸 뒤, 모든 .log 파일에서 각 값을 찾습니다.',
  steps: {
    send: '프로듀서가 레코드 30개를 보냅니다.',
    find: '파일 3개를 검색합니다. 파티션별 레코드 수: {spread}.',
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
