import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { describeKeyHash } from '../../steps/hash-caption.ts';
import { readStoredRecords } from '../../steps/log-contents.ts';
import { createKeyedRecords } from '../../steps/producer-helpers.ts';

const en = {
  title: 'Record keys',
  question: "How do one customer's orders stay in order?",
  intro:
    "A record has a value, such as an order, and can also have a key, such as the customer's name. The application rarely names a partition itself. It leaves the choice to the partitioner, a part of the producer.",
  steps: {
    hash: [
      'The partitioner computes the partition from the key',
      "It turns the key into a number, called a hash, and divides that by the number of partitions. The remainder is the partition. Each box shows a record's key above its value. For alice, the remainder is {partition}.",
    ],
    again: [
      'The same key goes to the same partition',
      "A key always has the same hash, so all three of alice's orders are in partition {partition}. A consumer, which is a program that reads records, receives them in the order in which they were stored.",
    ],
  },
  prediction: {
    prompt: 'alice places two more orders. Where do they go?',
    options: ['Both follow her first order', 'One to each of the other partitions', 'To random partitions'],
  },
  experiment: [
    'What if every order has its own key?',
    "Use the order's ID, such as alice-2, as the key, and see whether alice's orders stay together.",
  ],
  control: 'Key',
  options: { customer: 'Customer', order: 'Order ID' },
  outcome:
    "alice's three orders are in {used, plural, one {one partition, so their order is kept} other {# partitions, so consumers can receive them out of order}}.",
  verdicts: { correct: 'Order is kept', split: 'Order is not guaranteed' },
  takeaway: [
    'Give the same key to records that must stay in order',
    'Client libraries do not all use the same hash. If programs in different languages write to one topic, check that they choose the same partitions.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '레코드 키',
  question: '같은 고객의 주문 순서는 어떻게 보장할까요?',
  intro:
    '레코드에는 값(예: 주문 내용)을 담고, 필요하면 키(예: 고객 이름)도 붙입니다. 애플리케이션이 파티션을 직접 지정하는 일은 드뭅니다. 보통은 프로듀서 안에 있는 파티셔너가 파티션을 고릅니다.',
  steps: {
    hash: [
      '파티셔너는 키로 파티션을 계산합니다',
      '파티셔너는 키를 해시값이라는 숫자로 바꾼 뒤 파티션 수로 나눕니다. 그 나머지가 파티션 번호입니다. 상자의 위쪽은 레코드의 키, 아래쪽은 값입니다. 키가 alice이면 나머지는 {partition}입니다.',
    ],
    again: [
      '키가 같으면 파티션도 같습니다',
      '같은 키의 해시값은 항상 같으므로 alice의 주문 3건은 모두 파티션 {partition}에 저장됩니다. 레코드를 읽는 프로그램인 컨슈머는 이 주문들을 저장된 순서대로 받습니다.',
    ],
  },
  prediction: {
    prompt: 'alice가 두 번 더 주문하면 어디에 저장될까요?',
    options: ['둘 다 첫 주문 뒤에', '다른 파티션에 하나씩', '무작위로 고른 파티션에'],
  },
  experiment: [
    '주문마다 키가 다르면 어떻게 될까요?',
    'alice-2 같은 주문 ID를 키로 써 보세요. alice의 주문이 여전히 한곳에 모일까요?',
  ],
  control: '키',
  options: { customer: '고객', order: '주문 ID' },
  outcome:
    'alice의 주문 3건이 {used, plural, one {한 파티션에 저장되어 순서가 유지됩니다} other {파티션 #개에 흩어져, 컨슈머가 받는 순서가 바뀔 수 있습니다}}.',
  verdicts: { correct: '순서 유지', split: '순서 보장 안 됨' },
  takeaway: [
    '순서를 지켜야 하는 레코드에는 같은 키를 쓰세요',
    '해시 함수는 클라이언트 라이브러리마다 다를 수 있습니다. 여러 언어로 만든 프로그램이 한 토픽에 레코드를 보낸다면, 키가 같을 때 모두 같은 파티션을 고르는지 확인하세요.',
  ],
};

/** Sends three customers' orders, keyed by customer or by order. */
export const recordKeys: Lesson = {
  id: 'record-keys',
  claims: ['C02'],
  figure: { diagram: 'lanes', omits: ['consumers', 'logEnd'] },
  control: { options: ['customer', 'order'], initial: 'customer' },
  prediction: { step: 'again', answer: 0 },
  expected: { used: 1 },
  judge: ({ used }) => (used === 1 ? 'correct' : 'split'),
  text: { en, ko },
  code: [{ paste: 'record-keys', program: 'producer', place: 'send', marked: ['"alice"'] }],
  async run(context, choice) {
    const topic = await context.createTopic('orders', { partitions: 3 });
    const producer = await context.startReadyProducer({ name: 'producer', topic });
    const order = (customer: string, n: number) =>
      send(
        producer,
        createKeyedRecords([choice === 'customer' ? customer : `${customer}-${n}`], `order ${n}`),
      );
    const show = (step: string) => {
      const stored = readStoredRecords(context, topic);
      const panels = [0, 1, 2].map((partition) => {
        const key = stored.findLast((record) => record.partition === partition)?.key;
        return { partition, title: key ? describeKeyHash(key, 3) : undefined };
      });
      return context.show(step, panels);
    };
    await context.show('intro', []);
    for (const customer of ['alice', 'dave', 'carol']) await order(customer, 1);
    await show('hash');
    for (const n of [2, 3]) await order('alice', n);
    await show('again');
    const orders = readStoredRecords(context, topic).filter(({ key }) => key?.startsWith('alice'));
    return {
      partition: orders[0]?.partition ?? -1,
      used: new Set(orders.map(({ partition }) => partition)).size,
    };
  },
};
