import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { consumeKeys, formatStoredKeys } from '../../steps/log-contents.ts';
import { waitForCompletion } from '../../steps/transaction-helpers.ts';

const en = {
  title: 'Exactly once',
  question: 'How does each order get one invoice, even after a crash?',
  intro:
    'A program reads the topic orders and writes an invoice for each to the topic invoices. It also saves the offset of the next order to read, so that it can resume there after a restart. Saving that position is called committing the offset.',
  steps: {
    first: [
      'The invoice and the offset are committed together',
      'Kafka keeps committed offsets in an internal topic, so they can be part of a transaction like any other write. The invoice for o-1 and the position after o-1 take effect as one. The row billing shows the program’s committed offset and its lag, the number of orders left.',
    ],
    crash: [
      'The program crashes after writing the invoice for o-2',
      'The invoice is in the log, but its transaction is still open. The committed offset therefore still points to o-2.',
    ],
    again: [
      'o-2 is processed twice, but only one invoice counts',
      'Restarting with the same transactional.id aborts the open transaction and raises the epoch. The program reads o-2 again and commits a new invoice, the only one that read_committed consumers receive. This is what Kafka means by exactly once.',
    ],
  },
  prediction: {
    prompt: 'After a restart, how many invoices for o-2 does read_committed deliver?',
    options: ['One', 'Two', 'None'],
  },
  experiment: [
    'What does the same crash do without a transaction?',
    'The program then writes the invoice first, and commits the offset separately.',
  ],
  control: 'Transaction',
  options: { on: 'On', off: 'Off' },
  outcome: 'The read_committed consumer received invoices for {keys}.',
  takeaway: [
    'Commit the input offsets in the same transaction as the output',
    'The guarantee covers only what is written to Kafka. Your code can still run twice, so an email or a database update needs its own protection against repeats.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '정확히 한 번 전송',
  question: '장애가 나도 주문마다 청구서를 하나만 만들려면?',
  intro:
    'orders 토픽에서 주문을 읽어 invoices 토픽에 청구서를 쓰는 프로그램이 있습니다. 재시작해도 이어서 읽을 수 있도록 다음에 읽을 주문의 오프셋도 저장합니다. 이렇게 읽은 위치를 저장하는 것을 오프셋 커밋이라고 합니다.',
  steps: {
    first: [
      '청구서와 오프셋을 함께 커밋합니다',
      '커밋한 오프셋도 Kafka의 내부 토픽에 저장되므로 다른 쓰기처럼 트랜잭션에 넣을 수 있습니다. o-1의 청구서와 o-1까지 읽었다는 기록이 함께 확정됩니다. billing 줄은 이 프로그램이 커밋한 오프셋과 랙(남은 주문 수)입니다.',
    ],
    crash: [
      'o-2의 청구서를 쓴 직후 프로그램이 죽습니다',
      '청구서는 로그에 있지만 트랜잭션은 아직 열려 있습니다. 따라서 커밋된 오프셋은 여전히 o-2를 가리킵니다.',
    ],
    again: [
      'o-2를 두 번 처리했지만 유효한 청구서는 하나입니다',
      '같은 transactional.id로 재시작하면 열려 있던 트랜잭션이 중단되고 에포크가 올라갑니다. 프로그램은 o-2를 다시 읽어 새 청구서를 커밋하고, read_committed 컨슈머는 이것만 받습니다. 이를 정확히 한 번 전송이라고 합니다.',
    ],
  },
  prediction: {
    prompt: '재시작 후 read_committed 컨슈머는 o-2의 청구서를 몇 개 받을까요?',
    options: ['1개', '2개', '받지 못한다'],
  },
  experiment: [
    '트랜잭션 없이 같은 장애가 나면 어떻게 될까요?',
    '트랜잭션을 끄면 청구서를 먼저 쓰고 오프셋은 따로 커밋합니다.',
  ],
  control: '트랜잭션',
  options: { on: '사용', off: '사용 안 함' },
  outcome: 'read_committed 컨슈머가 받은 청구서는 {keys}입니다.',
  takeaway: [
    '입력 오프셋을 출력과 같은 트랜잭션에서 커밋하세요',
    '보장 범위는 Kafka에 쓰는 데이터까지입니다. 코드 자체는 두 번 실행될 수 있으므로 이메일 발송이나 DB 갱신에는 별도의 중복 방지가 필요합니다.',
  ],
};

/** Kills a processor between writing its output and committing its input offset. */
export const exactlyOnce: Lesson = {
  id: 'exactly-once',
  claims: ['C42'],
  figure: { diagram: 'lanes', omits: ['logEnd'] },
  control: { options: ['on', 'off'], initial: 'on' },
  cluster: () => ({ transactionVersion: 1 }),
  prediction: { step: 'again', answer: 0 },
  expected: { keys: 'o-1, o-2', stored: 'o-1 o-2 o-2' },
  text: { en, ko },
  code: [
    {
      project: 'java-processor',
      file: 'Billing.java',
      methods: ['createConsumer', 'processBatch', 'rewind'],
    },
  ],
  async run(context, choice) {
    const input = await context.createTopic('orders');
    const topic = await context.createTopic('invoices');
    await context.lab.writeSeedRecords(
      input,
      ['o-1', 'o-2'].map((key) => ({ partition: 0, key, value: key })),
    );
    const transactionalId = choice === 'on' ? 'billing' : null;
    const processor = await context.startReadyProducer({ name: 'processor', topic, transactionalId });
    const processOne = async (shouldCommit: boolean): Promise<void> => {
      await processor.request({
        kind: 'pipeline',
        plan: { input, groupId: 'billing', count: 1, shouldCommit },
      });
      if (shouldCommit && transactionalId) await waitForCompletion(context, processor);
    };
    const both = [{ topics: [input, topic] }];
    await context.show('intro', both);
    await processOne(true);
    await context.show('first', both);
    await processOne(false);
    await processor.kill();
    await context.show('crash', both);
    await context.restartProducer(processor);
    await processOne(true);
    await context.show('again', [{ topics: [topic] }]);
    return {
      stored: formatStoredKeys(context, topic),
      keys: (await consumeKeys(context, topic, 'read_committed')).join(', '),
    };
  },
};
