import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C04: {
      statement: 'Records without a key are distributed round robin across the partitions.',
      short: 'No key: round robin',
      note: 'True before 2.4. The default has been sticky since 2.4 (KIP-480) and was revised in 3.3 (KIP-794). RoundRobinPartitioner is still available, but from 2.4 to 3.9 it skips a partition on each new batch (KAFKA-9965).',
    },
  },
  title: 'Five records without keys',
  intro:
    'Five records without keys are sent to three partitions, first with the default partitioner and then with RoundRobinPartitioner.',
  result:
    '{defaultRule, select, roundRobin {Until Kafka 2.3, keyless records are sent round robin by default.} other {Since Kafka 2.4, keyless records stick to one partition by default.}}',
  cause: 'Round robin leaves every batch partly empty, so Kafka 2.4 made sticky partitioning the default.',
  keywords: ['round-robin strategy', 'null key', 'keyless'],
  panels: {
    default: { title: 'Default partitioner', subtitle: 'Kafka {release}' },
    named: {
      title: 'RoundRobinPartitioner',
      subtitle: 'Kafka {namedRelease} (added in 2.4, skips partitions until 3.9)',
    },
  },
  stepLabels: { default: 'Default', named: 'Round robin', sent: 'Send' },
  steps: {
    default:
      'The default partitioner {defaultUsed, plural, one {puts all five records in one batch} other {spreads five records over # batches}}.',
    named:
      '{namedUsed, plural, =3 {RoundRobinPartitioner moves to the next partition for each record.} other {In Kafka {namedRelease}, a bug makes RoundRobinPartitioner skip a partition.}}',
    sent: 'linger.ms expires. Batches for the same broker share a request.',
  },
  checks: {
    defaultBatches: 'Default: records per batch',
    defaultOrder: 'Default: partition change between records (+1 next, +0 same)',
    defaultDisk: 'Default: stored records, grouped by partition',
    exact: 'Round robin: partitions of record1 to record5',
    namedBatches: 'Round robin: records per batch',
    namedOrder: 'Round robin: partition change between records (+1 next)',
    namedDisk: 'Round robin: stored records, grouped by partition',
    skips: 'Round robin with bug KAFKA-9965: partitions of record1 to record5',
  },
  question: {
    prompt: 'How does the default partitioner of Kafka {release} distribute the five records?',
    options: {
      turn: {
        label: 'Round robin: batches of 2, 2 and 1',
        reason: 'Round robin is the default only before 2.4.',
      },
      one: {
        label: 'All to one partition, in one batch',
        reason: 'This is sticky partitioning, the default since 2.4.',
      },
      chance: {
        label: 'Each to a random partition',
        reason: "Java's default partitioner does not choose randomly for every record.",
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C04: {
      statement: '키가 없는 레코드는 라운드 로빈으로 파티션에 분배됩니다.',
      short: '키가 없으면 라운드 로빈',
      note: '2.4 미만의 동작입니다. 2.4부터 스티키가 기본이고(KIP-480) 3.3에서 개선되었습니다(KIP-794). RoundRobinPartitioner도 쓸 수 있지만 2.4~3.9에서는 새 배치마다 파티션을 건너뜁니다(KAFKA-9965).',
    },
  },
  title: '키 없는 레코드 5개',
  intro:
    '키 없는 레코드 5개를 파티션 3개에 보냅니다. 먼저 기본 파티셔너를, 다음에는 RoundRobinPartitioner를 씁니다.',
  result:
    '{defaultRule, select, roundRobin {Kafka 2.3까지는 키 없는 레코드를 라운드 로빈으로 분배합니다.} other {Kafka 2.4부터는 키 없는 레코드를 한 파티션에 모읍니다.}}',
  cause: '라운드 로빈은 배치가 잘 차지 않기 때문에 Kafka 2.4에서 기본값이 스티키 파티셔닝으로 바뀌었습니다.',
  keywords: ['라운드 로빈 전략', '라운드로빈', 'null 키', '키값'],
  panels: {
    default: { title: '기본 파티셔너', subtitle: 'Kafka {release}' },
    named: {
      title: 'RoundRobinPartitioner',
      subtitle: 'Kafka {namedRelease} (2.4에 추가, 3.9까지 파티션을 건너뜀)',
    },
  },
  stepLabels: { default: '기본 파티셔너', named: '라운드 로빈', sent: '전송' },
  steps: {
    default: '기본 파티셔너는 레코드 5개를 배치 {defaultUsed}개에 담습니다.',
    named:
      '{namedUsed, plural, =3 {RoundRobinPartitioner는 레코드마다 다음 파티션을 고릅니다.} other {Kafka {namedRelease}의 RoundRobinPartitioner는 버그로 파티션을 건너뜁니다.}}',
    sent: 'linger.ms가 만료되면 같은 브로커로 가는 배치를 한 요청에 보냅니다.',
  },
  checks: {
    defaultBatches: '기본: 배치별 레코드 수',
    defaultOrder: '기본: 레코드 간 파티션 변화(+1 다음, +0 그대로)',
    defaultDisk: '기본: 파티션별로 저장된 레코드',
    exact: '라운드 로빈: record1~record5의 파티션',
    namedBatches: '라운드 로빈: 배치별 레코드 수',
    namedOrder: '라운드 로빈: 레코드 간 파티션 변화(+1 다음)',
    namedDisk: '라운드 로빈: 파티션별로 저장된 레코드',
    skips: '라운드 로빈(KAFKA-9965 버그): record1~record5의 파티션',
  },
  question: {
    prompt: 'Kafka {release}의 기본 파티셔너는 레코드 5개를 어떻게 분배할까요?',
    options: {
      turn: { label: '라운드 로빈으로 2개, 2개, 1개', reason: '라운드 로빈은 2.4 미만에서만 기본값입니다.' },
      one: {
        label: '모두 한 파티션에 배치 하나로',
        reason: '2.4부터 기본값인 스티키 파티셔닝의 동작입니다.',
      },
      chance: {
        label: '레코드마다 무작위로',
        reason: 'Java의 기본 파티셔너는 레코드마다 무작위로 고르지 않습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
