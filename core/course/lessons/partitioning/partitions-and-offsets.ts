import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { createOrders } from '../../steps/transaction-helpers.ts';

const en = {
  title: 'Partitions and offsets',
  question: 'Where does a record go inside a topic?',
  intro:
    'A record is one message. A producer is a program that sends records, and a broker is the Kafka server that stores them. A topic is divided into partitions: the topic orders has three, orders-0 to orders-2, and all are still empty.',
  steps: {
    first: [
      'A record is stored in exactly one partition',
      "The producer sends m1 to partition 0. A partition is a log: a list that grows only at its end. A record's position in the log is its offset, and the first offset is 0.",
    ],
    spread: [
      'Partitions share the records between them',
      'm2 goes to partition 1, m3 to partition 2, and m4 to partition 0 again, after m1. Partitions can be on different brokers, so a topic can take more data than one server could.',
    ],
    fifth: [
      'm5 gets offset {offset}: each partition has its own offsets',
      'Offsets show that m5 came after m2. They cannot show whether m5 came after m4, which is in another partition. Kafka keeps records in order only within a partition.',
    ],
  },
  prediction: {
    prompt: 'm5, the fifth record, goes to partition 1. Which offset does it get?',
    options: ['0', '1', '4'],
  },
  experiment: [
    'What if the topic has only one partition?',
    'Change the number of partitions. The same five records are sent again, to each partition in turn.',
  ],
  control: 'Partitions',
  outcome: 'm5 is in partition {partition}, at offset {offset}.',
  takeaway: [
    'A topic, a partition and an offset identify a record',
    'In Java, the producer’s send() method writes a record, and its result contains all three. Records whose order matters must share a partition, and the next lesson shows how to arrange that.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '파티션과 오프셋',
  question: '레코드는 토픽의 어디에 저장될까요?',
  intro:
    '레코드는 메시지 한 건입니다. 레코드를 보내는 프로그램을 프로듀서, 받아서 저장하는 Kafka 서버를 브로커라고 합니다. 토픽은 파티션으로 나뉩니다. orders 토픽에는 orders-0부터 orders-2까지 파티션 3개가 있고, 아직 모두 비어 있습니다.',
  steps: {
    first: [
      '레코드는 파티션 하나에만 저장됩니다',
      '프로듀서가 m1을 파티션 0으로 보냅니다. 파티션은 레코드를 끝에만 추가할 수 있는 목록, 즉 로그입니다. 로그에서 레코드의 위치를 오프셋이라고 하며 0부터 셉니다.',
    ],
    spread: [
      '여러 파티션이 레코드들을 나눠 맡습니다',
      'm2는 파티션 1에, m3은 파티션 2에 저장됩니다. m4는 다시 파티션 0으로 가서 m1 뒤에 붙습니다. 파티션을 서로 다른 브로커에 둘 수 있으므로, 서버 한 대로는 벅찬 양도 토픽 하나로 처리할 수 있습니다.',
    ],
    fifth: [
      'm5의 오프셋은 {offset}입니다. 오프셋은 파티션마다 따로 셉니다',
      '오프셋을 보면 m5가 m2보다 나중에 저장되었다는 것을 알 수 있습니다. 하지만 다른 파티션에 있는 m4와는 순서를 비교할 수 없습니다. Kafka는 한 파티션 안에서만 순서를 보장합니다.',
    ],
  },
  prediction: {
    prompt: '다섯 번째 레코드 m5를 파티션 1로 보내면 오프셋은 몇일까요?',
    options: ['0', '1', '4'],
  },
  experiment: [
    '파티션이 하나뿐이면 어떻게 될까요?',
    '파티션 수를 바꿔 보세요. 같은 레코드 5개를 각 파티션에 차례로 다시 보냅니다.',
  ],
  control: '파티션 수',
  outcome: 'm5는 파티션 {partition}의 오프셋 {offset}에 저장되었습니다.',
  takeaway: [
    '토픽, 파티션, 오프셋이 레코드의 주소입니다',
    'Java에서는 프로듀서의 send()로 레코드를 보내며, 전송 결과에 토픽, 파티션, 오프셋이 모두 들어 있습니다. 순서가 중요한 레코드는 같은 파티션에 넣어야 합니다. 그 방법은 다음 레슨에서 알아봅니다.',
  ],
};

/** Writes five records to the partitions in turn. */
export const partitionsAndOffsets: Lesson = {
  id: 'partitions-and-offsets',
  claims: ['C01'],
  figure: { diagram: 'system', omits: ['consumers'] },
  control: { options: ['1', '2', '3'], initial: '3' },
  prediction: { step: 'fifth', answer: 1 },
  expected: { partition: 1, offset: 1 },
  text: { en, ko },
  code: [
    { project: 'kafka-starter', file: 'OrderProducer.java', methods: ['main'], marked: ['producer.send'] },
  ],
  async run(context, choice) {
    const partitions = Number(choice);
    const topic = await context.createTopic('orders', { partitions });
    const producer = await context.startReadyProducer({ name: 'producer', topic });
    const write = (n: number) => send(producer, createOrders((n - 1) % partitions, `m${n}`));
    await context.show('intro');
    await write(1);
    await context.show('first');
    for (const n of [2, 3, 4]) await write(n);
    await context.show('spread');
    const [stored] = await write(5);
    await context.show('fifth');
    return { ...stored };
  },
};
