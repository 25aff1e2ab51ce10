import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { Lesson, LessonContext } from '#core/lab/runs/lessons/lesson.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import type { FigureRow } from '#core/lab-api/views/story-views.ts';
import { compareRows, findAnomaly } from '../../steps/compare-rows.ts';
import { ConsumerProgram, rebalance } from '../../steps/consumer-program.ts';
import { createOrders } from '../../steps/transaction-helpers.ts';

const en = {
  title: 'Kafka and a database',
  question: 'How does an order reach both the database and Kafka?',
  intro:
    'An order service saves each order in its database and sends it to Kafka, and a consumer stores an invoice for it. No transaction covers both the database and Kafka, so one write can succeed without the other. The topic is real; the tables are kept by the lesson.',
  steps: {
    rollback: [
      'Send before the commit, and an order that does not exist is billed',
      'The service sends o-1 inside its database transaction, as in a @Transactional method. The commit then fails, and the database rolls back. Kafka cannot take the record back.',
    ],
    lost: [
      'Send after the commit, and an order is never billed',
      'The service commits o-2 and is killed before send(). After a restart, nothing shows that o-2 was not sent.',
    ],
    outbox: [
      'An outbox stores what must still be sent',
      'The lesson starts again. One database transaction now saves o-3 and adds it to a second table, the outbox. The service is killed at the same point, but this loses nothing.',
    ],
    relay: [
      'After a restart, the relay sends o-3 from the outbox',
      'The relay is a loop that sends each row, waits for the ACK and then deletes the row. This time, the service is killed just before the delete.',
    ],
    again: [
      'o-3 is in the topic twice, but has one invoice',
      'The row was still in the outbox, so the relay sent it again, under a new PID. An outbox delivers at least once. The order ID is a unique column of invoices, so ON CONFLICT DO NOTHING ignores the second insert: the consumer is idempotent.',
    ],
  },
  prediction: {
    prompt: 'The service restarts again. How often is o-3 then in the topic?',
    options: ['Once', 'Twice', 'Not at all'],
  },
  experiment: [
    'Are both parts needed?',
    'Remove one. The service is killed after its commit, and again after any send.',
  ],
  control: 'Removed',
  options: { none: 'Nothing', outbox: 'The outbox', unique: 'The unique column' },
  labels: {
    service: 'Order service',
    consumer: 'Billing consumer',
    rolledBack: 'sent o-1, then its commit failed',
    beforeSend: 'killed before send()',
    beforeDelete: 'killed before the delete',
    resent: 'restarted; the relay sent o-3 again',
    ignored: 'the unique key ignored the repeat',
    neverSent: 'killed before send(), then restarted',
  },
  outcome:
    'The topic holds {copies, plural, =0 {no record} one {one record} other {# records}}, and the saved order has {invoices, plural, =0 {no invoice} one {one invoice} other {# invoices}}.',
  verdicts: { correct: 'Billed once', duplicate: '{id} is billed twice', missing: '{id} is never billed' },
  takeaway: [
    'Send through an outbox, and make the consumer idempotent',
    'The outbox prevents losses, and the unique column prevents duplicates. Neither needs a Kafka transaction, which could not include the database anyway. The example spring-outbox is a complete Spring Boot service.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: 'Kafka와 데이터베이스',
  question: '주문을 DB와 Kafka 양쪽에 빠짐없이 남기려면?',
  intro:
    '주문 서비스가 주문을 DB에 저장하고 Kafka로 보내면, 컨슈머가 그 주문의 청구서를 저장합니다. DB와 Kafka를 함께 묶는 트랜잭션은 없으므로 주문이 한쪽에만 저장될 수도 있습니다. 토픽은 실제 로그이고, 테이블은 레슨용 시뮬레이션입니다.',
  steps: {
    rollback: [
      'DB 커밋 전에 전송하면 없는 주문의 청구서가 발행됩니다',
      '서비스가 DB 트랜잭션 안에서 o-1을 보냈습니다. @Transactional 메서드에서 전송하는 경우와 같습니다. 그 뒤 커밋이 실패해 DB는 롤백되지만, Kafka에 보낸 레코드는 되돌릴 수 없습니다.',
    ],
    lost: [
      'DB 커밋 후에 전송하면 청구가 누락됩니다',
      '서비스가 o-2를 DB에 커밋한 뒤 send()를 호출하기 전에 죽었습니다. o-2를 아직 보내지 않았다는 기록이 없으므로 서비스는 재시작해도 이를 알 수 없습니다.',
    ],
    outbox: [
      '아직 보내지 않은 메시지를 아웃박스에 저장합니다',
      '처음부터 다시 시작합니다. 이번에는 o-3을 저장할 때 같은 DB 트랜잭션에서 아웃박스(outbox) 테이블에 메시지도 넣습니다. 이제 서비스가 같은 지점에서 죽어도 메시지는 유실되지 않습니다.',
    ],
    relay: [
      '서비스가 재시작되면 릴레이가 아웃박스의 o-3을 보냅니다',
      '릴레이는 아웃박스의 행을 하나씩 Kafka로 보내고 ACK를 받으면 그 행을 지우는 루프입니다. 이번에는 행을 지우기 직전에 서비스가 죽습니다.',
    ],
    again: [
      'o-3이 토픽에 두 번 저장되지만 청구서는 하나입니다',
      '아웃박스에 행이 남아 있어서 릴레이가 o-3을 새 PID로 다시 보냈습니다. 아웃박스는 적어도 한 번 전송을 보장합니다. invoices의 주문 ID에 유니크 제약이 있어 ON CONFLICT DO NOTHING이 두 번째 INSERT를 무시합니다. 이런 컨슈머를 멱등 컨슈머라고 합니다.',
    ],
  },
  prediction: {
    prompt: '서비스를 한 번 더 재시작하면 토픽에 o-3이 몇 개 있을까요?',
    options: ['1개', '2개', '없다'],
  },
  experiment: [
    '아웃박스와 유니크 제약이 둘 다 필요할까요?',
    '둘 중 하나를 빼 보세요. 서비스는 DB 커밋 직후에 죽고, 재시작해서 메시지를 보내면 그 직후에 한 번 더 죽습니다.',
  ],
  control: '뺄 것',
  options: { none: '없음', outbox: '아웃박스', unique: '유니크 제약' },
  labels: {
    service: '주문 서비스',
    consumer: '청구 컨슈머',
    rolledBack: 'o-1을 보낸 뒤 커밋 실패',
    beforeSend: 'send() 전에 종료됨',
    beforeDelete: '행을 지우기 전에 종료됨',
    resent: '재시작 후 릴레이가 o-3 재전송',
    ignored: '유니크 키로 중복을 걸러 냄',
    neverSent: 'send() 전에 종료된 뒤 재시작',
  },
  outcome:
    '토픽에는 레코드가 {copies, plural, =0 {없고} other {#개 있고}}, 저장된 주문의 청구서는 {invoices, plural, =0 {없습니다} other {#개입니다}}.',
  verdicts: { correct: '한 번만 청구', duplicate: '{id} 중복 청구', missing: '{id} 청구 누락' },
  takeaway: [
    '메시지는 아웃박스를 거쳐 보내고, 컨슈머는 멱등하게 만드세요',
    '아웃박스는 유실을, 유니크 제약은 중복을 막습니다. 두 방법 모두 Kafka 트랜잭션 없이 동작합니다. 애초에 Kafka 트랜잭션에는 DB 작업을 포함할 수 없습니다. Spring Boot로 구현한 코드는 spring-outbox 예제를 참고하세요.',
  ],
};

/** Shows both orders of a dual write, and then kills a service with an outbox before and after it sends. */
export const kafkaAndDatabase: Lesson = {
  id: 'kafka-and-database',
  claims: [],
  figure: { diagram: 'system', omits: ['consumers', 'groupCoordinator', 'producerIds', 'laneDetails'] },
  control: { options: ['none', 'outbox', 'unique'], initial: 'none' },
  cluster: () => ({ brokerConfig: { 'auto.create.topics.enable': 'false' } }),
  prediction: { step: 'again', answer: 1 },
  expected: { copies: 2, invoices: 1 },
  text: { en, ko },
  actions: { relay: ['restart', 'C'], again: ['restart', 'C'] },
  code: [
    {
      project: 'spring-outbox',
      file: 'OrderController.java',
      methods: ['placeOrder'],
      marked: ['INTO outbox'],
    },
    { project: 'spring-outbox', file: 'OutboxRelay.java', methods: ['publishOutbox'], marked: ['.join()'] },
    {
      project: 'spring-outbox',
      file: 'InvoiceListener.java',
      methods: ['storeInvoice'],
      marked: ['ON CONFLICT'],
    },
  ],
  judge: ({ anomaly }) => String(anomaly),
  async run(context, choice) {
    if (choice === 'none') await showDualWrites(context);
    const shop = await Shop.start(context, choice !== 'unique');
    shop.orders.push('o-3');
    if (choice !== 'outbox') shop.outbox = ['o-3'];
    await shop.service.kill();
    await shop.show('outbox', 'beforeSend', { isPending: true });
    await shop.restartAndRelay();
    if (choice !== 'outbox') {
      await shop.service.kill();
      await shop.show('relay', 'beforeDelete');
      await shop.restartAndRelay();
      shop.outbox = [];
    }
    await shop.show('again', choice === 'outbox' ? 'neverSent' : 'resent');
    return {
      copies: context.endOffset('orders'),
      invoices: shop.invoices.length,
      ...findAnomaly(compareRows(shop.invoices, shop.orders)),
    };
  },
};

async function showDualWrites(context: LessonContext): Promise<void> {
  const shop = await Shop.start(context, true);
  await shop.show('intro');
  await shop.publish('o-1');
  shop.rolledBack.push('o-1');
  await shop.show('rollback', 'rolledBack');
  shop.orders.push('o-2');
  await shop.service.kill();
  await shop.show('lost', 'beforeSend');
  await shop.remove();
}

/** The order service, the billing consumer and their tables, which are lists of order IDs that outlive the processes. */
class Shop {
  readonly service: LabProcess;
  readonly orders: string[] = [];
  readonly rolledBack: string[] = [];
  readonly invoices: string[] = [];
  /** Undefined if the service has none. */
  outbox: string[] | undefined;
  readonly #context: LessonContext;
  readonly #consumer: ConsumerProgram;
  readonly #isUnique: boolean;

  private constructor(
    context: LessonContext,
    service: LabProcess,
    consumer: ConsumerProgram,
    isUnique: boolean,
  ) {
    this.#context = context;
    this.service = service;
    this.#consumer = consumer;
    this.#isUnique = isUnique;
  }

  static async start(context: LessonContext, isUnique: boolean): Promise<Shop> {
    const topic = await context.createTopic('orders');
    const service = await context.startReadyProducer({ name: 'shop', topic });
    const consumer = await ConsumerProgram.start(context);
    await rebalance(context, consumer);
    return new Shop(context, service, consumer, isUnique);
  }

  /** Sends an order, and lets the consumer store its invoice. */
  async publish(id: string): Promise<void> {
    await send(this.service, createOrders(0, id));
    for (const { key } of await this.#consumer.receive())
      if (!(this.#isUnique && this.invoices.includes(key))) this.invoices.push(key);
    await this.#consumer.call({ name: 'commitSync' });
  }

  async restartAndRelay(): Promise<void> {
    await this.#context.restartProducer(this.service);
    for (const id of this.outbox ?? []) await this.publish(id);
  }

  /** @param isPending True if an order without an invoice will still get one. */
  show(step: string, note?: string, { isPending = false } = {}): Promise<void> {
    const context = this.#context;
    const toRows = (ids: readonly string[], state: FigureRow['state'] = 'stored') =>
      ids.map((id) => ({ id, state }));
    const tables = [
      { name: 'orders', rows: [...toRows(this.rolledBack, 'rolledBack'), ...toRows(this.orders)] },
      ...(this.outbox ? [{ name: 'outbox', rows: toRows(this.outbox) }] : []),
    ];
    const invoices = compareRows(this.invoices, isPending ? this.invoices : this.orders);
    return context.show(step, [{}], {
      programs: [
        {
          clientId: this.service.clientId,
          title: context.label('service'),
          note: note === undefined ? undefined : context.label(note),
          isFault: note !== 'resent',
        },
        {
          clientId: this.#consumer.process.clientId,
          title: context.label('consumer'),
          note: context.endOffset('orders') > this.invoices.length ? context.label('ignored') : undefined,
        },
      ],
      databases: [
        { column: 'producers', tables },
        { column: 'consumers', tables: [{ name: 'invoices', rows: invoices }] },
      ],
    });
  }

  /** Deletes the processes and the topic, so that the next figures have only the new design's order. */
  async remove(): Promise<void> {
    const { lab } = this.#context;
    await this.#consumer.call({ name: 'close' });
    for (const process of [this.service, this.#consumer.process]) await lab.processes.remove(process);
    await this.#context.deleteTopic('orders');
  }
}
