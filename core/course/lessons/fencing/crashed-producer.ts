import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { consumeKeys, listMarkers } from '../../steps/log-contents.ts';
import { createOrders, getEpoch, writeOrdersInTransaction } from '../../steps/transaction-helpers.ts';

const en = {
  title: 'A crashed producer',
  question: 'Who ends the transaction of a producer that has died?',
  intro:
    'Producer A, whose transactional.id is “shop”, has written o-1 in a transaction. Until that transaction ends, read_committed consumers cannot get past it. This lesson uses TV1, in which a commit does not change the epoch.',
  steps: {
    crash: [
      'A is killed, but its transaction stays open',
      'A closed connection does not end a transaction, because the producer might reconnect. Left alone, the coordinator would abort it only after transaction.timeout.ms, one minute by default.',
    ],
    takeover: [
      'When B starts, the coordinator aborts the transaction that A left open',
      'B calls initTransactions() with the same transactional.id. The coordinator finds an open transaction under that name, records PrepareAbort with epoch 1 and sends an ABORT marker. Only after CompleteAbort does B get epoch 2 and begin.',
    ],
    next: [
      'B commits, and consumers move on',
      'The read_committed consumer skips o-1 and receives o-2 without waiting for the timeout. If o-1 is still needed, the application must send it again.',
    ],
  },
  prediction: {
    prompt: "B starts with the same transactional.id. What happens to A's transaction?",
    options: ['It is aborted', 'B continues it', 'It is committed'],
  },
  experiment: [
    'What if the replacement has another name?',
    'Give B a new transactional.id, as an application does if it generates a random one at each start.',
  ],
  control: "B's transactional.id",
  outcome:
    "A's transaction {aborts, plural, =0 {is still open} other {was aborted}}, and the read_committed consumer received {received, plural, =0 {nothing} other {{keys}}}.",
  verdicts: { correct: 'Consumers move on', blocked: 'Consumers are blocked' },
  takeaway: [
    'Keep the same transactional.id across restarts',
    'The coordinator can then clean up at once. With a new ID, consumers wait until the old transaction times out.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '죽은 프로듀서',
  question: '죽은 프로듀서의 트랜잭션은 누가 끝낼까요?',
  intro:
    'transactional.id가 shop인 프로듀서 A가 트랜잭션 안에서 o-1을 썼습니다. 이 트랜잭션이 끝나기 전에는 read_committed 컨슈머가 더 읽지 못합니다. 이 레슨에서는 커밋해도 에포크가 바뀌지 않는 TV1을 씁니다.',
  steps: {
    crash: [
      'A를 강제 종료해도 트랜잭션은 열려 있습니다',
      '프로듀서가 다시 접속할 수도 있으므로 연결이 끊겼다고 트랜잭션이 끝나지는 않습니다. 그대로 두면 transaction.timeout.ms(기본값 1분)가 지나야 코디네이터가 트랜잭션을 중단합니다.',
    ],
    takeover: [
      'B가 시작되면 코디네이터가 A의 트랜잭션을 중단합니다',
      'B가 같은 transactional.id로 initTransactions()를 호출합니다. 이 ID의 트랜잭션이 아직 열려 있으므로 코디네이터는 에포크를 1로 올려 PrepareAbort를 기록하고 ABORT 마커를 보냅니다. B는 CompleteAbort가 기록된 뒤에야 에포크 2를 받습니다.',
    ],
    next: [
      'B가 커밋하고 컨슈머도 다시 읽기 시작합니다',
      'read_committed 컨슈머는 타임아웃을 기다릴 필요 없이 o-1을 건너뛰고 o-2를 받습니다. o-1이 여전히 필요하다면 애플리케이션이 다시 보내야 합니다.',
    ],
  },
  prediction: {
    prompt: '같은 transactional.id로 B를 시작하면 A의 트랜잭션은 어떻게 될까요?',
    options: ['중단된다', 'B가 이어받는다', '커밋된다'],
  },
  experiment: [
    '새 프로듀서의 ID가 다르면 어떻게 될까요?',
    'B에게 다른 transactional.id를 지정해 보세요. 시작할 때마다 ID를 무작위로 만드는 애플리케이션에서 생기는 상황입니다.',
  ],
  control: 'B의 transactional.id',
  outcome:
    'A의 트랜잭션은 {aborts, plural, =0 {아직 열려 있고} other {중단되었고}}, read_committed 컨슈머가 받은 레코드는 {received, plural, =0 {없습니다} other {{keys}입니다}}.',
  verdicts: { correct: '컨슈머가 계속 읽음', blocked: '컨슈머가 막혀 있음' },
  takeaway: [
    '재시작해도 같은 transactional.id를 쓰세요',
    '재시작 후에도 ID가 같아야 끝나지 않은 트랜잭션을 코디네이터가 바로 정리합니다. ID가 바뀌면 이전 트랜잭션이 타임아웃될 때까지 컨슈머가 기다려야 합니다.',
  ],
};

/** Replaces a producer that was killed in a transaction. */
export const crashedProducer: Lesson = {
  id: 'crashed-producer',
  claims: ['C31'],
  figure: { diagram: 'system', showsState: true },
  control: { options: ['shop', 'shop-2'], initial: 'shop' },
  cluster: () => ({ transactionVersion: 1 }),
  prediction: { step: 'takeover', answer: 0 },
  actions: { crash: ['kill', 'A'], takeover: ['startSecondInstance', 'A'] },
  expected: { keys: 'o-2', aborts: 1, epoch: 2 },
  judge: ({ received }) => (received === 0 ? 'blocked' : 'correct'),
  text: { en, ko },
  code: [
    {
      project: 'kafka-starter',
      file: 'TransactionalProducer.java',
      methods: ['main'],
      marked: ['"transactional.id"'],
    },
  ],
  async run(context, choice) {
    const topic = await context.createTopic('orders');
    const first = await context.startReadyProducer({ name: 'producer', topic, transactionalId: 'shop' });
    await runTransaction(first, createOrders(0, 'o-1'), 'open');
    await context.show('intro');
    await first.kill();
    await context.show('crash');
    const second = await context.startReadyProducer({ ...first.settings, transactionalId: choice });
    await context.show('takeover');
    await writeOrdersInTransaction(context, second, ['o-2']);
    await context.show('next');
    await context.show('experiment', [{}], { diagram: 'delivery', omits: ['outcome'] });
    const keys = await consumeKeys(context, topic, 'read_committed');
    return {
      keys: keys.join(', '),
      received: keys.length,
      epoch: getEpoch(context, choice),
      aborts: listMarkers(context, topic, 0).filter(({ type }) => type === 'ABORT').length,
    };
  },
};
