import { requireCapability } from '#core/lab/cluster/cluster.ts';
import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { runTransaction, send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { LessonLog } from '../../steps/lesson-log.ts';
import { readStoredRecords } from '../../steps/log-contents.ts';
import { markHandled, skipProducerIds } from '../../steps/producer-helpers.ts';
import { createOrders, endTransaction } from '../../steps/transaction-helpers.ts';

const HEADER_FIELDS = /^(baseOffset|attributes|producerId|producerEpoch|baseSequence)$|key\.type$/;
const PRODUCER_FIELDS = /(producerId|producerEpoch|Sequence)$/;
const RETRIED_OFFSET = 4;

const en = {
  title: 'The bytes of a batch',
  question: 'What is left of a producer’s state after the broker crashes?',
  intro:
    'To detect retries and zombies, the broker keeps each producer’s PID, epoch and latest sequence numbers in memory. A transactional producer has written o-1. Look at what reaches the disk.',
  steps: {
    batch: [
      'An idempotent producer’s batch carries its PID',
      'A batch starts with a header of 61 bytes. That of o-2 has PID {pid}, epoch 0 and sequence number 1. In attributes, the bit 0x10 means transactional. No field records whether it was committed.',
    ],
    marker: [
      'The COMMIT marker is a batch too',
      'The added bit 0x20 makes it a control batch, and the key of its one record holds the type: 1 is COMMIT, 0 is ABORT. It has no sequence number. Under TV2, it carries the producer’s next epoch.',
    ],
    reset: [
      'A new epoch restarts the sequence numbers at 0',
      'o-3 opens the next transaction, with epoch 1 and sequence number 0. o-1 had that number too, but in epoch 0. A batch is a retry only if its PID, epoch and sequence numbers all match.',
    ],
    snapshot: [
      'Rolling a segment saves a producer snapshot',
      '…004.snapshot has each producer’s state before offset 4: epoch 1, last sequence number 0. Then o-4 is appended with epoch 1 and sequence number 1, but its ACK has not reached the producer yet.',
    ],
    restarted: [
      'The restarted broker recognises the retry',
      'On start-up it loads a producer snapshot and replays the batch headers that follow it. The header of o-4 restores epoch 1 and sequence number 1, so the retry is acknowledged and not written again.',
    ],
  },
  prediction: {
    prompt: 'The broker crashes and restarts, and the producer sends o-4 again. What happens?',
    options: ['o-4 stays in the log once', 'o-4 is stored twice', 'The producer is fenced'],
  },
  experiment: [
    'Does the broker need its snapshots?',
    'A clean shutdown writes one more snapshot. After a crash, the broker can rebuild lost snapshots from the log. Try both. Never delete them yourself: after a clean shutdown, they are not rebuilt.',
  ],
  control: 'The broker',
  options: { crash: 'Crashes', clean: 'Shuts down', deleted: 'Crashes and loses its snapshots' },
  outcome:
    'At the restart, {uncovered, plural, =0 {a snapshot covered every batch} one {one batch was in no snapshot} other {# batches were in no snapshot}}. o-4 is stored {copies, plural, one {once} other {# times}}.',
  takeaway: [
    'Idempotence and fencing survive a broker restart',
    'The PID, epoch and sequence number are in the log, so every replica has them too. A producer snapshot saves reading the whole log. Let the producer retry for as long as a restart takes.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '배치의 바이트 구조',
  question: '브로커가 죽으면 프로듀서 상태는 어떻게 될까요?',
  intro:
    '브로커는 재전송과 좀비를 가려내려고 프로듀서마다 PID, 에포크, 최근 시퀀스 번호를 메모리에 보관합니다. 그렇다면 트랜잭션 프로듀서가 o-1을 쓴 뒤 디스크에는 무엇이 남을까요?',
  steps: {
    batch: [
      '멱등성 프로듀서의 배치에는 PID가 들어 있습니다',
      '배치는 61바이트 헤더로 시작합니다. o-2의 헤더에는 PID {pid}, 에포크 0, 시퀀스 번호 1이 기록되어 있습니다. attributes의 0x10 비트는 트랜잭션 배치라는 뜻입니다. 커밋 여부를 나타내는 필드는 없습니다.',
    ],
    marker: [
      'COMMIT 마커도 배치입니다',
      'attributes의 0x20 비트까지 켜져 있으면 컨트롤 배치입니다. 이 배치에는 레코드가 하나뿐이고, 그 키가 마커의 종류를 나타냅니다. 1은 COMMIT, 0은 ABORT입니다. 시퀀스 번호는 없고, TV2에서는 프로듀서의 다음 에포크가 기록됩니다.',
    ],
    reset: [
      '에포크가 바뀌면 시퀀스 번호는 0부터 다시 시작합니다',
      '다음 트랜잭션의 첫 레코드인 o-3은 에포크가 1이고 시퀀스 번호가 0입니다. o-1도 시퀀스 번호가 0이었지만 에포크가 다릅니다. 브로커는 PID, 에포크, 시퀀스 번호가 모두 같아야 재전송으로 판단합니다.',
    ],
    snapshot: [
      '세그먼트를 롤링할 때 프로듀서 스냅샷을 저장합니다',
      '…004.snapshot에는 오프셋 4 직전의 프로듀서 상태(에포크 1, 마지막 시퀀스 번호 0)가 기록되어 있습니다. 그 뒤 o-4가 에포크 1, 시퀀스 번호 1로 저장되었지만 ACK는 아직 프로듀서에 도착하지 않았습니다.',
    ],
    restarted: [
      '브로커는 재시작한 뒤에도 재전송을 감지합니다',
      '브로커는 시작할 때 프로듀서 스냅샷을 읽고 그 뒤의 배치 헤더를 차례로 반영합니다. o-4의 헤더에서 에포크 1과 시퀀스 번호 1이 복구되므로, 재전송된 배치를 다시 쓰지 않고 ACK만 보냅니다.',
    ],
  },
  prediction: {
    prompt: '죽었다가 재시작한 브로커에 o-4를 재전송하면 어떻게 될까요?',
    options: ['o-4는 로그에 한 번만 남는다', 'o-4가 두 번 저장된다', '프로듀서가 펜싱된다'],
  },
  experiment: [
    '스냅샷이 꼭 있어야 할까요?',
    '브로커는 정상 종료할 때 스냅샷을 하나 더 씁니다. 강제 종료된 경우에는 스냅샷이 없어도 로그를 읽어 다시 만듭니다. 두 경우를 비교해 보세요. 정상 종료 후에는 이 복구 과정을 거치지 않으므로 스냅샷을 직접 지우면 안 됩니다.',
  ],
  control: '브로커',
  options: { crash: '강제 종료', clean: '정상 종료', deleted: '강제 종료 후 스냅샷 삭제' },
  outcome:
    '재시작할 때 {uncovered, plural, =0 {모든 배치가 스냅샷에 반영되어 있었습니다} other {스냅샷에 반영되지 않은 배치는 #개였습니다}}. o-4는 {copies, plural, one {한 번} =2 {두 번} other {#번}} 저장되었습니다.',
  takeaway: [
    '멱등성과 펜싱은 브로커가 재시작해도 유지됩니다',
    'PID, 에포크, 시퀀스 번호는 로그에 기록되므로 모든 레플리카에 복제됩니다. 프로듀서 스냅샷 덕분에 브로커는 로그 전체를 읽지 않고도 이 값을 복구합니다. 프로듀서의 재시도 시간은 브로커 재시작에 걸리는 시간보다 길게 잡으세요.',
  ],
};

/** Opens a batch, a marker and a producer snapshot, and retries a batch across a restart of the broker. */
export const batchBytes: Lesson = {
  id: 'batch-bytes',
  claims: [],
  figure: { diagram: 'disk' },
  control: { options: ['crash', 'clean', 'deleted'], initial: 'crash' },
  prediction: { step: 'restarted', answer: 0 },
  expected: { headers: '0/0 0/1 1/-1 1/0 1/1', uncovered: 1, copies: 1 },
  text: { en, ko },
  code: [{ paste: 'batch-bytes', program: 'producer', place: 'settings', marked: ['delivery.timeout.ms'] }],
  async run(context, choice) {
    await skipProducerIds(context);
    const topic = await context.createTopic('orders');
    const log = new LessonLog(context, topic);
    const producer = await context.startReadyProducer({ name: 'producer', topic, transactionalId: 'shop' });
    const readHeader = (offset: number, marked = PRODUCER_FIELDS) =>
      log.readBatchFields(offset, { shown: HEADER_FIELDS, marked });
    await runTransaction(producer, createOrders(0, 'o-1'), 'open');
    await log.show('intro');
    await send(producer, createOrders(0, 'o-2'));
    await log.show('batch', { file: await readHeader(1) });
    await endTransaction(context, producer, 'commit');
    await log.show('marker', { file: await readHeader(2, /attributes|key\.type/) });

    await runTransaction(producer, createOrders(0, 'o-3'), 'open');
    await log.show('reset', { file: await readHeader(3, /producerEpoch|baseSequence/) });
    log.roll();
    const hold = context.addFault({
      match: { api: 'Produce', clientId: producer.clientId },
      action: { kind: 'hold', phase: 'response' },
    });
    const sent = markHandled(send(producer, createOrders(0, 'o-4')));
    await context.waitForHeld(hold);
    const findUncovered = async () => {
      const firstOffset = Math.max(0, ...(await log.listSnapshots()));
      return { kind: 'afterSnapshot', firstOffset, lastOffset: RETRIED_OFFSET } as const;
    };
    await log.show('snapshot', {
      file: await log.readFields(RETRIED_OFFSET, 'snapshot', {
        shown: /\.(producer|last)/,
        marked: PRODUCER_FIELDS,
      }),
      spans: [await findUncovered()],
    });

    const control = requireCapability(context.lab.cluster, 'control');
    await control.stop(choice === 'clean' ? 'clean' : 'crash');
    if (choice === 'deleted') await log.deleteSnapshots();
    const uncovered = await findUncovered();
    const mark = context.mark();
    await control.start();
    const [{ offset = -1 } = {}] = await sent;
    const duplicate = context.events(mark).find((event) => event.type === 'log.duplicate');
    await log.show('restarted', {
      file: await readHeader(RETRIED_OFFSET),
      spans: [{ ...uncovered, kind: 'replayed' }],
      retry: duplicate && {
        epoch: duplicate.data.producerEpoch,
        sequence: duplicate.data.baseSequence,
        offset,
      },
    });
    const batches = context.batches(topic, 0);
    return {
      pid: batches[0]?.producerId ?? -1,
      headers: batches.map(({ producerEpoch, baseSequence }) => `${producerEpoch}/${baseSequence}`).join(' '),
      uncovered: uncovered.lastOffset - uncovered.firstOffset + 1,
      copies: readStoredRecords(context, topic).filter(({ key }) => key === 'o-4').length,
    };
  },
};
