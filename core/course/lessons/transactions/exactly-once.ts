import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { commitInvoices, sendInvoices, startBilling } from '../../steps/billing-loop.ts';
import { compareRows, findAnomaly } from '../../steps/compare-rows.ts';
import { addOrders } from '../../steps/consumer-program.ts';
import { consumeKeys, formatStoredKeys } from '../../steps/log-contents.ts';

const en = {
  title: 'Exactly once',
  question: 'How does each order get one invoice, even after a crash?',
  intro:
    'A is a processor: a consumer and a producer in one program. It reads the topic orders and writes an invoice for each to the topic invoices. It saves the next offset to read under the name of its consumer group, billing, and after a restart resumes at this committed offset. A crash can come between writing an invoice and committing the offset.',
  steps: {
    first: [
      'The invoice and the offset are committed together',
      'Kafka keeps committed offsets in the topic __consumer_offsets, so a TxnOffsetCommit request can write them in a transaction. One commit makes the invoice for o-1 count and moves the committed offset to o-2.',
    ],
    open: [
      'A reads o-2 and writes its invoice',
      'It has not committed yet, so this is the worst moment for a crash.',
    ],
    crash: [
      'The program crashes before it commits',
      'The invoice is in the log, but its transaction is still open. The committed offset therefore still points to o-2.',
    ],
    restart: [
      'The restart aborts the unfinished transaction',
      'The program starts again with the same transactional.id, and the coordinator aborts what it left open. Once the group has stopped waiting for the dead process, the new one resumes at the committed offset and reads o-2 again.',
    ],
    again: [
      'o-2 is processed twice, but only one invoice counts',
      'The log holds two invoices for o-2, but read_committed consumers skip the aborted one. The committed offset moves past o-2 only now, with the second invoice. This is what Kafka means by exactly once.',
    ],
  },
  prediction: {
    prompt: 'o-2 is processed again. How many of its invoices does read_committed deliver?',
    options: ['One', 'Two', 'None'],
  },
  experiment: [
    'What does the same crash do without a transaction?',
    'The program then writes the invoice first, and commits the offset separately.',
  ],
  control: 'Transaction',
  options: { on: 'On', off: 'Off' },
  outcome: 'The read_committed consumer received invoices for {keys}.',
  labels: {
    killed: 'killed before the commit',
    restarted: 'restarted',
    aborted: 'its restart aborted the transaction',
  },
  verdicts: { correct: 'Billed once', duplicate: '{id} is billed twice' },
  takeaway: [
    'Commit the input offsets in the same transaction as the output',
    'The guarantee covers only what is written to Kafka. Your code can still run twice, so an email or a database update needs its own protection against repeats.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '정확히 한 번 전송',
  question: '장애가 나도 주문마다 청구서를 하나만 만들려면?',
  intro:
    'A는 컨슈머와 프로듀서를 합친 프로그램, 즉 프로세서입니다. orders 토픽에서 주문을 읽어 invoices 토픽에 청구서를 씁니다. 다음에 읽을 오프셋은 컨슈머 그룹 billing의 이름으로 저장(커밋)해 두고, 재시작하면 이 커밋된 오프셋부터 읽습니다. 그런데 청구서를 쓴 뒤 오프셋을 커밋하기 전에 A가 죽을 수 있습니다.',
  steps: {
    first: [
      '청구서와 오프셋을 함께 커밋합니다',
      '커밋한 오프셋도 내부 토픽 __consumer_offsets에 저장되므로 TxnOffsetCommit 요청으로 트랜잭션에 넣을 수 있습니다. 커밋 한 번으로 o-1의 청구서가 확정되고 커밋된 오프셋도 o-2를 가리키게 됩니다.',
    ],
    open: [
      'A가 o-2를 읽고 청구서를 씁니다',
      '아직 커밋하기 전이므로, 장애가 난다면 지금이 가장 위험한 순간입니다.',
    ],
    crash: [
      '커밋하기 전에 프로그램이 죽습니다',
      '청구서는 로그에 있지만 트랜잭션은 아직 열려 있습니다. 따라서 커밋된 오프셋은 여전히 o-2를 가리킵니다.',
    ],
    restart: [
      '재시작하면 끝나지 않은 트랜잭션이 중단됩니다',
      '프로그램이 같은 transactional.id로 재시작하면 열려 있던 트랜잭션은 코디네이터가 중단합니다. 죽은 프로세스가 그룹에서 제외되고 나면 새 프로세스는 커밋된 오프셋부터 읽으므로 o-2를 다시 받습니다.',
    ],
    again: [
      'o-2를 두 번 처리했지만 유효한 청구서는 하나입니다',
      '로그에는 o-2의 청구서가 두 개 있지만 read_committed 컨슈머는 중단된 트랜잭션의 청구서를 건너뜁니다. 커밋된 오프셋은 두 번째 청구서가 커밋될 때 비로소 o-2 다음으로 넘어갑니다. 이를 정확히 한 번 전송이라고 합니다.',
    ],
  },
  prediction: {
    prompt: 'o-2를 다시 처리하면 read_committed 컨슈머는 그 청구서를 몇 개 받을까요?',
    options: ['1개', '2개', '받지 못한다'],
  },
  experiment: [
    '트랜잭션 없이 같은 장애가 나면 어떻게 될까요?',
    '트랜잭션을 끄면 프로그램은 청구서를 먼저 쓰고 오프셋은 따로 커밋합니다.',
  ],
  control: '트랜잭션',
  options: { on: '사용', off: '사용 안 함' },
  outcome: 'read_committed 컨슈머는 {keys}의 청구서를 받았습니다.',
  labels: { killed: '커밋 전에 종료됨', restarted: '재시작됨', aborted: '재시작하면서 트랜잭션 중단' },
  verdicts: { correct: '한 번만 청구', duplicate: '{id} 중복 청구' },
  takeaway: [
    '입력 오프셋과 출력 레코드를 한 트랜잭션으로 커밋하세요',
    '정확히 한 번 전송은 Kafka에 쓰는 데이터에만 보장됩니다. 코드 자체는 두 번 실행될 수 있으므로 이메일 발송이나 DB 갱신에는 별도의 중복 방지가 필요합니다.',
  ],
};

/** Kills a processor between writing its output and committing its input offset. */
export const exactlyOnce: Lesson = {
  id: 'exactly-once',
  claims: ['C42'],
  figure: {
    diagram: 'system',
    omits: ['consumers', 'producerIds', 'lag', 'transactionCoordinator', 'groupCoordinator'],
  },
  control: { options: ['on', 'off'], initial: 'on' },
  prediction: { step: 'again', answer: 0 },
  expected: { keys: 'o-1, o-2', stored: 'o-1 o-2 o-2' },
  text: { en, ko },
  actions: { crash: ['kill', 'A'], restart: ['restart', 'A'] },
  code: [
    {
      project: 'java-processor',
      file: 'Billing.java',
      methods: ['processBatch'],
      marked: ['sendOffsetsToTransaction'],
    },
    { project: 'java-processor', file: 'Billing.java', methods: ['sendInvoices'], marked: ['flush'] },
    { project: 'java-processor', file: 'Billing.java', methods: ['rewind'], marked: ['consumer.seek('] },
    {
      project: 'java-processor',
      file: 'Billing.java',
      methods: ['createConsumer'],
      marked: ['enable.auto.commit'],
    },
  ],
  judge: ({ anomaly }) => String(anomaly),
  async run(context, choice) {
    await context.createTopic('orders');
    const topic = await context.createTopic('invoices');
    const orders = ['o-1', 'o-2'];
    await addOrders(context, 0, ...orders);
    const processor = await startBilling(context, {
      transactionalId: choice === 'on' ? 'billing' : null,
      consumerConfig: { 'max.poll.records': '1' },
    });
    const { process } = processor;
    const show = (step: string, label: string) =>
      context.show(step, [{}], {
        programs: [{ clientId: process.clientId, note: context.label(label), isFault: label === 'killed' }],
      });
    await context.show('intro');
    await sendInvoices(processor, await processor.receive());
    await commitInvoices(context, processor);
    await context.show('first');
    await sendInvoices(processor, await processor.receive());
    await context.show('open');
    await process.kill();
    await show('crash', 'killed');
    await context.restartProducer(process);
    await processor.expireSession();
    const repeated = await processor.receive();
    await show('restart', choice === 'on' ? 'aborted' : 'restarted');
    await sendInvoices(processor, repeated);
    await commitInvoices(context, processor);
    await show('again', 'restarted');
    const keys = await consumeKeys(context, topic, 'read_committed');
    return {
      stored: formatStoredKeys(context, topic),
      keys: keys.join(', '),
      ...findAnomaly(compareRows(keys, orders)),
    };
  },
};
