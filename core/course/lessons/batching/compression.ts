import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { BatchingExample } from '../../steps/batching-example.ts';

/** The size to which a record's name is padded, which keeps the JSON out of its label. */
const LABEL_BYTES = 32;

/** Returns about 4 KB of JSON. It is the same in every run, so that codecs can be compared. */
function createOrderJson(order: number): string {
  const lines = Array.from({ length: 80 }, (_, line) => order * 80 + line);
  return JSON.stringify(
    lines.map((n) => ({
      product: `item-${(n * 7919) % 10_000}`,
      quantity: 1 + (n % 7),
      price: (n * 613) % 997,
    })),
  );
}

const en = {
  title: 'Compression',
  question: 'How can the same records take fewer bytes?',
  intro:
    'Orders in JSON repeat the same field names again and again. Compression replaces such repetition with short references. The setting compression.type selects the method, called a codec. This producer uses lz4.',
  steps: {
    filled: [
      'Three orders, {valueBytes, number} bytes in all, share a batch',
      'The producer compresses a batch as a whole, so it also removes what the records have in common. That is one more reason to fill batches.',
    ],
    sent: [
      'The batch is sent and stored as {storedBytes, number} bytes',
      'By default, the broker keeps the batch compressed, and consumers decompress it when they read it. Compressing once saves both network traffic and disk space.',
    ],
  },
  prediction: {
    prompt: 'The producer sends the compressed batch. What does the broker store?',
    options: ['The compressed batch', 'The decompressed records', 'Both'],
  },
  experiment: [
    'Which codec makes the batch smallest?',
    "Every run sends the same three orders. Size is only half of the choice: under Go deeper on the next page, you can measure each codec's speed.",
  ],
  control: 'compression.type',
  outcome: '{valueBytes, number} bytes of orders were stored as a batch of {storedBytes, number} bytes.',
  takeaway: [
    'Choose lz4 or snappy for speed, zstd or gzip for size',
    'The gain depends on your data, so measure it with real records. Consumers need no setting, because each batch names its codec.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '압축',
  question: '전송하는 데이터의 크기를 줄일 수 있을까요?',
  intro:
    'JSON 형식의 주문에는 같은 필드 이름이 계속 반복됩니다. 압축은 이런 반복을 짧은 표현으로 바꿉니다. 압축 방식을 코덱이라고 하며 compression.type으로 고릅니다. 이 프로듀서는 lz4를 씁니다.',
  steps: {
    filled: [
      '주문 3건(총 {valueBytes, number}바이트)이 한 배치에 담깁니다',
      '프로듀서는 배치를 통째로 압축하므로 레코드끼리 겹치는 내용도 줄어듭니다. 그래서 배치를 채워 보내면 압축에도 유리합니다.',
    ],
    sent: [
      '배치는 {storedBytes, number}바이트로 전송되고 그대로 저장됩니다',
      '기본 설정에서 브로커는 배치를 압축된 채로 보관하고, 압축은 컨슈머가 읽을 때 풉니다. 한 번 압축해서 네트워크와 디스크를 모두 아끼는 셈입니다.',
    ],
  },
  prediction: {
    prompt: '압축한 배치를 보내면 브로커는 무엇을 저장할까요?',
    options: ['압축된 배치', '압축을 푼 레코드', '둘 다'],
  },
  experiment: [
    '어느 코덱이 배치를 가장 작게 만들까요?',
    '매번 같은 주문 3건을 보냅니다. 크기만큼 속도도 중요합니다. 코덱별 속도는 다음 페이지의 ‘더 알아보기’에서 측정할 수 있습니다.',
  ],
  control: 'compression.type',
  outcome: '주문 {valueBytes, number}바이트가 {storedBytes, number}바이트짜리 배치로 저장되었습니다.',
  takeaway: [
    '속도에서는 lz4와 snappy가, 압축률에서는 zstd와 gzip이 앞섭니다',
    '압축 효과는 데이터에 따라 다르니 실제 레코드로 측정해 보세요. 배치에 코덱이 적혀 있으므로 컨슈머에는 따로 설정할 것이 없습니다.',
  ],
};

/** Sends the same batch with each codec. */
export const compression: Lesson = {
  id: 'compression',
  claims: ['C16'],
  figure: { diagram: 'producer', omits: ['partitioner', 'linger', 'buffer'] },
  control: { options: ['none', 'gzip', 'snappy', 'lz4', 'zstd'], initial: 'lz4' },
  prediction: { step: 'sent', answer: 0 },
  expected: { addedBytes: 0 },
  text: { en, ko },
  code: [{ paste: 'compression', program: 'producer', place: 'settings', marked: ['compression.type'] }],
  async run(context, choice) {
    const example = await BatchingExample.start(context, { 'compression.type': choice });
    await context.show('intro', []);
    const bodies = [0, 1, 2].map(createOrderJson);
    for (const body of bodies) await example.append({ size: LABEL_BYTES, body });
    await context.show('filled');
    await example.finish();
    await context.show('sent');
    const storedBytes = context.batches('orders', 0)[0]?.batchBytes.length ?? 0;
    return {
      storedBytes,
      addedBytes: storedBytes - (example.view.batches[0]?.sentBytes ?? 0),
      valueBytes: bodies.reduce((sum, body) => sum + LABEL_BYTES + body.length, 0),
    };
  },
};
