import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { awaitOutcome, runTransaction, sendOrAbort } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { consumeKeys } from '../../steps/log-contents.ts';
import {
  createOrders,
  listStateRecords,
  waitForCompletion,
  writeOrdersInTransaction,
} from '../../steps/transaction-helpers.ts';

const en = {
  title: 'A zombie producer',
  question: 'What if the old producer was not dead after all?',
  intro:
    "Producer A has again written o-1 in an open transaction. The cards show the epoch that each producer holds and, between them, the coordinator's current epoch for the transactional.id “shop”. For now, A's epoch is the current one. In the log, e0 is short for epoch 0.",
  steps: {
    pause: [
      'A stops responding',
      'Its process is paused, as it might be by a long garbage collection. From outside, that looks just like a crash, so a replacement is started.',
    ],
    takeover: [
      'B takes over with epoch {epoch}',
      "The coordinator raises the epoch once to abort A's transaction, and once more for B. B writes o-1 again and commits. A still holds epoch 0. A producer that lives on after being replaced is called a zombie.",
    ],
    resume: [
      "The broker rejects A's write, because its epoch is old",
      'The partition leader has already seen a higher epoch for this PID, and returns INVALID_PRODUCER_EPOCH. A then tries to abort, and the coordinator rejects that too, with PRODUCER_FENCED. Shutting out an old producer in this way is called fencing.',
    ],
  },
  prediction: {
    prompt: 'A wakes up and sends o-2. What happens?',
    options: ['o-2 is stored and delivered', 'o-2 is stored, but aborted', 'o-2 is not stored'],
  },
  experiment: ['Was it the pause that shut A out?', 'Pause A briefly again, but start no replacement.'],
  control: 'During the pause',
  options: { replaced: 'B takes over', alone: 'No replacement' },
  outcome:
    'A {result, select, NONE {committed its transaction} other {failed with {result}}}. The read_committed consumer received {keys}.',
  verdicts: { correct: 'No order is delivered twice', duplicated: 'An order is delivered twice' },
  takeaway: [
    'A fenced producer must stop',
    'Java reports fencing with one of two exceptions, so catch both and close the producer. While its replacement runs, do not start another with the same transactional.id: that would fence the replacement.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '좀비 프로듀서',
  question: '죽은 줄 알았던 프로듀서가 살아 있다면?',
  intro:
    '이번에도 프로듀서 A가 열린 트랜잭션에 o-1을 썼습니다. 양쪽 카드는 각 프로듀서가 가진 에포크이고, 가운데는 코디네이터가 관리하는 transactional.id ‘shop’의 현재 에포크입니다. 아직은 A의 에포크가 최신입니다. 로그에서는 에포크 0을 e0으로 줄여 쓰기도 합니다.',
  steps: {
    pause: [
      'A가 응답을 멈춥니다',
      '가비지 컬렉션이 길어질 때처럼 프로세스가 일시 정지되었습니다. 밖에서는 죽은 것과 구분할 수 없으므로 대신할 프로듀서를 띄웁니다.',
    ],
    takeover: [
      'B가 에포크 {epoch:을/를} 받고 작업을 넘겨받습니다',
      '코디네이터는 A의 트랜잭션을 중단할 때 한 번, B에 발급할 때 또 한 번 에포크를 올립니다. B는 o-1을 다시 써서 커밋합니다. A의 에포크는 여전히 0입니다. 이렇게 교체된 뒤에도 살아 있는 프로듀서를 좀비라고 합니다.',
    ],
    resume: [
      '에포크가 낮아서 A의 쓰기가 거부됩니다',
      '파티션 리더는 이 PID의 더 높은 에포크를 이미 기록했으므로 INVALID_PRODUCER_EPOCH를 반환합니다. A는 트랜잭션을 중단하려 하지만 코디네이터도 PRODUCER_FENCED로 거부합니다. 이렇게 이전 프로듀서를 차단하는 것을 펜싱이라고 합니다.',
    ],
  },
  prediction: {
    prompt: 'A가 깨어나 o-2를 보내면 어떻게 될까요?',
    options: ['저장되고 전달된다', '저장되지만 중단 처리된다', '저장되지 않는다'],
  },
  experiment: ['A는 멈췄기 때문에 차단된 걸까요?', '이번에는 새 프로듀서 없이 A만 잠깐 멈춰 보세요.'],
  control: 'A가 멈춘 동안',
  options: { replaced: 'B로 교체', alone: '교체하지 않음' },
  outcome:
    'A는 {result, select, NONE {트랜잭션을 커밋했습니다} other {{result} 오류로 실패했습니다}}. read_committed 컨슈머가 받은 레코드는 {keys}입니다.',
  verdicts: { correct: '중복 전달 없음', duplicated: '주문이 중복 전달됨' },
  takeaway: [
    '펜싱된 프로듀서는 종료해야 합니다',
    'Java에서 펜싱은 두 가지 예외로 나타나므로 둘 다 잡아서 프로듀서를 닫으세요. 작업을 넘겨받은 B가 실행 중일 때는 같은 transactional.id로 다시 시작하지 마세요. 그러면 B가 펜싱됩니다.',
  ],
};

/** Resumes a paused producer, which another may have replaced. */
export const zombieProducer: Lesson = {
  id: 'zombie-producer',
  claims: ['C39'],
  figure: { diagram: 'fencing', omits: ['logEnd'], transactionalId: 'shop' },
  control: { options: ['replaced', 'alone'], initial: 'replaced' },
  cluster: () => ({ transactionVersion: 1 }),
  prediction: { step: 'resume', answer: 2 },
  expected: { result: 'PRODUCER_FENCED', keys: 'o-1', epoch: 2 },
  judge: ({ repeats }) => (repeats === 0 ? 'correct' : 'duplicated'),
  text: { en, ko },
  code: [{ snippet: 'zombieProducer', marked: ['catch', 'producer.close'] }],
  async run(context, choice) {
    const topic = await context.createTopic('orders');
    const first = await context.startReadyProducer({ name: 'producer', topic, transactionalId: 'shop' });
    await runTransaction(first, createOrders(0, 'o-1'), 'open');
    await context.show('intro');
    await first.pause();
    await context.show('pause');
    if (choice === 'replaced')
      await writeOrdersInTransaction(context, await context.startReadyProducer(first.settings), ['o-1']);
    await context.show('takeover');
    await first.resume();
    const result = await awaitOutcome(sendOrAbort(first, createOrders(0, 'o-2')));
    if (result === 'NONE') {
      await first.command({ kind: 'commit' });
      await waitForCompletion(context, first);
    }
    await context.show('resume');
    const keys = await consumeKeys(context, topic, 'read_committed');
    return {
      result,
      epoch: listStateRecords(context, 'shop').at(-1)?.value?.producerEpoch ?? -1,
      keys: keys.join(', '),
      repeats: keys.length - new Set(keys).size,
    };
  },
};
