import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C04: {
      status: 'outdated',
      statement: 'Records without a key are distributed round robin across the partitions.',
      note: 'True before 2.4. The default has been sticky since 2.4 (KIP-480) and was revised in 3.3 (KIP-794). RoundRobinPartitioner is still available, but from 2.4 to 3.9.1 it skips a partition on each new batch (KAFKA-9965).',
    },
  },
  title: 'Five records without keys',
  checks: {
    defaultBatches: 'Default partitioner: records per batch',
    defaultDisk: 'Default partitioner: stored records, grouped by partition',
    namedBatches: 'Only if RoundRobinPartitioner is set: records per batch',
    namedDisk: 'Only if RoundRobinPartitioner is set: stored records, grouped by partition',
    skips: 'Only if RoundRobinPartitioner is set, with its bug KAFKA-9965: partitions of record1 to record5',
    defaultPartitions: 'Default partitioner: partitions of record1 to record5',
    namedPartitions: 'Only if RoundRobinPartitioner is set: partitions of record1 to record5',
    // Stored in log snapshots up to 0.9.0.
    defaultOrder: 'Default: partition change between records (+1 next, +0 same)',
    exact: 'Round robin: partitions of record1 to record5',
    namedOrder: 'Round robin: partition change between records (+1 next)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C04: {
      status: 'outdated',
      statement: '키가 없는 레코드는 라운드 로빈으로 파티션에 분배됩니다.',
      note: '2.4 미만의 동작입니다. 2.4부터 스티키가 기본이고(KIP-480) 3.3에서 개선되었습니다(KIP-794). RoundRobinPartitioner도 쓸 수 있지만 2.4~3.9.1에서는 새 배치마다 파티션을 건너뜁니다(KAFKA-9965).',
    },
  },
  title: '키 없는 레코드 5개',
  checks: {
    defaultBatches: '기본 파티셔너: 배치별 레코드 수',
    defaultDisk: '기본 파티셔너: 파티션별로 저장된 레코드',
    namedBatches: 'RoundRobinPartitioner를 직접 지정한 경우: 배치별 레코드 수',
    namedDisk: 'RoundRobinPartitioner를 직접 지정한 경우: 파티션별로 저장된 레코드',
    skips: 'RoundRobinPartitioner를 직접 지정한 경우(KAFKA-9965 버그): record1~record5의 파티션',
    defaultPartitions: '기본 파티셔너: record1~record5의 파티션',
    namedPartitions: 'RoundRobinPartitioner를 직접 지정한 경우: record1~record5의 파티션',
    defaultOrder: '기본: 레코드 간 파티션 변화(+1 다음, +0 그대로)',
    exact: '라운드 로빈: record1~record5의 파티션',
    namedOrder: '라운드 로빈: 레코드 간 파티션 변화(+1 다음)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
