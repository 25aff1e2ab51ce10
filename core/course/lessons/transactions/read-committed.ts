import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { consumeKeys } from '../../steps/log-contents.ts';
import { createOrders, endTransaction, writeOrdersInTransaction } from '../../steps/transaction-helpers.ts';

const en = {
  title: 'Reading committed records',
  question: 'When does a consumer receive a committed record?',
  intro:
    'Two producers, A and B, write to the same partition, each in its own transaction. A is slow and B is fast.',
  steps: {
    open: [
      'A writes a-1 and leaves its transaction open',
      'The LSO flag marks the last stable offset: where the oldest open transaction starts. It stays there until that transaction ends. Watch the row of the read_committed consumer.',
    ],
    blocked: [
      'b-1 is committed, but must wait behind a-1',
      'Consumers receive records in offset order, and the outcome of a-1 is not yet known. So the broker gives a read_committed consumer nothing from the LSO on, whoever wrote it.',
    ],
    end: [
      'A commits, and both records are delivered',
      'No transaction is open any more, so the LSO moves to the end of the log, where it needs no flag. The consumer receives a-1 and then b-1, although B committed first.',
    ],
  },
  prediction: {
    prompt: 'B writes b-1 and commits. What does the read_committed consumer receive?',
    options: ['Only b-1', 'a-1 and b-1', 'Nothing yet'],
  },
  experiment: [
    'What if A aborts, or does not finish?',
    "Change how A's transaction ends, and see when b-1 gets through.",
  ],
  control: "A's transaction",
  options: { commit: 'Commit', abort: 'Abort', open: 'Stay open' },
  outcome: 'The read_committed consumer received {received, plural, =0 {nothing} other {{keys}}}.',
  verdicts: { correct: 'b-1 is delivered', blocked: 'b-1 is blocked' },
  takeaway: [
    'Ask for read_committed, and keep transactions short',
    "The Java consumer's default isolation.level is read_uncommitted. One open transaction holds up every read_committed consumer of the partitions that it has written to.",
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '커밋된 레코드 읽기',
  question: '커밋된 레코드는 언제 컨슈머에게 전달될까요?',
  intro: '프로듀서 A와 B가 각자의 트랜잭션으로 같은 파티션에 레코드를 씁니다. A는 느리고 B는 빠릅니다.',
  steps: {
    open: [
      'A가 a-1을 쓰고 트랜잭션을 열어 둡니다',
      'LSO 깃발은 열려 있는 트랜잭션 중 가장 오래된 트랜잭션의 시작 위치를 가리키며, 그 트랜잭션이 끝날 때까지 움직이지 않습니다. read_committed 컨슈머가 무엇을 받는지 지켜보세요.',
    ],
    blocked: [
      'b-1은 커밋되었지만 a-1에 막혀 전달되지 않습니다',
      '컨슈머는 오프셋 순서대로 레코드를 받는데 a-1의 결과가 아직 정해지지 않았습니다. 그래서 브로커는 LSO부터는 어느 프로듀서가 쓴 레코드든 read_committed 컨슈머에게 전달하지 않습니다.',
    ],
    end: [
      'A가 커밋하자 두 레코드가 모두 전달됩니다',
      '열린 트랜잭션이 없어져 LSO가 로그 끝으로 이동하고 깃발도 사라집니다. 커밋은 B가 먼저 했지만 컨슈머는 a-1, b-1 순서로 받습니다.',
    ],
  },
  prediction: {
    prompt: 'B가 b-1을 쓰고 커밋하면 read_committed 컨슈머는 무엇을 받을까요?',
    options: ['b-1만', 'a-1과 b-1', '아직 아무것도 받지 못한다'],
  },
  experiment: [
    'A가 트랜잭션을 중단하거나 계속 열어 두면 어떻게 될까요?',
    'A의 트랜잭션이 끝나는 방식을 바꿔, 어느 경우에 b-1이 전달되는지 확인해 보세요.',
  ],
  control: 'A의 트랜잭션',
  options: { commit: '커밋', abort: '중단', open: '열어 두기' },
  outcome: 'read_committed 컨슈머가 받은 레코드는 {received, plural, =0 {없습니다} other {{keys}입니다}}.',
  verdicts: { correct: 'b-1 전달됨', blocked: 'b-1이 막혀 있음' },
  takeaway: [
    'read_committed를 설정하고 트랜잭션은 짧게 유지하세요',
    'Java 컨슈머의 기본 격리 수준(isolation.level)은 read_uncommitted입니다. 트랜잭션 하나만 열려 있어도 그 파티션의 read_committed 컨슈머가 모두 기다리게 됩니다.',
  ],
};

/** Commits one transaction behind another that is still open. */
export const readCommitted: Lesson = {
  id: 'read-committed',
  claims: ['C38'],
  figure: { diagram: 'lanes', omits: ['logEnd', 'producerIds'] },
  control: { options: ['commit', 'abort', 'open'], initial: 'commit' },
  prediction: { step: 'blocked', answer: 2 },
  expected: { early: 0, keys: 'a-1, b-1' },
  judge: ({ keys }) => (String(keys).includes('b-1') ? 'correct' : 'blocked'),
  text: { en, ko },
  code: [{ paste: 'read-committed', program: 'consumer', place: 'settings', marked: ['isolation.level'] }],
  async run(context, choice) {
    const topic = await context.createTopic('orders');
    const start = (transactionalId: string) =>
      context.startReadyProducer({ name: 'producer', topic, transactionalId });
    const slow = await start('shop-a');
    const fast = await start('shop-b');
    await context.show('intro', []);
    await runTransaction(slow, createOrders(0, 'a-1'), 'open');
    await context.show('open');
    await writeOrdersInTransaction(context, fast, ['b-1']);
    await context.show('blocked');
    const early = await consumeKeys(context, topic, 'read_committed');
    if (choice === 'commit' || choice === 'abort') {
      await endTransaction(context, slow, choice);
    }
    await context.show('end');
    const keys = await consumeKeys(context, topic, 'read_committed');
    return { early: early.length, received: keys.length, keys: keys.join(', ') };
  },
};
