import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'A delayed EndTxn',
  intro:
    'A commit request is delayed in the network and arrives during the next transaction. Run it with transaction.version 1 and 2.',
  result:
    '{outcome, select, commits {Under TV1, the delayed EndTxn committed the next transaction.} other {Under TV2, the delayed EndTxn was rejected and had no effect.}}',
  cause:
    '{outcome, select, commits {Both transactions have the same PID and epoch, so the coordinator cannot distinguish them. Compare transaction.version=2.} other {With KIP-890 each commit raises the epoch, so the delayed request has an old one. Compare transaction.version=1.}}',
  keywords: ['EndTxn', 'KIP-890', 'KAFKA-17754', 'transaction.version', 'TV1', 'TV2', 'atomicity'],
  stepLabels: { first: 'Delayed commit', second: 'Next transaction', arrive: 'Late arrival', abort: 'Abort' },
  steps: {
    first: 'EndTxn with epoch {firstEpoch} is delayed. The producer times out, retries and commits o-1.',
    second: 'Under TV{version}, the next transaction writes o-2 with epoch {secondEpoch} and stays open.',
    arrive: 'The delayed EndTxn arrives and {outcome, select, commits {commits o-2} other {is rejected}}.',
    abort:
      '{outcome, select, commits {abortTransaction() fails, and read_committed consumers receive o-2.} other {abortTransaction() succeeds, and read_committed consumers skip o-2.}}',
  },
  checks: {
    epoch: 'Epoch of the second transaction',
    late: 'Error code for the delayed EndTxn',
    abort: 'Error from abortTransaction()',
    markers: 'Markers and their offsets',
    consumed: 'Records received with read_committed',
  },
  question: {
    prompt: 'The delayed commit request of the first transaction arrives now. What happens?',
    options: {
      commits: {
        label: 'It commits the second transaction',
        reason: 'This happens with transaction.version=1, where both transactions share an epoch.',
      },
      rejected: {
        label: 'It is rejected',
        reason: 'This happens with transaction.version=2, where each transaction has its own epoch.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '늦게 도착한 EndTxn',
  intro:
    '커밋 요청이 네트워크에서 지연되어 다음 트랜잭션 도중에 도착합니다. transaction.version 1과 2로 각각 실행해 보세요.',
  result:
    '{outcome, select, commits {TV1에서는 늦게 도착한 EndTxn이 다음 트랜잭션을 커밋했습니다.} other {TV2에서는 늦게 도착한 EndTxn이 거부되어 다음 트랜잭션에 영향이 없습니다.}}',
  cause:
    '{outcome, select, commits {두 트랜잭션의 PID와 에포크가 같아 코디네이터가 구분하지 못합니다. transaction.version=2와 비교해 보세요.} other {KIP-890에서는 커밋마다 에포크가 올라가므로 지연된 요청은 이전 에포크입니다. transaction.version=1과 비교해 보세요.}}',
  keywords: ['커밋 지연', '트랜잭션 종료', '트랜잭션 버전', '에포크', '원자성'],
  stepLabels: { first: '커밋 지연', second: '다음 트랜잭션', arrive: '늦은 도착', abort: '중단' },
  steps: {
    first: '에포크 {firstEpoch}의 EndTxn이 지연됩니다. 프로듀서는 타임아웃 후 재시도해 o-1을 커밋합니다.',
    second: 'TV{version}에서 다음 트랜잭션(에포크 {secondEpoch})이 o-2를 쓰고 열려 있습니다.',
    arrive:
      '지연된 EndTxn이 {outcome, select, commits {도착해 o-2를 커밋합니다} other {도착하지만 거부됩니다}}.',
    abort:
      '{outcome, select, commits {abortTransaction()은 실패하고 read_committed 컨슈머가 o-2를 읽습니다.} other {abortTransaction()이 성공하고 read_committed 컨슈머는 o-2를 건너뜁니다.}}',
  },
  checks: {
    epoch: '두 번째 트랜잭션의 에포크',
    late: '지연된 EndTxn의 오류 코드',
    abort: 'abortTransaction()의 오류',
    markers: '마커와 오프셋',
    consumed: 'read_committed로 읽은 레코드',
  },
  question: {
    prompt: '첫 트랜잭션의 지연된 커밋 요청이 지금 도착하면 어떻게 될까요?',
    options: {
      commits: {
        label: '두 번째 트랜잭션이 커밋된다',
        reason: '두 트랜잭션의 에포크가 같은 transaction.version=1의 동작입니다.',
      },
      rejected: {
        label: '거부된다',
        reason: '트랜잭션마다 에포크가 다른 transaction.version=2의 동작입니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
