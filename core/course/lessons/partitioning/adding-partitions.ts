import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import { partitionKeys } from '#core/lab/views/keys/partition-keys.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import { describeKeyHash } from '../../steps/hash-caption.ts';
import { createKeyedRecords, createKeys } from '../../steps/producer-helpers.ts';

const en = {
  title: 'Adding partitions',
  question: 'What happens to a key when its topic grows?',
  intro:
    'The shop is getting busy, and three partitions are no longer enough. Kafka lets you add partitions to a topic while it is in use. This lesson follows the orders of one customer, alice, through that change.',
  steps: {
    before: [
      "With three partitions, alice's orders go to partition {before}",
      'The hash of alice, divided by 3, leaves {before}. Her first two orders are stored there, one after the other.',
    ],
    after: [
      'Her new order goes to partition {after}; the old ones stay',
      'Once the producer sees the new partitions, it divides the hash by 5 and gets another remainder. Kafka does not move stored records between partitions, so a consumer may read her third order before her first. The figure shows only her two partitions.',
    ],
  },
  prediction: {
    prompt: 'The topic grows to five partitions, and alice orders again. What happens?',
    options: [
      'Kafka remembers her partition',
      'Her old orders move to a new partition',
      'Her orders can end up in two partitions',
    ],
  },
  experiment: [
    'Is there a safe number of partitions to grow to?',
    'Try other sizes, and compare how many keys change their partition.',
  ],
  control: 'Partitions after the change',
  outcome:
    'alice {used, plural, one {stays in partition {before}} other {moves from partition {before} to {after}}}. Of 1,000 sample keys, {moved} change partition.',
  verdicts: { correct: 'Order is kept', moved: 'Order is at risk for {moved} keys' },
  takeaway: [
    'Create a keyed topic with room to grow',
    'No new count is safe: even doubling, the best case, moves half of the keys. Partitions cannot be removed either.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '파티션 늘리기',
  question: '파티션을 늘리면 같은 키의 레코드는 어디로 갈까요?',
  intro:
    '주문이 많아져 파티션 3개로는 부족해졌습니다. Kafka에서는 사용 중인 토픽에도 파티션을 추가할 수 있습니다. 이때 고객 alice의 주문이 어떻게 되는지 따라가 봅니다.',
  steps: {
    before: [
      '파티션이 3개일 때 alice의 주문은 파티션 {before}에 쌓입니다',
      'alice의 해시값을 3으로 나눈 나머지가 {before}이기 때문입니다. 처음 두 주문이 이곳에 차례로 저장됩니다.',
    ],
    after: [
      '새 주문은 파티션 {after}에 저장되고, 이전 주문은 그대로 남습니다',
      '새 파티션을 인식한 프로듀서는 해시값을 5로 나누므로 나머지가 달라집니다. Kafka는 저장된 레코드를 다른 파티션으로 옮기지 않습니다. 그래서 컨슈머가 세 번째 주문을 첫 주문보다 먼저 읽을 수도 있습니다. 그림에는 alice의 주문이 있는 파티션만 표시했습니다.',
    ],
  },
  prediction: {
    prompt: '파티션을 5개로 늘린 뒤 alice가 또 주문하면 어떻게 될까요?',
    options: [
      'Kafka가 원래 파티션을 기억한다',
      '이전 주문도 새 파티션으로 옮겨진다',
      '주문이 두 파티션으로 나뉠 수 있다',
    ],
  },
  experiment: [
    '파티션을 몇 개로 늘려야 안전할까요?',
    '파티션 수를 바꿔 가며 얼마나 많은 키가 다른 파티션에 배정되는지 비교해 보세요.',
  ],
  control: '늘린 뒤의 파티션 수',
  outcome:
    'alice의 파티션은 {used, plural, one {그대로 {before}번입니다} other {{before}번에서 {after}번으로 바뀝니다}}. 예시 키 1,000개 중 {moved}개는 파티션이 바뀝니다.',
  verdicts: { correct: '순서 유지', moved: '키 {moved}개의 순서 보장 안 됨' },
  takeaway: [
    '키를 쓰는 토픽은 처음부터 파티션을 넉넉히 만드세요',
    '파티션을 몇 개로 늘리든 안전하지 않습니다. 두 배로 늘릴 때 영향이 가장 적지만 그래도 키의 절반은 파티션이 바뀝니다. 한번 늘린 파티션은 줄일 수도 없습니다.',
  ],
};

/** Follows one key while its topic grows. */
export const addingPartitions: Lesson = {
  id: 'adding-partitions',
  claims: ['C03'],
  figure: { diagram: 'lanes', omits: ['consumers', 'logEnd'] },
  control: { options: ['4', '5', '6', '12'], initial: '5' },
  prediction: { step: 'after', answer: 2 },
  expected: { used: 2 },
  judge: ({ moved }) => (moved === 0 ? 'correct' : 'moved'),
  text: { en, ko },
  code: [{ paste: 'adding-partitions', program: 'producer', place: 'send', marked: ['new NewTopic'] }],
  async run(context, choice) {
    const count = Number(choice);
    const topic = await context.createTopic('orders', { partitions: 3 });
    const start = () => context.startReadyProducer({ name: 'producer', topic });
    const early = await start();
    await context.show('intro', []);
    await send(early, createKeyedRecords(['alice'], 'order 1'));
    const [second] = await send(early, createKeyedRecords(['alice'], 'order 2'));
    await context.show(
      'before',
      [0, 1, 2].map((partition) => ({
        partition,
        title: partition === second?.partition ? describeKeyHash('alice', 3) : undefined,
      })),
    );
    const topics = [{ name: topic, count, assignments: null }];
    await context.sendRequest(CreatePartitions, 3, { topics, timeoutMs: 10_000, validateOnly: false });
    // A running producer would see the new partitions only at its next metadata refresh.
    const [third] = await send(await start(), createKeyedRecords(['alice'], 'order 3'));
    const [before = -1, after = -1] = [second?.partition, third?.partition];
    const used = [...new Set([before, after])];
    await context.show(
      'after',
      used.map((partition) => ({
        partition,
        title: describeKeyHash('alice', partition === after ? count : 3),
      })),
    );
    const { partitionChoices } = partitionKeys(
      createKeys(1000).map((key) => Buffer.from(key)),
      3,
      count,
    );
    const moved = partitionChoices
      .flat()
      .filter(({ hash, partition, partitionAfter }) => hash === 'java' && partition !== partitionAfter);
    return { before, after, used: used.length, moved: moved.length };
  },
};
