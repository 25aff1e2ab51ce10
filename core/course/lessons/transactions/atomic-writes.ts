import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { consumeKeys, readStoredRecords } from '../../steps/log-contents.ts';
import { createOrders, waitForCompletion } from '../../steps/transaction-helpers.ts';

const en = {
  title: 'All or nothing',
  question: 'How do two writes succeed or fail together?',
  intro:
    'A transfer writes a debit to one partition and a credit to another. A transaction groups them: the producer either commits (confirms) both or aborts (cancels) both.',
  steps: {
    open: [
      'The records are stored before the transaction ends',
      'A ring on a record means that its transaction is open: neither committed nor aborted. A read_uncommitted consumer receives the records at once. A read_committed consumer waits for the outcome at the first undecided record, a position called the last stable offset (LSO).',
    ],
    end: [
      'The records stay, and an ABORT marker follows them',
      'Kafka appends a marker, a special record with the outcome, to each partition of the transaction. The read_committed consumer skips both records. A marker takes an offset, but applications never receive it, so their offsets skip numbers although no data is lost.',
    ],
  },
  prediction: {
    prompt: 'The producer aborts the transaction. What happens to the two records?',
    options: ['They stay, and the abort is recorded after them', 'They are deleted from the logs'],
  },
  experiment: [
    'What does a commit change?',
    'Commit instead, and compare the markers and the read_committed rows.',
  ],
  control: 'End of the transaction',
  options: { abort: 'Abort', commit: 'Commit' },
  outcome:
    '{stored} records are stored, and the read_committed consumer received {received, plural, =0 {neither} =2 {both} other {#}}.',
  verdicts: {
    correct: '{received, plural, =0 {Neither write takes effect} other {Both writes take effect}}',
    partial: 'Only one write takes effect',
  },
  takeaway: [
    'Put writes that belong together in one transaction',
    'They can span partitions and topics. The guarantee holds only for read_committed consumers; the others receive aborted records too.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '트랜잭션의 원자성',
  question: '두 쓰기 작업이 함께 성공하거나 함께 실패하게 하려면?',
  intro:
    '계좌 이체를 할 때 한 파티션에는 출금(debit) 레코드를, 다른 파티션에는 입금(credit) 레코드를 씁니다. 둘을 트랜잭션으로 묶으면 함께 커밋(확정)하거나 함께 중단(취소)할 수 있습니다.',
  steps: {
    open: [
      '레코드는 트랜잭션이 끝나기 전에 저장됩니다',
      '레코드의 동그라미는 트랜잭션이 커밋도 중단도 되지 않고 열려 있다는 뜻입니다. read_uncommitted 컨슈머는 레코드를 바로 받고, read_committed 컨슈머는 결과가 정해지지 않은 첫 레코드 앞에서 기다립니다. 이 위치를 LSO(last stable offset)라고 합니다.',
    ],
    end: [
      '레코드는 그대로 남고 뒤에 ABORT 마커가 붙습니다',
      'Kafka는 트랜잭션의 결과를 담은 특수한 레코드인 마커(컨트롤 메시지)를 파티션마다 추가합니다. read_committed 컨슈머는 두 레코드를 모두 건너뜁니다. 마커도 오프셋을 차지하지만 애플리케이션에는 전달되지 않아, 유실이 없어도 오프셋이 중간에 빠진 것처럼 보입니다.',
    ],
  },
  prediction: {
    prompt: '트랜잭션을 중단하면 두 레코드는 어떻게 될까요?',
    options: ['그대로 남고 뒤에 중단 사실이 기록된다', '로그에서 삭제된다'],
  },
  experiment: [
    '커밋하면 무엇이 달라질까요?',
    '트랜잭션을 커밋하도록 바꿔 보세요. 마커가 어떻게 달라지는지, read_committed 컨슈머가 무엇을 받는지 확인하세요.',
  ],
  control: '트랜잭션 종료',
  options: { abort: '중단', commit: '커밋' },
  outcome:
    '레코드 {stored}개가 저장되었고 read_committed 컨슈머는 {received, plural, =0 {하나도 받지 않았습니다} other {#개를 받았습니다}}.',
  verdicts: {
    correct: '{received, plural, =0 {둘 다 취소됨} other {둘 다 반영됨}}',
    partial: '하나만 반영됨',
  },
  takeaway: [
    '함께 반영되어야 하는 쓰기는 한 트랜잭션으로 묶으세요',
    '트랜잭션 하나로 여러 파티션과 토픽에 쓸 수 있습니다. 단, 원자성은 read_committed 컨슈머에게만 보장됩니다. 그 밖의 컨슈머는 중단된 레코드도 받습니다.',
  ],
};

/** Writes to two partitions in one transaction. */
export const atomicWrites: Lesson = {
  id: 'atomic-writes',
  claims: ['C36'],
  figure: { diagram: 'lanes', omits: ['logEnd', 'producerIds'] },
  control: { options: ['abort', 'commit'], initial: 'abort' },
  prediction: { step: 'end', answer: 0 },
  expected: { stored: 2, received: 0 },
  judge: ({ stored, received }) => (received === 0 || received === stored ? 'correct' : 'partial'),
  text: { en, ko },
  code: [
    {
      paste: 'atomic-writes',
      program: 'transaction',
      place: 'transaction',
      marked: ['beginTransaction', 'commitTransaction'],
    },
  ],
  async run(context, choice) {
    const topic = await context.createTopic('accounts', { partitions: 2 });
    const producer = await context.startReadyProducer({ name: 'producer', topic, transactionalId: 'shop' });
    await context.show('intro', []);
    await runTransaction(producer, [...createOrders(0, 'debit'), ...createOrders(1, 'credit')], 'open');
    await context.show('open');
    await producer.command({ kind: choice === 'commit' ? 'commit' : 'abort' });
    await waitForCompletion(context, producer, choice === 'commit' ? 'CompleteCommit' : 'CompleteAbort');
    await context.show('end');
    return {
      stored: readStoredRecords(context, topic).length,
      received: (await consumeKeys(context, topic, 'read_committed')).length,
    };
  },
};
