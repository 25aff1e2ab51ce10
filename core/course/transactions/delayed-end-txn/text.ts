import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'A delayed EndTxn',
  intro:
    'A commit request is delayed in the network and arrives during the next transaction. One producer uses the transaction protocol before KIP-890 (TV1), the other the current one (TV2).',
  result: 'The delayed EndTxn committed the next transaction under TV1, but not under TV2.',
  cause:
    'Under TV1 both transactions share an epoch. Under TV2 each commit raises it, so the delayed request has an old one.',
  panels: {
    Tv1: { title: 'TV1 protocol', subtitle: 'emulated 3.9 client' },
    Tv2: { title: 'TV2 protocol', subtitle: '4.x client, KIP-890' },
  },
  keywords: ['EndTxn', 'KIP-890', 'KAFKA-17754', 'transaction.version', 'TV1', 'TV2', 'atomicity'],
  parameters: { delayed: 'Delayed EndTxn' },
  stepLabels: {
    first: 'Delayed EndTxn',
    second: 'Next transaction',
    arrive: 'Late arrival',
    abort: 'End transaction',
  },
  steps: {
    first: 'Each EndTxn with epoch 0 is delayed. The producers time out, retry and commit o-1.',
    second: 'The next transaction writes o-2 and stays open: with epoch 0 under TV1, and epoch 1 under TV2.',
    arrive: 'The delayed EndTxn arrives. It commits o-2 under TV1 and is rejected under TV2.',
    abort: 'Both call abortTransaction(). Under TV1 it fails, and read_committed consumers receive o-2.',
  },
  checks: {
    epochsTv1: 'TV1: epochs of the two transactions',
    epochsTv2: 'TV2: epochs of the two transactions',
    lateTv1: 'TV1: error code for the delayed EndTxn',
    lateTv2: 'TV2: error code for the delayed EndTxn',
    abortTv1: 'TV1: error from ending the second transaction',
    abortTv2: 'TV2: error from ending the second transaction',
    markersTv1: 'TV1: markers and their offsets',
    markersTv2: 'TV2: markers and their offsets',
    consumedTv1: 'TV1: records received with read_committed',
    consumedTv2: 'TV2: records received with read_committed',
  },
  question: {
    prompt: 'The delayed commit request of the first transaction arrives now. Does it commit the second?',
    options: {
      both: {
        label: 'Under TV1 and TV2',
        reason: 'Under TV2 the request has an old epoch, so it is rejected.',
      },
      tv1: { label: 'Only under TV1', reason: 'Only under TV1 does its epoch match the open transaction.' },
      neither: {
        label: 'Under neither',
        reason: 'EndTxn identifies a transaction only by PID and epoch, which repeat under TV1.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '늦게 도착한 EndTxn',
  intro:
    '커밋 요청이 네트워크에서 지연되어 다음 트랜잭션 도중에 도착합니다. 한 프로듀서는 KIP-890 이전의 트랜잭션 프로토콜(TV1)을, 다른 프로듀서는 현재 프로토콜(TV2)을 사용합니다.',
  result: '늦게 도착한 EndTxn은 TV1에서만 다음 트랜잭션을 커밋했습니다.',
  cause:
    'TV1에서는 두 트랜잭션의 에포크가 같습니다. TV2에서는 커밋마다 에포크가 올라가므로 지연된 요청이 거부됩니다.',
  panels: {
    Tv1: { title: 'TV1 프로토콜', subtitle: '에뮬레이션한 3.9 클라이언트' },
    Tv2: { title: 'TV2 프로토콜', subtitle: '4.x 클라이언트, KIP-890' },
  },
  keywords: ['커밋 지연', '트랜잭션 종료', '트랜잭션 버전', '에포크', '원자성'],
  parameters: { delayed: '지연할 EndTxn' },
  stepLabels: { first: 'EndTxn 지연', second: '다음 트랜잭션', arrive: '늦은 도착', abort: '트랜잭션 종료' },
  steps: {
    first: '에포크 0의 EndTxn이 지연됩니다. 두 프로듀서는 타임아웃 후 재시도해 o-1을 커밋합니다.',
    second: '다음 트랜잭션이 o-2를 쓰고 열려 있습니다. 에포크는 TV1에서 0, TV2에서 1입니다.',
    arrive: '지연된 EndTxn이 도착합니다. TV1에서는 o-2를 커밋하고, TV2에서는 거부됩니다.',
    abort:
      '둘 다 abortTransaction()을 호출합니다. TV1에서는 실패하고 read_committed 컨슈머가 o-2를 읽습니다.',
  },
  checks: {
    epochsTv1: 'TV1: 두 트랜잭션의 에포크',
    epochsTv2: 'TV2: 두 트랜잭션의 에포크',
    lateTv1: 'TV1: 지연된 EndTxn의 오류 코드',
    lateTv2: 'TV2: 지연된 EndTxn의 오류 코드',
    abortTv1: 'TV1: 두 번째 트랜잭션 종료 시의 오류',
    abortTv2: 'TV2: 두 번째 트랜잭션 종료 시의 오류',
    markersTv1: 'TV1: 마커와 오프셋',
    markersTv2: 'TV2: 마커와 오프셋',
    consumedTv1: 'TV1: read_committed로 읽은 레코드',
    consumedTv2: 'TV2: read_committed로 읽은 레코드',
  },
  question: {
    prompt: '첫 트랜잭션의 지연된 커밋 요청이 지금 도착하면 두 번째 트랜잭션이 커밋될까요?',
    options: {
      both: { label: 'TV1과 TV2 모두 커밋된다', reason: 'TV2에서는 이전 에포크의 요청이므로 거부됩니다.' },
      tv1: { label: 'TV1에서만 커밋된다', reason: 'TV1에서만 요청의 에포크가 열린 트랜잭션과 일치합니다.' },
      neither: {
        label: '둘 다 커밋되지 않는다',
        reason: 'EndTxn은 PID와 에포크로만 트랜잭션을 구분하는데, TV1에서는 이 값이 같습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
