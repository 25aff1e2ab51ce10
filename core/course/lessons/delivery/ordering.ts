import { requireNonNull } from '#core/base/assert.ts';
import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { startOnNewTopic } from '../../steps/delivery-helpers.ts';
import { formatBatchOrder, sendThreeBatches, THREE_BATCHES_CONFIG } from '../../steps/three-batches.ts';

const en = {
  title: 'Order under retries',
  question: 'Can a retry change the order of records?',
  intro:
    'A producer does not wait for one ACK before it sends the next batch. This idempotent producer has three batches in flight at once: B0 with sequence numbers 0–10, B1 with 11–20, and B2 with 21–30.',
  steps: {
    failed: [
      'B0 is stored, but B1 fails',
      'The lesson makes the broker reject B1 once, with a temporary error. The producer will retry B1, but it sent B2 before that error came back. B2 has just reached the broker.',
    ],
    gap: [
      'The broker rejects B2, because it would leave a gap',
      'The last stored sequence number is 10, so the next must be 11. B2 starts at 21 and gets the error OUT_OF_ORDER_SEQUENCE_NUMBER.',
    ],
    retried: [
      'The producer resends both, and the order is kept',
      'B1 now continues from 10, and B2 from 20. The log holds {order}, and the application sees no error.',
    ],
  },
  prediction: {
    prompt: 'B2 has arrived before the retry of B1. What does the broker do?',
    options: ['It rejects B2', 'It stores B2', 'It holds B2 until B1 arrives'],
  },
  experiment: [
    'What is the order without sequence numbers?',
    'Turn idempotence off. B1 fails once in the same way.',
  ],
  control: 'enable.idempotence',
  outcome: 'The batches are stored in the order {order}.',
  takeaway: [
    "Idempotence also keeps a partition's records in order",
    'Without idempotence, retries keep the order only with one request in flight (max.in.flight.requests.per.connection). Idempotence allows five, because the broker remembers a producer’s last five batches. However, if a new producer’s first batch to a partition fails, the broker can store the later batches and keep rejecting the first.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '재전송과 순서',
  question: '재전송 때문에 순서가 바뀔 수 있을까요?',
  intro:
    '프로듀서는 ACK를 기다리지 않고 다음 배치를 보냅니다. 이 멱등성 프로듀서는 배치 3개를 연달아 보냅니다. 시퀀스 번호는 B0에 0–10, B1에 11–20, B2에 21–30이 붙습니다.',
  steps: {
    failed: [
      'B0은 저장되지만 B1은 실패합니다',
      '이 레슨에서는 브로커가 일시적인 오류로 B1을 한 번 거부합니다. 프로듀서는 B1을 재전송해야 하는데, 오류 응답을 받기 전에 이미 B2를 보낸 상태입니다. B2는 방금 브로커에 도착했습니다.',
    ],
    gap: [
      '시퀀스 번호가 이어지지 않으므로 브로커가 B2를 거부합니다',
      '마지막으로 저장한 시퀀스 번호가 10이니 다음은 11이어야 합니다. 21로 시작하는 B2는 OUT_OF_ORDER_SEQUENCE_NUMBER 오류로 거부됩니다.',
    ],
    retried: [
      '프로듀서가 두 배치를 재전송해 순서가 유지됩니다',
      '이번에는 B1이 11번부터, B2가 21번부터 차례로 들어와 시퀀스 번호가 빠짐없이 이어집니다. 배치는 {order} 순서로 저장되고 애플리케이션에는 오류가 전달되지 않습니다.',
    ],
  },
  prediction: {
    prompt: 'B1이 재전송되기 전에 B2가 먼저 도착했습니다. 브로커는 어떻게 할까요?',
    options: ['B2를 거부한다', 'B2를 저장한다', 'B1이 올 때까지 B2를 보관한다'],
  },
  experiment: [
    '시퀀스 번호가 없으면 순서는 어떻게 될까요?',
    '멱등성을 꺼 보세요. B1은 똑같이 한 번 실패합니다.',
  ],
  control: 'enable.idempotence',
  outcome: '배치가 {order} 순서로 저장되었습니다.',
  takeaway: [
    '멱등성은 파티션 안의 순서도 지켜 줍니다',
    '멱등성 없이 재전송하면서 순서를 지키려면 요청을 하나씩 보내야 하지만, 멱등성을 켜면 브로커가 최근 배치 5개를 기억하므로 5개까지 동시에 보내도 됩니다(max.in.flight.requests.per.connection). 단, 새 프로듀서가 파티션에 보낸 첫 배치가 실패하면 뒤의 배치만 저장되고 첫 배치는 계속 거부될 수 있습니다.',
  ],
};

/** Fails the second of three batches in flight. */
export const ordering: Lesson = {
  id: 'ordering',
  claims: ['C21', 'C22', 'C23'],
  figure: { diagram: 'sequence' },
  control: { options: ['true', 'false'], initial: 'true' },
  prediction: { step: 'gap', answer: 0 },
  expected: { order: 'B0, B1, B2', third: 'OUT_OF_ORDER_SEQUENCE_NUMBER' },
  text: { en, ko },
  code: [{ paste: 'ordering', program: 'producer', place: 'settings', marked: ['enable.idempotence'] }],
  async run(context, choice) {
    const producer = await startOnNewTopic(context, 'orders', {
      ...THREE_BATCHES_CONFIG,
      'enable.idempotence': choice,
    });
    await context.show('intro', []);
    const requests = await sendThreeBatches(context, producer);
    const arrivals = context
      .events(0)
      .filter(({ type, data }) => type === 'frame.received' && data.api === 'Produce');
    context.showAt('failed', requireNonNull(arrivals[2], 'the request of B2').seq);
    await context.showRequest('gap', 'Produce', 2);
    await context.show('retried');
    return {
      order: formatBatchOrder(context, 'orders').replaceAll(' ', ', '),
      third: requests[2]?.error ?? '',
    };
  },
};
