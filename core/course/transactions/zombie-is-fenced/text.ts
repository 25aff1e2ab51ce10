import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C39: {
      statement:
        'A higher epoch fences the zombie producer: its writes are rejected and its open transaction is aborted.',
      short: 'The zombie is fenced',
      note: 'The zombie detects this only on its next request. The partition leader returns INVALID_PRODUCER_EPOCH (47) and the coordinator PRODUCER_FENCED (90). Before 2.7, both returned 47.',
    },
  },
  title: 'A zombie producer resumes',
  intro:
    'A producer is paused mid-transaction and a second instance starts with the same transactional.id. The first producer, now a zombie, is then resumed.',
  result: 'The zombie is fenced, and each order is committed once.',
  cause:
    "The second instance raised the epoch, so the leader and the coordinator both reject the zombie's requests.",
  keywords: ['zombie', 'fencing', 'epoch', 'ProducerFencedException', 'InvalidProducerEpochException'],
  parameters: { secondId: 'Suffix of the second transactional.id' },
  stepLabels: {
    freeze: 'Pause',
    twin: 'Second instance',
    rewrite: 'Commit',
    thaw: 'Resume zombie',
    read: 'Consume',
    before27: 'Older clients',
  },
  steps: {
    freeze: 'The producer sends two records and is paused before it commits.',
    twin: 'A second instance starts, which raises the epoch and aborts the transaction.',
    rewrite: 'The second instance writes the same orders and commits.',
    thaw: 'The zombie resumes. Its Produce and EndTxn requests are rejected.',
    read: 'read_committed receives each order once, and read_uncommitted twice.',
    before27: 'Pre-2.7 zombie requests are rejected too. The second instance continues.',
  },
  checks: {
    stopped: 'Processes that the OS reports as paused',
    waited: "Error code of the new instance's first InitProducerId",
    aborted: 'Marker of the open transaction (type@offset, epoch)',
    produce: "Error code of the zombie's Produce",
    endTxn: "Error code of the zombie's EndTxn",
    fatal: 'Error from abortTransaction()',
    nothingWritten: 'Records in the log (unchanged)',
    committed: 'Records consumed with read_committed',
    all: 'Records consumed with read_uncommitted',
    endTxnBefore27: 'EndTxn v1 error code',
    initBefore27: 'InitProducerId v3 error code',
    twinGoesOn: "Error in the second instance's next transaction",
  },
  question: {
    prompt:
      'A second instance commits, and then the zombie resumes. Whose records will read_committed receive?',
    options: {
      both: {
        label: "Both producers' records",
        reason: 'That would duplicate every order, which fencing prevents.',
      },
      zombie: {
        label: "The zombie's",
        reason: "The second instance increased the epoch, which aborted the zombie's transaction.",
      },
      twin: {
        label: "The second instance's",
        reason: 'Only the producer with the latest epoch can write and commit.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C39: {
      statement:
        '에포크가 올라가면 좀비 프로듀서는 펜싱됩니다. 쓰기는 거부되고 진행 중이던 트랜잭션은 중단됩니다.',
      short: '좀비 프로듀서 펜싱',
      note: '좀비는 다음 요청에서야 오류를 받습니다. 파티션 리더는 INVALID_PRODUCER_EPOCH(47), 코디네이터는 PRODUCER_FENCED(90)를 반환합니다. 2.7 미만에서는 둘 다 47입니다.',
    },
  },
  title: '좀비 프로듀서가 재개될 때',
  intro:
    '트랜잭션 도중 프로듀서를 일시 정지하고 같은 transactional.id로 새 프로듀서를 시작합니다. 그 뒤 좀비가 된 이전 프로듀서를 재개합니다.',
  result: '좀비는 펜싱되고, 주문은 한 번씩만 커밋됩니다.',
  cause: '새 프로듀서가 에포크를 올렸으므로 리더와 코디네이터 모두 좀비의 요청을 거부합니다.',
  keywords: ['좀비 프로듀서', '좀비 펜싱', '에포크', '일시 정지'],
  parameters: { secondId: '두 번째 transactional.id의 접미사' },
  stepLabels: {
    freeze: '일시 정지',
    twin: '새 프로듀서',
    rewrite: '커밋',
    thaw: '좀비 재개',
    read: '읽기',
    before27: '구버전 요청',
  },
  steps: {
    freeze: '프로듀서가 레코드 2개를 보내고 커밋 전에 일시 정지됩니다.',
    twin: '같은 ID의 새 프로듀서가 시작되면 에포크가 올라가고 트랜잭션이 중단됩니다.',
    rewrite: '새 프로듀서가 같은 주문을 쓰고 커밋합니다.',
    thaw: '좀비가 재개되지만 Produce와 EndTxn 요청이 모두 거부됩니다.',
    read: '각 주문을 read_committed는 한 번, read_uncommitted는 두 번 받습니다.',
    before27: '2.7 미만 형식의 좀비 요청도 거부되고, 새 프로듀서는 계속 씁니다.',
  },
  checks: {
    stopped: 'OS에서 일시 정지로 확인된 프로세스 수',
    waited: '새 프로듀서의 첫 InitProducerId 오류 코드',
    aborted: '진행 중이던 트랜잭션의 마커(종류@오프셋, 에포크)',
    produce: '좀비의 Produce 오류 코드',
    endTxn: '좀비의 EndTxn 오류 코드',
    fatal: 'abortTransaction()의 오류',
    nothingWritten: '로그의 레코드(변화 없음)',
    committed: 'read_committed로 읽은 레코드',
    all: 'read_uncommitted로 읽은 레코드',
    endTxnBefore27: 'EndTxn v1 오류 코드',
    initBefore27: 'InitProducerId v3 오류 코드',
    twinGoesOn: '새 프로듀서의 다음 트랜잭션 오류',
  },
  question: {
    prompt: '새 프로듀서가 커밋한 뒤 좀비가 재개됩니다. read_committed 컨슈머는 누구의 레코드를 받을까요?',
    options: {
      both: { label: '둘 다', reason: '그러면 주문이 중복됩니다. 펜싱이 이를 막습니다.' },
      zombie: { label: '좀비', reason: '새 프로듀서가 에포크를 올리면서 좀비의 트랜잭션은 중단되었습니다.' },
      twin: { label: '새 프로듀서', reason: '최신 에포크를 가진 프로듀서만 쓰고 커밋할 수 있습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
