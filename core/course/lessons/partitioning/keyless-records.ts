import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { BatchingExample } from '../../steps/batching-example.ts';

const en = {
  title: 'Records without a key',
  question: 'Which partition gets a record that has no key?',
  intro:
    'This figure looks inside the producer. Records for the same partition wait in memory (the buffer) as a group called a batch, which holds up to batch.size bytes. Batches then travel to the broker in a message called a Produce request.',
  steps: {
    two: [
      'Round robin gives each partition a turn',
      'Without a key, any partition will do. The round-robin partitioner puts record1 in a batch for partition 0 (orders-0), and record2 in a batch for partition 1 (orders-1).',
    ],
    five: [
      'Five records are spread over three small batches',
      'The batches hold {sizes} records, and none is even half full. Each batch takes work to send and to store, so many small batches cost more than one large batch.',
    ],
  },
  prediction: {
    prompt: 'Three more records follow. How many batches hold the five records?',
    options: ['One', 'Three', 'Five'],
  },
  experiment: [
    'Can the same records share one batch?',
    "Switch to the sticky partitioner. It stays with one partition until it has sent about a batch's worth there, and then picks again. Over time, the partitions still get similar shares.",
  ],
  control: 'Partitioner',
  options: { roundRobin: 'Round robin', sticky: 'Sticky' },
  outcome: 'The five records are in {batches, plural, one {one batch} other {# batches ({sizes})}}.',
  takeaway: [
    'Keep the default partitioner, which is sticky',
    "Many courses say that keyless records go round robin. That was the Java producer's default only before Kafka 2.4. If a short test puts all your records in one partition, nothing is wrong.",
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '키가 없는 레코드',
  question: '키가 없는 레코드는 어느 파티션으로 갈까요?',
  intro:
    '이 그림은 프로듀서의 내부를 보여 줍니다. 같은 파티션으로 갈 레코드는 메모리(버퍼)에 모아 두는데, 이 묶음을 배치라고 합니다. 배치 하나에는 batch.size 바이트까지 담깁니다. 배치는 Produce 요청이라는 메시지에 실려 브로커로 갑니다.',
  steps: {
    two: [
      '라운드 로빈은 파티션을 돌아가며 고릅니다',
      '키가 없으면 어느 파티션에 넣어도 됩니다. 라운드 로빈 파티셔너는 record1을 파티션 0(orders-0)의 배치에, record2를 파티션 1(orders-1)의 배치에 담습니다.',
    ],
    five: [
      '레코드 5개가 작은 배치 3개로 흩어집니다',
      '레코드가 세 배치({sizes})로 나뉘어 어느 배치도 절반을 채우지 못했습니다. 배치마다 전송과 저장 비용이 들기 때문에, 작은 배치 여러 개는 큰 배치 하나보다 비효율적입니다.',
    ],
  },
  prediction: {
    prompt: '레코드를 3개 더 보내면 배치는 모두 몇 개가 될까요?',
    options: ['1개', '3개', '5개'],
  },
  experiment: [
    '이 레코드들을 배치 하나에 담을 수는 없을까요?',
    '스티키 파티셔너로 바꿔 보세요. 이 파티셔너는 한 파티션에 배치 하나 분량의 레코드를 담은 뒤 파티션을 다시 고릅니다. 길게 보면 파티션마다 비슷한 양이 들어갑니다.',
  ],
  control: '파티셔너',
  options: { roundRobin: '라운드 로빈', sticky: '스티키' },
  outcome: '레코드 5개가 {batches, plural, one {배치 하나에} other {배치 #개({sizes})에}} 담겼습니다.',
  takeaway: [
    '기본값인 스티키 파티셔너를 그대로 쓰세요',
    '키가 없으면 라운드 로빈이라고 설명하는 강의가 많지만, 이는 Kafka 2.4 이전 Java 프로듀서의 기본 동작입니다. 지금은 잠깐 테스트할 때 레코드가 한 파티션에 몰려도 정상입니다.',
  ],
};

/** Sends five keyless records with the round-robin or the sticky partitioner. */
export const keylessRecords: Lesson = {
  id: 'keyless-records',
  claims: ['C04', 'C05', 'C06', 'C07', 'C08'],
  figure: { diagram: 'producer', omits: ['linger', 'buffer'] },
  control: { options: ['roundRobin', 'sticky'], initial: 'roundRobin' },
  prediction: { step: 'five', answer: 1 },
  expected: { sizes: '2 + 2 + 1' },
  text: { en, ko },
  code: [{ paste: 'keyless-records', program: 'producer', place: 'send', marked: ['new ProducerRecord'] }],
  async run(context, choice) {
    const settings = choice === 'sticky' ? {} : { 'partitioner.class': 'RoundRobinPartitioner' };
    const example = await BatchingExample.start(context, settings, 3);
    await context.show('intro');
    await example.append({ count: 2 });
    await context.show('two');
    await example.append({ count: 3 });
    await context.show('five');
    const sizes = example.view.batches.map(({ recordCount }) => recordCount);
    return { batches: sizes.length, sizes: sizes.join(' + ') };
  },
};
