import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { Lesson, LessonContext } from '#core/lab/runs/lessons/lesson.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { listMarkers } from '../../steps/log-contents.ts';
import { markHandled } from '../../steps/producer-helpers.ts';
import {
  createOrders,
  formatStates,
  getEpoch,
  getStatePartition,
  listStateRecords,
  waitForCompletion,
} from '../../steps/transaction-helpers.ts';

const en = {
  title: 'A transaction, step by step',
  question: 'Who makes sure that every partition gets its marker?',
  intro:
    'The producer could crash halfway, so a broker does it: the transaction coordinator. It tracks the producer by a name that you choose, the transactional.id, here “shop”. There are two transaction versions: TV1, the original, and TV2, from Kafka 4.0.',
  steps: {
    find: [
      'A starts, and sends its coordinator InitProducerId',
      'Coordinators keep their records in an internal topic, __transaction_state. A hash of the transactional.id selects its partition {partition}, whose leader is the coordinator; A found it with FindCoordinator. From here on, each request waits until you deliver it. Most responses arrive by themselves.',
    ],
    init: [
      'InitProducerId: the name gets a PID and an epoch',
      'The coordinator records both, with the state Empty: no transaction yet. {adds, plural, =0 {Its response is on its way to A.} other {A then calls beginTransaction(), which sends nothing, and send(). In TV1, it must first register the record’s partition.}}',
    ],
    add: [
      '{adds, plural, =0 {In TV2, the producer just sends Produce} other {AddPartitionsToTxn: the partition joins the transaction}}',
      '{adds, plural, =0 {A calls beginTransaction(), which sends nothing, and send(). It leaves the registration of the partition to the leader.} other {The state becomes Ongoing, and the coordinator now has a list of where markers must go. A sends its record.}} Until the marker is written, you can also kill A and see what becomes of o-1.',
    ],
    write: [
      'Produce: the record goes straight to the partition leader',
      'The leader {adds, plural, =0 {registers the partition with the coordinator} other {checks with the coordinator that the partition is registered}}, and stores o-1. The batch has a PID, an epoch and a sequence number, as with any idempotent producer. Once its ACK arrives, A calls commitTransaction().',
    ],
    prepare: [
      'EndTxn: the coordinator first records its decision',
      'Once PrepareCommit is in __transaction_state, the commit is final, and commitTransaction() can return. If the coordinator crashes now, its successor reads that record and finishes the work.',
    ],
    marker: [
      'WriteTxnMarkers: each partition gets a COMMIT marker',
      'Only now can read_committed consumers receive the record. The coordinator waits for a response from the leader of every registered partition.',
    ],
    complete: [
      'CompleteCommit: the transaction is finished',
      'All markers are written, and the next transaction can start. {epoch, plural, =0 {In TV1, it uses the same epoch, 0.} other {TV2 has raised the epoch to #, so a delayed request from this transaction cannot slip into the next.}}',
    ],
    overview: [
      'The whole transaction, in order',
      'The producer sends records to the partition leaders, and controls the transaction through the coordinator. It is a two-phase commit: first the decision, and then the markers. Here one broker plays both roles.',
    ],
  },
  kill: {
    prompt: 'A is dead. The message is released, and B then starts with the same ID. What becomes of o-1?',
    options: ['It is committed', 'It is aborted', 'It stays open'],
    result: [
      'o-1 is {marker, select, COMMIT {committed, although A is dead} other {aborted, because A never requested a commit}}',
      '{api, select, Produce {The leader stored o-1. But when B started, the coordinator found the transaction still Ongoing, and aborted it.} EndTxn {The EndTxn reached the coordinator before B started, so its epoch was still valid. A died without learning that it had committed.} other {PrepareCommit was already recorded. From then on, the coordinator finishes the commit without the producer, and a new instance cannot undo it.}}',
    ],
  },
  prediction: {
    prompt: 'A requests the commit with EndTxn. What does the coordinator do first?',
    options: ['It writes the markers', 'It asks the partitions to vote', 'It records the decision'],
  },
  experiment: [
    'What does TV2 do differently?',
    'TV2 saves a request, and raises the epoch after every transaction so that a delayed request cannot slip into the next one. Switch to it and compare.',
  ],
  control: 'Protocol',
  outcome:
    'The producer sent {adds, plural, =0 {no AddPartitionsToTxn request} one {one AddPartitionsToTxn request} other {# AddPartitionsToTxn requests}}, and the epoch after the commit is {epoch}.',
  takeaway: [
    'Four calls drive the whole protocol',
    'The code is the same for both versions. A Java producer from 4.0 on uses TV2 if the cluster’s feature transaction.version is at level 2.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '트랜잭션의 단계별 동작',
  question: '모든 파티션에 마커를 쓰는 일은 누가 책임질까요?',
  intro:
    '프로듀서는 도중에 죽을 수 있으므로 마커 기록은 브로커의 트랜잭션 코디네이터가 맡습니다. 코디네이터는 개발자가 정한 이름인 transactional.id(여기서는 shop)로 프로듀서를 구분합니다. 트랜잭션 버전(TV)에는 기존의 TV1과 Kafka 4.0의 TV2가 있습니다.',
  steps: {
    find: [
      'A가 시작하면서 코디네이터에 InitProducerId를 보냅니다',
      '코디네이터는 내부 토픽 __transaction_state에 상태를 기록합니다. transactional.id의 해시값에 따라 이 토픽의 파티션 {partition:이/가} 선택되고, 그 파티션의 리더가 코디네이터가 됩니다. A는 FindCoordinator 요청으로 이 브로커를 찾습니다. 이제부터 요청은 전달 버튼을 눌러야 도착하고, 응답은 대부분 자동으로 전달됩니다.',
    ],
    init: [
      'InitProducerId: 코디네이터가 PID와 에포크를 발급합니다',
      '코디네이터는 발급한 PID와 에포크를 기록합니다. 아직 트랜잭션이 없으므로 상태는 Empty입니다. {adds, plural, =0 {응답은 지금 A에게 가는 중입니다.} other {이어서 A가 beginTransaction()과 send()를 호출하는데, 요청은 send()에서만 나갑니다. TV1에서는 레코드를 쓸 파티션부터 등록해야 합니다.}}',
    ],
    add: [
      '{adds, plural, =0 {TV2에서는 프로듀서가 바로 Produce를 보냅니다} other {AddPartitionsToTxn: 파티션을 트랜잭션에 등록합니다}}',
      '{adds, plural, =0 {A가 beginTransaction()과 send()를 호출하는데, 요청은 send()에서만 나갑니다. 파티션 등록은 리더가 대신합니다.} other {상태가 Ongoing으로 바뀌고 A가 레코드를 보냅니다. 트랜잭션이 끝날 때 코디네이터는 등록된 모든 파티션에 마커를 보냅니다.}} 마커가 기록되기 전에 A를 강제 종료해서 o-1이 어떻게 되는지 확인할 수도 있습니다.',
    ],
    write: [
      'Produce: 레코드는 파티션 리더로 바로 갑니다',
      '리더는 {adds, plural, =0 {코디네이터에 파티션을 등록한} other {파티션이 등록되어 있는지 코디네이터에 확인한}} 뒤 o-1을 저장합니다. 멱등성 프로듀서가 보낸 배치이므로 PID, 에포크, 시퀀스 번호가 함께 기록됩니다. A는 ACK를 받으면 commitTransaction()을 호출합니다.',
    ],
    prepare: [
      'EndTxn: 코디네이터는 결정부터 기록합니다',
      '__transaction_state에 PrepareCommit이 기록되면 커밋은 확정되고 commitTransaction()도 반환됩니다. 지금 코디네이터가 죽더라도 새 코디네이터가 이 기록을 읽고 커밋을 마무리합니다.',
    ],
    marker: [
      'WriteTxnMarkers: 파티션마다 COMMIT 마커를 씁니다',
      '마커가 기록되어야 비로소 read_committed 컨슈머가 레코드를 받을 수 있습니다. 코디네이터는 등록된 파티션의 리더가 모두 응답할 때까지 기다립니다.',
    ],
    complete: [
      'CompleteCommit: 트랜잭션이 끝났습니다',
      '마커를 모두 썼으므로 다음 트랜잭션을 시작할 수 있습니다. {epoch, plural, =0 {TV1에서는 다음 트랜잭션도 에포크 0을 그대로 씁니다.} other {TV2에서는 에포크가 증가하므로 현재 값은 #입니다. 그래서 늦게 도착한 요청이 다음 트랜잭션에 섞이지 못합니다.}}',
    ],
    overview: [
      '트랜잭션의 전체 흐름',
      '프로듀서는 레코드를 파티션 리더에, 트랜잭션 제어 요청을 코디네이터에 보냅니다. 코디네이터가 커밋 여부를 먼저 기록하고 마커를 나중에 쓰므로 2단계 커밋이라고 합니다. 여기서는 브로커 한 대가 두 역할을 모두 맡습니다.',
    ],
  },
  kill: {
    prompt: 'A가 죽었습니다. 전송 중이던 메시지를 마저 보낸 뒤 같은 ID로 B를 시작하면 o-1은 어떻게 될까요?',
    options: ['커밋된다', '중단 처리된다', '열린 채로 남는다'],
    result: [
      '{marker, select, COMMIT {A가 죽었는데도 o-1은 커밋됩니다} other {A가 커밋을 요청하지 못했으므로 o-1은 중단 처리됩니다}}',
      '{api, select, Produce {리더는 o-1을 저장했습니다. 하지만 B가 시작할 때 트랜잭션은 아직 Ongoing 상태였으므로 코디네이터가 이를 중단했습니다.} EndTxn {B가 시작하기 전에 EndTxn이 코디네이터에 도착했으므로 에포크가 아직 유효했습니다. A는 커밋 결과를 모른 채 죽었습니다.} other {PrepareCommit이 이미 기록되어 있었습니다. 그 뒤로는 프로듀서가 없어도 코디네이터가 커밋을 마무리하며, 새 프로듀서도 이를 되돌릴 수 없습니다.}}',
    ],
  },
  prediction: {
    prompt: 'A의 커밋 요청(EndTxn)을 받은 코디네이터는 무엇부터 할까요?',
    options: ['마커를 쓴다', '파티션마다 찬반을 묻는다', '결정을 기록한다'],
  },
  experiment: [
    'TV2는 무엇이 다를까요?',
    'TV2는 요청을 하나 줄이고, 트랜잭션이 끝날 때마다 에포크를 올려 늦게 도착한 요청이 다음 트랜잭션에 섞이지 않게 합니다. 버전을 바꿔 비교해 보세요.',
  ],
  control: '프로토콜',
  outcome:
    '프로듀서는 AddPartitionsToTxn 요청을 {adds, plural, =0 {보내지 않았고} other {#번 보냈고}}, 커밋 후 에포크는 {epoch}입니다.',
  takeaway: [
    '메서드 네 개가 이 모든 과정을 처리합니다',
    '어느 트랜잭션 버전을 쓰든 코드는 같습니다. 클러스터의 transaction.version 기능 레벨이 2이면 4.0 이상의 Java 프로듀서는 TV2를 씁니다.',
  ],
};

/** The message that waits at each step. TV2 has one request less, so it stops at a response, and both versions have the same pages. */
function listStops(version: string) {
  return {
    find: 'InitProducerId request',
    init: version === 'TV1' ? 'AddPartitionsToTxn request' : 'InitProducerId response',
    add: 'Produce request',
    write: 'Produce response',
    prediction: 'EndTxn request',
    prepare: 'WriteTxnMarkers request',
    marker: 'WriteTxnMarkers response',
  };
}

/** Walks through one transaction, from FindCoordinator to CompleteCommit. */
export const transactionProtocol: Lesson = {
  id: 'transaction-protocol',
  claims: ['C30', 'C32', 'C33', 'C35', 'C37', 'C40', 'C41', 'C43'],
  figure: { diagram: 'system', omits: ['consumers'], showsState: true },
  control: { options: ['TV1', 'TV2'], initial: 'TV1', appliesToSteps: true },
  cluster: (choice) => ({ transactionVersion: choice === 'TV1' ? 1 : 2 }),
  prediction: { step: 'prepare', answer: 2 },
  actions: Object.fromEntries(
    ['init', 'add', 'write', 'prediction', 'prepare', 'marker', 'complete', 'result'].map((step) => [
      step,
      ['deliver'],
    ]),
  ),
  killPoints: { processId: 'A', steps: ['add', 'write', 'prediction', 'prepare'] },
  expected: { states: 'Empty Ongoing PrepareCommit CompleteCommit' },
  text: { en, ko },
  code: [
    {
      project: 'kafka-starter',
      file: 'TransactionalProducer.java',
      methods: ['writeOrders'],
      marked: ['initTransactions', 'beginTransaction', 'producer.send', 'commitTransaction'],
    },
  ],
  async run(context, choice, killPoint) {
    const topic = await context.createTopic('orders');
    await context.show('intro', []);
    const stepper = context.startStepping();
    const { process, ready } = await context.startProducer({
      name: 'producer',
      topic,
      transactionalId: 'shop',
    });
    const commit = markHandled(ready.then(() => runTransaction(process, createOrders(0, 'o-1'), 'commit')));
    for (const [step, message] of Object.entries(listStops(choice))) {
      await deliverUntil(context, message);
      if (step === 'prepare') await commit;
      await context.show(step);
      if (step === killPoint) return kill(context, process, stepper);
    }
    for (const { exchange } of context.faults.held) context.faults.release(exchange.frame, 'released');
    await waitForCompletion(context, process);
    await context.show('complete');
    stepper.stop('released');
    await context.show('overview', [{}], { diagram: 'sequence', omits: ['exchangeDetails'] });
    return {
      states: formatStates(listStateRecords(context, 'shop')),
      partition: getStatePartition(context, 'shop'),
      epoch: getEpoch(context, 'shop'),
      adds: context.frames(0, { clientId: process.clientId, api: 'AddPartitionsToTxn' }).length,
    };
  },
};

/** Delivers the other messages until only this one waits. */
async function deliverUntil(context: LessonContext, message: string): Promise<void> {
  const { faults } = context;
  await context.eventually(() => {
    const others = faults.held.filter(
      ({ exchange, response }) => `${exchange.api.name} ${response ? 'response' : 'request'}` !== message,
    );
    for (const { exchange } of others) faults.release(exchange.frame, 'released');
    return others.length === 0 && faults.held.length > 0;
  }, `The ${message} was not sent.`);
}

/** Kills the producer, lets the waiting message take effect, and starts a replacement. */
async function kill(
  context: LessonContext,
  process: LabProcess,
  stepper: ReturnType<LessonContext['startStepping']>,
) {
  await process.kill();
  await context.show('killed');
  const [since, frame] = [context.mark(), context.faults.held[0]?.exchange.frame];
  stepper.stop('released');
  const { api } = await context.eventually(
    () => context.frames(since).find((each) => each.frame === frame),
    'The message did not arrive.',
  );
  // The picture has only the event that ends the transaction: the commit that was under way, or else the new instance's start.
  if (api !== 'Produce') {
    await waitForCompletion(context, process);
    await context.show('result');
  }
  const afterSeq = context.mark();
  await context.startReadyProducer(process.settings);
  if (api === 'Produce') await context.show('result', [{}], { afterSeq });
  const marker = listMarkers(context, 'orders', 0)[0]?.type ?? 'none';
  return { api, marker, answer: ['COMMIT', 'ABORT', 'none'].indexOf(marker) };
}
