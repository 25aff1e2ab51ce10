import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C30: {
      statement:
        "The hash of a transactional.id selects a partition of __transaction_state. The leader of that partition is the ID's transaction coordinator.",
      short: "The ID's hash selects the coordinator",
      note: "The partition is the absolute value of Java's String.hashCode (0 for Integer.MIN_VALUE) modulo the partition count, 50 by default. The topic name starts with two underscores.",
    },
  },
  title: 'Finding the transaction coordinator',
  intro:
    'A producer sends FindCoordinator. The hash of its transactional.id is compared with the __transaction_state partition that stores its state.',
  result: 'The coordinator is the leader of __transaction_state-{partition}.',
  cause: 'The hash of {id} is {hash}, and its absolute value modulo {count} partitions is {partition}.',
  keywords: ['transaction coordinator', 'FindCoordinator', '__transaction_state', 'transactional.id', 'hash'],
  panels: { same: { title: 'One transactional.id' }, other: { title: 'Two other IDs' } },
  parameters: { id: 'transactional.id' },
  observation: 'The hash of {id} selects partition {partition} of __transaction_state.',
  stepLabels: { find: 'Find coordinator', hash: 'Other IDs', twin: 'Same ID', topic: 'Topic settings' },
  steps: {
    find: 'The hash of {id} selects partition {partition} of __transaction_state.',
    hash: 'Two other IDs hash to partitions {knownHash} and {smallestHash}, as they do in Java.',
    twin: 'A second instance with the same ID uses partition {partition} again.',
    topic: '__transaction_state has its own settings: {count} partitions and compaction.',
  },
  checks: {
    asked: 'transactional.id in FindCoordinator',
    home: "Partition that stores the ID's state",
    leader: "Coordinator's broker ID (that partition's leader)",
    knownHash: 'Partition of fencepost-c30-known-hash (hash −605062079)',
    smallestHash: 'Partition of polygenelubricants (hash −2147483648)',
    sameHome: 'Partition used for the second instance',
    partitions: 'Partition count (transaction.state.log.num.partitions)',
    replication: 'Replicas (transaction.state.log.replication.factor)',
    minIsr: 'Minimum in-sync replicas (transaction.state.log.min.isr)',
    cleanup: "The topic's cleanup.policy",
  },
  question: {
    prompt: 'A second instance starts with the same transactional.id. Which coordinator does it use?',
    options: {
      any: { label: 'The least busy broker', reason: 'Load plays no part in selecting the coordinator.' },
      same: { label: 'The same coordinator', reason: 'The same ID always hashes to the same partition.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C30: {
      statement:
        'transactional.id의 해시로 __transaction_state의 파티션이 정해지고, 그 파티션의 리더가 트랜잭션 코디네이터가 됩니다.',
      short: 'ID의 해시로 코디네이터 결정',
      note: 'Java String.hashCode의 절댓값(Integer.MIN_VALUE는 0)을 파티션 수(기본 50)로 나눈 나머지입니다. 토픽 이름은 밑줄 2개로 시작합니다.',
    },
  },
  title: '트랜잭션 코디네이터 찾기',
  intro:
    '프로듀서가 FindCoordinator를 보냅니다. transactional.id의 해시를, 상태가 실제로 저장된 __transaction_state 파티션과 비교합니다.',
  result: '__transaction_state-{partition}의 리더가 코디네이터입니다.',
  cause: '{id}의 해시는 {hash}이고, 그 절댓값을 파티션 수({count})로 나눈 나머지가 {partition}입니다.',
  keywords: ['트랜잭션 코디네이터 찾기', '트랜잭션 로그', '내부 토픽', '해시'],
  panels: { same: { title: '같은 transactional.id' }, other: { title: '다른 ID 2개' } },
  parameters: { id: 'transactional.id' },
  observation: '{id}의 해시로 __transaction_state의 {partition}번 파티션이 선택됩니다.',
  stepLabels: { find: '코디네이터 찾기', hash: '다른 ID', twin: '같은 ID', topic: '토픽 설정' },
  steps: {
    find: '{id}의 해시로 __transaction_state의 {partition}번 파티션이 정해집니다.',
    hash: '다른 ID 2개는 Java에서와 같이 {knownHash}번과 {smallestHash}번 파티션에 기록됩니다.',
    twin: '같은 ID의 새 프로듀서도 {partition}번 파티션을 사용합니다.',
    topic: '__transaction_state는 별도 설정을 씁니다. 파티션은 {count}개이고 컴팩션이 적용됩니다.',
  },
  checks: {
    asked: 'FindCoordinator의 transactional.id',
    home: 'ID의 상태가 저장된 파티션',
    leader: '코디네이터의 브로커 ID(해당 파티션의 리더)',
    knownHash: 'fencepost-c30-known-hash의 파티션(해시 −605062079)',
    smallestHash: 'polygenelubricants의 파티션(해시 −2147483648)',
    sameHome: '새 프로듀서의 상태가 저장된 파티션',
    partitions: '파티션 수(transaction.state.log.num.partitions)',
    replication: '복제본 수(transaction.state.log.replication.factor)',
    minIsr: '최소 ISR 수(transaction.state.log.min.isr)',
    cleanup: '토픽의 cleanup.policy',
  },
  question: {
    prompt: '같은 transactional.id로 새 프로듀서를 시작하면 어느 코디네이터를 사용할까요?',
    options: {
      any: { label: '가장 한가한 브로커', reason: '코디네이터는 부하와 관계없이 정해집니다.' },
      same: { label: '같은 코디네이터', reason: 'ID가 같으면 해시도 파티션도 같습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
