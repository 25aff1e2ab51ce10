import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { sendRecord, startOnNewTopic } from '../../steps/delivery-helpers.ts';
import { loseNextAck, loseNextRequest } from '../../steps/faults.ts';
import { ORDER_RECORD } from '../../steps/producer-helpers.ts';

const en = {
  title: 'At least once',
  question: 'Is it always safe to send a record again?',
  intro:
    'This producer retries until it gets an ACK, and takes no other precaution. That rescues a record whose request was lost. But a network can also fail in the other direction, while the ACK is on its way back.',
  steps: {
    lost: [
      'The order is stored, but its ACK is lost',
      'order-1 is in the log at offset 0. The producer sees only a broken connection, exactly as if its request had never arrived. An ACK that takes longer than request.timeout.ms has the same effect.',
    ],
    retry: [
      'The retry stores the order a second time',
      'Nothing marks the request as a retry, and the broker does not compare keys or values. Retrying until an ACK arrives stores a record once or more. This is called at-least-once delivery.',
    ],
  },
  prediction: {
    prompt: 'The producer sends order-1 again. What does the broker do?',
    options: ['It recognises the key and skips it', 'It stores it again', 'It overwrites offset 0'],
  },
  experiment: [
    'Could the producer have known not to retry?',
    'Lose the request instead of the ACK. The producer sees the same thing in both runs, but the logs differ.',
  ],
  control: 'Lost message',
  options: { ack: 'ACK', request: 'Request' },
  outcome:
    'The producer sent {requests} requests, and the order is stored {copies, plural, one {once} =2 {twice} other {# times}}.',
  takeaway: [
    'Retries prevent loss, but can create duplicates',
    'A consumer of this log would charge the customer twice. Keep retries on, and let the broker recognise them, as the next lesson shows.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '적어도 한 번 전송',
  question: '레코드를 다시 보내도 항상 안전할까요?',
  intro:
    '이번 프로듀서는 다른 안전장치 없이 ACK를 받을 때까지 재전송만 합니다. 그래서 요청이 유실되어도 레코드는 결국 저장됩니다. 그런데 ACK가 돌아오는 도중에 연결이 끊길 수 있습니다.',
  steps: {
    lost: [
      '주문은 저장되었지만 ACK가 유실됩니다',
      'order-1은 로그의 오프셋 0에 저장되었습니다. 하지만 프로듀서는 연결이 끊겼다는 것만 알 수 있어, 요청이 도착하지 못한 경우와 구분하지 못합니다. ACK가 request.timeout.ms 안에 오지 않을 때도 마찬가지입니다.',
    ],
    retry: [
      '재전송한 주문이 한 번 더 저장됩니다',
      '요청에는 재전송이라는 표시가 없고, 브로커는 키나 값을 비교하지 않습니다. ACK를 받을 때까지 재전송하면 레코드는 한 번 이상 저장됩니다. 이를 적어도 한 번 전송이라고 합니다.',
    ],
  },
  prediction: {
    prompt: '프로듀서가 order-1을 다시 보내면 브로커는 어떻게 할까요?',
    options: ['키가 같으므로 건너뛴다', '한 번 더 저장한다', '오프셋 0을 덮어쓴다'],
  },
  experiment: [
    '프로듀서는 재전송이 필요 없다는 것을 알 수 있었을까요?',
    'ACK 대신 요청이 유실되게 해 보세요. 프로듀서 입장에서는 똑같은 상황이지만 로그에 남는 결과는 다릅니다.',
  ],
  control: '유실되는 메시지',
  options: { ack: 'ACK', request: '요청' },
  outcome:
    '프로듀서는 요청을 {requests, plural, =2 {두 번} other {#번}} 보냈고 주문은 {copies, plural, one {한 번} =2 {두 번} other {#번}} 저장되었습니다.',
  takeaway: [
    '재전송은 유실을 막지만 중복을 만들 수 있습니다',
    '이 로그를 읽는 컨슈머는 같은 주문의 결제를 두 번 처리하게 됩니다. 재전송은 켜 두고 브로커가 중복을 걸러 내게 해야 합니다. 그 방법은 다음 레슨에서 알아봅니다.',
  ],
};

/** Retries after a lost ACK or a lost request, without idempotence. */
export const duplicates: Lesson = {
  id: 'duplicates',
  claims: ['C17'],
  figure: { diagram: 'sequence', omits: ['producerIds'] },
  control: { options: ['ack', 'request'], initial: 'ack' },
  prediction: { step: 'retry', answer: 1 },
  expected: { copies: 2 },
  text: { en, ko },
  code: [{ paste: 'duplicates', program: 'producer', place: 'settings', marked: ['"retries"'] }],
  async run(context, choice) {
    const producer = await startOnNewTopic(context, 'orders', { 'enable.idempotence': 'false' });
    await context.show('intro', []);
    if (choice === 'ack') loseNextAck(context, producer.clientId);
    else loseNextRequest(context, producer.clientId);
    const { requests } = await sendRecord(context, producer, ORDER_RECORD);
    await context.showRequest('lost', 'Produce');
    await context.show('retry');
    return { requests: requests.length, copies: context.endOffset('orders') };
  },
};
