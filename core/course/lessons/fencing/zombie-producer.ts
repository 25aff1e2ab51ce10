import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { awaitOutcome, runTransaction, send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { consumeKeys } from '../../steps/log-contents.ts';
import {
  createOrders,
  endTransaction,
  getEpoch,
  writeOrdersInTransaction,
} from '../../steps/transaction-helpers.ts';

const en = {
  title: 'A zombie producer',
  question: 'What if the old producer was not dead after all?',
  intro:
    'Producer A has two orders to write in one transaction, and has written the first, o-1. The producer, the coordinator and the partition each store an epoch for A’s PID. For now, all three have epoch 0, or e0 for short.',
  steps: {
    pause: [
      'A stops responding',
      'Its process is paused, as it might be by a long garbage collection. From outside, that looks just like a crash, so a replacement is started.',
    ],
    takeover: [
      'B takes over with epoch {epoch}',
      "The coordinator raises the epoch once to abort A's transaction, and once more for B. The partition stores the ABORT marker’s epoch 1 for this PID. A is not notified, and still holds epoch 0.",
    ],
    repeat: [
      'B starts over, and commits o-1 and o-2',
      'Both orders are done, but A is only paused, and will continue where it stopped. A producer that lives on after being replaced is called a zombie. This lesson uses TV1. Under TV2, the demo’s default, each commit also raises the epoch.',
    ],
    resume: [
      "The partition rejects A's write, because A's epoch is old",
      'The leader compares the epoch in the batch with the one that it has stored for this PID, and returns INVALID_PRODUCER_EPOCH. The log keeps only the o-2 that B wrote.',
    ],
    fenced: [
      'The coordinator rejects A too',
      'A tries to abort its transaction, and gets {result}. It can neither write nor end a transaction. Shutting out an old producer in this way is called fencing.',
    ],
  },
  prediction: {
    prompt: 'A wakes up and sends o-2 too. What happens to that record?',
    options: ['It is stored and delivered', 'It is stored, but aborted', 'It is not stored'],
  },
  experiment: [
    'What would happen without fencing?',
    'Give B another transactional.id, so that A’s epoch stays valid. A processor with its own ID is still safe if it uses subscribe() and commits offsets with groupMetadata(): its group rejects the zombie.',
  ],
  control: "B's transactional.id",
  outcome:
    'A {result, select, NONE {committed its transaction} other {failed with {result}}}. The read_committed consumer received {keys}.',
  verdicts: { correct: 'Each order is delivered once', duplicated: 'Each order is delivered twice' },
  takeaway: [
    'A fenced producer must stop',
    'Java reports fencing with one of two exceptions, so catch both and close the producer. Give each running instance its own transactional.id, and its replacement the same one. B now holds this one, so restarting A with it would fence B.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '좀비 프로듀서',
  question: '죽은 줄 알았던 프로듀서가 살아 있다면?',
  intro:
    '프로듀서 A는 주문 두 건을 한 트랜잭션으로 쓰려고 하며, 지금은 o-1까지 썼습니다. 프로듀서, 코디네이터, 파티션은 A가 쓰는 PID의 에포크를 각각 따로 저장합니다. 지금은 셋 다 에포크 0이고, 그림에서는 e0으로 줄여 쓰기도 합니다.',
  steps: {
    pause: [
      'A가 응답을 멈춥니다',
      '가비지 컬렉션이 길어질 때처럼 프로세스가 일시 정지되었습니다. 외부에서는 프로세스가 죽은 경우와 구분할 수 없으므로 새 프로듀서를 띄웁니다.',
    ],
    takeover: [
      'B가 에포크 {epoch:을/를} 받고 작업을 넘겨받습니다',
      '코디네이터는 A의 트랜잭션을 중단하면서 에포크를 올리고, B를 초기화하면서 한 번 더 올립니다. ABORT 마커가 기록되면 파티션은 이 PID의 에포크를 1로 저장합니다. A는 이 사실을 모른 채 여전히 에포크 0을 사용합니다.',
    ],
    repeat: [
      'B가 처음부터 다시 시작해 o-1과 o-2를 커밋합니다',
      '두 주문의 처리는 끝났습니다. 하지만 A는 잠시 멈췄을 뿐이어서 깨어나면 하던 일을 계속합니다. 이렇게 교체된 뒤에도 살아 있는 프로듀서를 좀비라고 합니다. 이 레슨은 TV1을 쓰며, 데모의 기본값인 TV2에서는 커밋할 때도 에포크가 오릅니다.',
    ],
    resume: [
      'A의 에포크가 낮아서 파티션 리더가 쓰기를 거부합니다',
      '배치의 에포크가 이 PID의 최신 에포크보다 낮으므로 리더는 INVALID_PRODUCER_EPOCH를 반환합니다. 로그에 있는 o-2는 B가 쓴 것 하나뿐입니다.',
    ],
    fenced: [
      '코디네이터도 A의 요청을 거부합니다',
      'A는 트랜잭션을 중단하려다 {result} 오류를 받습니다. 이제 레코드를 쓸 수도, 트랜잭션을 끝낼 수도 없습니다. 이렇게 이전 프로듀서를 차단하는 것을 펜싱이라고 합니다.',
    ],
  },
  prediction: {
    prompt: '깨어난 A도 o-2를 보내면 그 레코드는 어떻게 될까요?',
    options: ['저장되고 전달된다', '저장되지만 중단 처리된다', '저장되지 않는다'],
  },
  experiment: [
    '펜싱이 없다면 어떻게 될까요?',
    'A의 에포크가 계속 유효하도록 B에게 다른 transactional.id를 지정해 보세요. 단, subscribe()로 구독하고 오프셋을 커밋할 때 groupMetadata()를 넘기는 프로세서라면 ID가 달라도 안전합니다. 컨슈머 그룹이 좀비의 커밋을 거부하기 때문입니다.',
  ],
  control: 'B의 transactional.id',
  outcome:
    'A는 {result, select, NONE {트랜잭션을 커밋했습니다} other {{result} 오류로 실패했습니다}}. read_committed 컨슈머가 받은 레코드는 {keys}입니다.',
  verdicts: { correct: '주문이 한 번씩 전달됨', duplicated: '주문이 두 번씩 전달됨' },
  takeaway: [
    '펜싱된 프로듀서는 종료해야 합니다',
    'Java에서는 펜싱되면 두 가지 예외 중 하나가 발생하므로, 둘 다 잡아서 프로듀서를 닫으세요. transactional.id는 실행 중인 인스턴스마다 하나씩 두고, 그 인스턴스를 교체할 때 그대로 물려주세요. 지금은 B가 이 ID를 쓰므로 같은 ID로 A를 재시작하면 B가 펜싱됩니다.',
  ],
};

/** Resumes a paused producer, whose replacement has the same transactional ID or another. */
export const zombieProducer: Lesson = {
  id: 'zombie-producer',
  claims: ['C39'],
  figure: { diagram: 'system', omits: ['consumers'], showsState: true },
  control: { options: ['shop', 'shop-2'], initial: 'shop' },
  cluster: () => ({ transactionVersion: 1 }),
  prediction: { step: 'resume', answer: 2 },
  actions: { pause: ['pause', 'A'], takeover: ['startSecondInstance', 'A'], resume: ['resume', 'A'] },
  expected: { write: 'INVALID_PRODUCER_EPOCH', result: 'PRODUCER_FENCED', keys: 'o-1, o-2', epoch: 2 },
  judge: ({ repeats }) => (repeats === 0 ? 'correct' : 'duplicated'),
  text: { en, ko },
  code: [
    {
      project: 'kafka-starter',
      file: 'TransactionalProducer.java',
      methods: ['runAndClose'],
      marked: ['ProducerFencedException', 'producer.close'],
    },
  ],
  async run(context, choice) {
    const topic = await context.createTopic('orders');
    const first = await context.startReadyProducer({ name: 'producer', topic, transactionalId: 'shop' });
    await runTransaction(first, createOrders(0, 'o-1'), 'open');
    await context.show('intro');
    await first.pause();
    await context.show('pause');
    const second = await context.startReadyProducer({ ...first.settings, transactionalId: choice });
    await context.show('takeover');
    await writeOrdersInTransaction(context, second, ['o-1', 'o-2']);
    await context.show('repeat');
    await first.resume();
    const write = await awaitOutcome(send(first, createOrders(0, 'o-2')));
    await context.show('resume');
    const result = await awaitOutcome(endTransaction(context, first, write === 'NONE' ? 'commit' : 'abort'));
    await context.show('fenced');
    await context.show('experiment', [{}], { diagram: 'delivery', omits: ['outcome'] });
    const keys = await consumeKeys(context, topic, 'read_committed');
    return {
      write,
      result,
      epoch: getEpoch(context, 'shop'),
      keys: keys.join(', '),
      repeats: keys.length - new Set(keys).size,
    };
  },
};
