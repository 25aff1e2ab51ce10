import type { Lesson, LessonContext } from '#core/lab/runs/lessons/lesson.ts';
import type { Excerpt, LessonText } from '#core/lab-api/views/lesson-views.ts';
import type { FigureLayer } from '#core/lab-api/views/story-views.ts';
import { commitInvoices, findException, sendInvoices, startBilling } from '../../steps/billing-loop.ts';
import { compareRows, findAnomaly } from '../../steps/compare-rows.ts';
import { addOrders, type ConsumerProgram, rebalance } from '../../steps/consumer-program.ts';
import { rejectProduce } from '../../steps/faults.ts';
import { consumeKeys } from '../../steps/log-contents.ts';
import { waitForCompletion } from '../../steps/transaction-helpers.ts';

const ORDERS = ['o-1', 'o-2', 'o-3', 'o-4', 'o-5'];
const WITH_GROUP: readonly FigureLayer[] = ['consumers', 'producerIds', 'lag', 'transactionCoordinator'];
const OMITS: readonly FigureLayer[] = [...WITH_GROUP, 'groupCoordinator'];

const en = {
  title: 'The whole program',
  question: 'Which line protects against which fault?',
  intro:
    'The billing program polls orders, sends their invoices and commits the offsets in the same transaction. After an error it aborts and rewinds. This lesson makes the same calls on the built-in client, through four faults, and marks the line that handles each.',
  steps: {
    aborted: [
      'An aborted order gets no invoice: read_committed',
      'The shop aborted the transaction that wrote o-0. With isolation.level=read_committed, the program receives only o-1. The default, read_uncommitted, would bill both.',
    ],
    rejected: [
      'After a transient error, the program aborts and retries: rewind()',
      'Sending the invoice for o-2 failed once, so the program aborted. An abort does not move the consumer, so rewind() seeks back to o-2. A retry cannot cure an invalid or oversized invoice: billSeparately() sends that order to a dead-letter topic.',
    ],
    open: [
      'A bills o-2 and o-3, and sends the invoice for o-4',
      'The retry succeeded. The transaction for o-4 is still open.',
    ],
    crash: [
      'A crash cannot separate an invoice from its offset: sendOffsetsToTransaction()',
      'A is killed before its commit. The offset moves only when a transaction commits, so a restart will abort this invoice and bill o-4 again.',
    ],
    restart: [
      'After the restart, A bills o-4 again',
      'The coordinator aborted the first invoice, so only the second counts. A’s next poll() then returns o-5.',
    ],
    stall: [
      'A freezes after poll(), and B takes over',
      'A has received o-5 but sent nothing, so it has no transaction that could time out. After its session timeout, B gets the partition and bills o-5. B has another transactional.id, so it does not fence A.',
    ],
    zombie: [
      'The zombie cannot commit: groupMetadata()',
      'A wakes up, and the broker stores its invoice for o-5. But its offsets carry a group membership that has ended, so sendOffsetsToTransaction() throws {exception}.',
    ],
    result: [
      'After four faults, each order has exactly one invoice',
      'A aborted its invoice for o-5. The log keeps the aborted invoices too, and a read_committed consumer receives only the committed ones.',
    ],
  },
  prediction: {
    prompt: 'A wakes up, sends its invoice and tries to commit. What happens?',
    options: ['It commits a second invoice', 'It fences B', 'The group coordinator rejects its offsets'],
  },
  experiment: ['Is every line needed?', 'Remove one, and run the same four faults.'],
  control: 'Removed',
  options: { none: 'Nothing', isolation: 'read_committed', rewind: 'rewind()', metadata: 'groupMetadata()' },
  outcome: 'The committed invoices are for {keys}.',
  labels: {
    rewound: 'aborted, and rewound to o-2',
    killed: 'killed before the commit',
    restarted: 'restart aborted o-4',
    frozen: 'frozen after receiving o-5',
    failed: '{exception}',
    committed: 'Committed invoices',
  },
  verdicts: {
    correct: 'Each order is billed once',
    unexpected: 'The aborted {id} is billed',
    missing: '{id} is never billed',
    duplicate: '{id} is billed twice',
  },
  takeaway: [
    'Start from a complete program, and test it with faults',
    'In Spring Boot, turning transactions on is not enough. By default, Spring skips an order after a transaction timeout or after ten failed attempts. The example spring-processor changes both defaults. The course’s last page saves the complete projects.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '전체 프로그램',
  question: '각 장애에 대비하는 코드는 어느 부분일까요?',
  intro:
    'billing 프로그램은 주문을 읽어 청구서를 보내고, 같은 트랜잭션에서 오프셋을 커밋합니다. 오류가 나면 트랜잭션을 중단하고 읽기 위치를 되돌립니다. 이 레슨에서는 같은 동작을 내장 클라이언트로 실행하면서 네 가지 장애를 일으키고, 각 장애에 대비하는 코드를 살펴봅니다.',
  steps: {
    aborted: [
      'read_committed로 트랜잭션이 중단된 주문을 걸러 냅니다',
      '쇼핑몰이 주문 o-0을 보낸 뒤 트랜잭션을 중단했습니다. isolation.level=read_committed이므로 프로그램은 o-1만 받습니다. 기본값인 read_uncommitted였다면 두 주문 모두에 청구서를 발행했을 것입니다.',
    ],
    rejected: [
      '일시적인 오류가 나면 트랜잭션을 중단하고 재시도합니다',
      'o-2의 청구서 전송이 한 번 실패하자 프로그램이 트랜잭션을 중단했습니다. 그래도 읽기 위치는 그대로이므로 rewind()를 호출해 o-2로 되돌립니다. 유효하지 않거나 너무 큰 청구서는 재시도해도 소용없으므로 billSeparately()가 그 주문을 데드 레터 토픽으로 보냅니다.',
    ],
    open: [
      'A가 o-2와 o-3의 청구를 마치고 o-4의 청구서를 보냅니다',
      '재시도는 성공했습니다. o-4의 트랜잭션은 아직 열려 있습니다.',
    ],
    crash: [
      'A가 죽어도 청구서와 오프셋은 어긋나지 않습니다',
      'A가 커밋하기 전에 죽었습니다. sendOffsetsToTransaction()으로 보낸 오프셋은 트랜잭션이 커밋되어야 반영됩니다. A를 재시작하면 열려 있던 트랜잭션이 중단되므로 o-4부터 다시 처리합니다.',
    ],
    restart: [
      '재시작한 A가 o-4의 청구서를 다시 발행합니다',
      '코디네이터가 이전 트랜잭션을 중단했으므로 두 번째 청구서만 유효합니다. 이어서 A는 poll()로 o-5를 받습니다.',
    ],
    stall: [
      'A가 poll() 직후에 멈추자 B가 파티션을 넘겨받습니다',
      'A는 o-5를 받았지만 아직 아무것도 보내지 않았으므로 트랜잭션 타임아웃은 발생하지 않습니다. A의 세션이 만료되면 B가 파티션을 넘겨받아 o-5의 청구서를 발행합니다. B는 transactional.id가 달라서 A를 펜싱하지 않습니다.',
    ],
    zombie: [
      'groupMetadata()를 넘기면 좀비의 커밋이 거부됩니다',
      'A가 깨어나 보낸 o-5의 청구서는 브로커에 저장됩니다. 하지만 오프셋과 함께 보낸 멤버 정보가 이미 무효이므로 sendOffsetsToTransaction()에서 {exception}이 발생합니다.',
    ],
    result: [
      '네 번의 장애를 겪고도 주문마다 청구서는 정확히 하나입니다',
      'A는 o-5의 청구서를 보낸 트랜잭션을 중단했습니다. 중단된 트랜잭션의 청구서도 로그에 남지만 read_committed 컨슈머는 커밋된 청구서만 받습니다.',
    ],
  },
  prediction: {
    prompt: 'A가 깨어나 청구서를 보내고 커밋을 시도하면 어떻게 될까요?',
    options: ['두 번째 청구서가 커밋된다', 'B가 펜싱된다', '그룹 코디네이터가 오프셋 커밋을 거부한다'],
  },
  experiment: [
    '이 코드가 전부 필요할까요?',
    '안전장치를 하나 빼고 다시 실행해 보세요. 네 가지 장애는 똑같이 일어납니다.',
  ],
  control: '뺄 코드',
  options: { ...en.options, none: '없음' },
  outcome: '{keys}의 청구서가 커밋되었습니다.',
  labels: {
    rewound: '중단하고 o-2로 되감음',
    killed: '커밋 전에 종료됨',
    restarted: '재시작으로 o-4 중단',
    frozen: 'o-5를 받고 멈춤',
    failed: '{exception}',
    committed: '커밋된 청구서',
  },
  verdicts: {
    correct: '주문마다 한 번만 청구',
    unexpected: '중단된 {id} 청구됨',
    missing: '{id} 청구 누락',
    duplicate: '{id} 중복 청구',
  },
  takeaway: [
    '완성된 예제를 바탕으로 개발하고, 장애를 일으켜 검증하세요',
    'Spring Boot에서는 트랜잭션을 켜는 것만으로 충분하지 않습니다. 기본 설정에서는 트랜잭션이 타임아웃되거나 주문 처리가 열 번 실패하면 Spring이 그 주문을 건너뜁니다. spring-processor 예제는 이 두 기본값을 바꿉니다. 전체 프로젝트는 학습의 마지막 페이지에서 저장할 수 있습니다.',
  ],
};

const markBilling = (method: string, ...marked: readonly string[]): Excerpt => ({
  project: 'java-processor',
  file: 'Billing.java',
  methods: [method],
  marked,
});

/** Runs the example processor's loop through four faults, optionally without one of its safeguards. */
export const completeProgram: Lesson = {
  id: 'complete-program',
  claims: ['C42'],
  figure: { diagram: 'system', omits: OMITS },
  control: { options: ['none', 'isolation', 'rewind', 'metadata'], initial: 'none' },
  prediction: { step: 'zombie', answer: 2 },
  expected: { keys: ORDERS.join(', '), exception: 'CommitFailedException' },
  text: { en, ko },
  actions: {
    crash: ['kill', 'A'],
    restart: ['restart', 'A'],
    stall: ['pause', 'A'],
    zombie: ['resume', 'A'],
  },
  code: [
    {
      project: 'spring-processor',
      file: 'BillingApplication.java',
      methods: ['handleFailures', 'onConsumerStopped', 'exit'],
      marked: ['UNLIMITED_ATTEMPTS', 'setStopContainerWhenFenced'],
    },
  ],
  stepCode: {
    intro: markBilling('processBatch'),
    aborted: markBilling('createConsumer', 'read_committed'),
    rejected: markBilling('processBatch', 'rewind(consumer)'),
    open: markBilling('processBatch', 'sendInvoices'),
    crash: markBilling('processBatch', 'sendOffsetsToTransaction'),
    restart: markBilling('processBatch', 'sendOffsetsToTransaction'),
    stall: markBilling('processBatch', 'consumer.poll'),
    zombie: markBilling('processBatch', 'groupMetadata()'),
  },
  judge: ({ anomaly }) => String(anomaly),
  async run(context, choice) {
    await context.createTopic('orders');
    const output = await context.createTopic('invoices');
    const billing = new Billing(context, choice);
    const first = await billing.start('billing-1');
    const show = (step: string, label: string, omits = OMITS, values = {}) =>
      context.show(step, [{}], {
        omits,
        programs: [{ clientId: first.process.clientId, note: context.label(label, values), isFault: true }],
      });
    await rebalance(context, first);
    await context.show('intro');

    await addAbortedOrder(context);
    await addOrders(context, 0, 'o-1');
    await billing.processBatch(first, choice === 'isolation' ? 2 : 1);
    await context.show('aborted');

    rejectProduce(context, first.process.clientId, { number: 1, error: 'UNKNOWN_SERVER_ERROR' });
    await addOrders(context, 0, 'o-2');
    await findException(sendInvoices(first, await first.receive()));
    await billing.abort(first);
    await show('rejected', 'rewound');
    await addOrders(context, 0, 'o-3');
    await billing.processBatch(first, choice === 'rewind' ? 1 : 2);

    await addOrders(context, 0, 'o-4');
    await sendInvoices(first, await first.receive());
    await context.show('open');
    await first.process.kill();
    await show('crash', 'killed');
    await context.restartProducer(first.process);
    await first.expireSession();
    await billing.processBatch(first);
    await addOrders(context, 0, 'o-5');
    const stale = await first.receive();
    await show('restart', 'restarted');

    await first.process.pause();
    await first.expireSession();
    await billing.processBatch(await billing.start('billing-2'));
    const frozen = { clientId: first.process.clientId, note: context.label('frozen'), isFault: true };
    await context.show('stall', [{}], { omits: WITH_GROUP, programs: [frozen] });

    await first.process.resume();
    await sendInvoices(first, stale);
    const exception = await findException(billing.commit(first));
    if (exception !== 'NONE') {
      await show('zombie', 'failed', WITH_GROUP, { exception });
      await billing.abort(first);
    }
    const keys = await consumeKeys(context, output, 'read_committed');
    const rows = compareRows(keys, ORDERS);
    await context.show('result', [{ topics: [output] }], {
      afterSeq: context.mark(),
      omits: [...OMITS, 'rejections', 'clients'],
      databases: [
        {
          column: 'consumers',
          title: context.label('committed'),
          tables: [{ name: output, rows }],
        },
      ],
    });
    return { exception, keys: keys.join(', '), ...findAnomaly(rows) };
  },
};

/** The example's loop without the safeguard that the control has removed. */
class Billing {
  readonly #context: LessonContext;
  readonly #removed: string;

  constructor(context: LessonContext, removed: string) {
    this.#context = context;
    this.#removed = removed;
  }

  start(transactionalId: string): Promise<ConsumerProgram> {
    const isolation = this.#removed === 'isolation' ? 'read_uncommitted' : 'read_committed';
    return startBilling(this.#context, { transactionalId, isolation });
  }

  async processBatch(instance: ConsumerProgram, orderCount = 1): Promise<void> {
    await sendInvoices(instance, await instance.receive(orderCount));
    await this.commit(instance);
  }

  commit(instance: ConsumerProgram): Promise<void> {
    return commitInvoices(this.#context, instance, { omitsMember: this.#removed === 'metadata' });
  }

  async abort(instance: ConsumerProgram): Promise<void> {
    await instance.process.command({ kind: 'abort' });
    await waitForCompletion(this.#context, instance.process, 'CompleteAbort');
    if (this.#removed !== 'rewind') await instance.call({ name: 'rewind' });
  }
}

async function addAbortedOrder(context: LessonContext): Promise<void> {
  const shop = context.createProducer({ 'client.id': 'shop', 'transactional.id': 'shop' });
  await shop.initTransactions();
  shop.beginTransaction();
  await shop.send({ topic: 'orders', key: 'o-0', value: 'o-0' });
  await shop.abortTransaction();
}
