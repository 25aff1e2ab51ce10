import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { sendRecord, startOnNewTopic } from '../../steps/delivery-helpers.ts';
import { loseNextAck } from '../../steps/faults.ts';
import { ORDER_RECORD, skipProducerIds } from '../../steps/producer-helpers.ts';

/** Without them, the offset would equal the sequence number. */
const EARLIER_RECORDS = ['x', 'y'].map((key) => ({ partition: 0, key, value: key }));

const en = {
  title: 'Idempotent delivery',
  question: 'How can the broker recognise a retry?',
  intro:
    'With a feature called idempotence, the producer labels what it sends. It first gets a producer ID (PID) from the broker with an InitProducerId request. It then numbers its records for each partition 0, 1, 2 and so on. These are their sequence numbers.',
  steps: {
    lost: [
      'The broker stores the order and notes its sequence number',
      "The order is the first record of PID {pid}, so its sequence number is 0. Its offset is {offset}, after other producers’ records. The table shows what the broker notes. (The epoch is the PID's version, which stays 0 here.) Then the ACK is lost, as in the previous lesson.",
    ],
    retry: [
      'The broker acknowledges the retry without storing it',
      'It already has sequence 0 from this PID, so it returns the original offset, {offset}. Sending twice has the same effect as sending once, which is what idempotent means.',
    ],
  },
  prediction: {
    prompt: 'The retry has the same PID and sequence number. What does the broker do?',
    options: ['It stores it again', 'It returns an error', 'It sends an ACK and stores nothing'],
  },
  experiment: ['What changes without the labels?', 'Turn idempotence off, and lose the same ACK.'],
  control: 'enable.idempotence',
  outcome:
    'The order is stored {copies, plural, one {once} =2 {twice} other {# times}}, and send() returned offset {offset}.',
  takeaway: [
    "Idempotence makes the producer's own retries safe",
    'It is the default in current Java producers, but not in every client library. If your code calls send() again, that is a new record with a new sequence number, and it is stored again.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '중복 없는 전송',
  question: '브로커는 재전송된 레코드를 어떻게 구분할까요?',
  intro:
    '멱등성이라는 기능을 켜면 프로듀서는 전송하는 데이터에 식별 번호를 붙입니다. 먼저 InitProducerId 요청으로 브로커에서 프로듀서 ID(PID)를 받습니다. 그리고 파티션별로 레코드에 0, 1, 2 순서로 번호를 매깁니다. 이것이 시퀀스 번호입니다.',
  steps: {
    lost: [
      '브로커가 주문을 저장하고 시퀀스 번호를 기록합니다',
      '이 주문은 PID {pid}의 첫 레코드라서 시퀀스 번호가 0입니다. 다른 프로듀서의 레코드 뒤에 저장되어 오프셋은 {offset}입니다. 그림의 표는 브로커가 기록한 내용입니다. 에포크는 PID의 버전 번호인데 여기서는 계속 0입니다. 이번에도 ACK가 유실됩니다.',
    ],
    retry: [
      '브로커는 주문을 다시 저장하지 않고 ACK만 보냅니다',
      '브로커는 이 PID에서 시퀀스 번호가 0인 레코드를 이미 받았으므로, 처음 저장한 위치인 오프셋 {offset:을/를} 돌려줍니다. 이렇게 같은 작업을 여러 번 해도 한 번 했을 때와 결과가 같은 성질을 멱등성이라고 합니다.',
    ],
  },
  prediction: {
    prompt: '같은 PID와 시퀀스 번호로 재전송하면 브로커는 어떻게 할까요?',
    options: ['한 번 더 저장한다', '오류를 반환한다', '저장하지 않고 ACK를 보낸다'],
  },
  experiment: [
    'PID와 시퀀스 번호가 없으면 무엇이 달라질까요?',
    '멱등성을 끈 상태에서 같은 ACK 유실을 재현해 보세요.',
  ],
  control: 'enable.idempotence',
  outcome:
    '주문은 {copies, plural, one {한 번} =2 {두 번} other {#번}} 저장되었고 send()는 오프셋 {offset:을/를} 반환했습니다.',
  takeaway: [
    '멱등성을 켜면 프로듀서의 자동 재전송이 안전해집니다',
    '최신 Java 프로듀서는 멱등성이 기본으로 켜져 있지만 그렇지 않은 라이브러리도 있습니다. 코드에서 send()를 다시 호출하면 새 시퀀스 번호가 붙으므로 레코드가 한 번 더 저장됩니다.',
  ],
};

/** Retries after a lost ACK, with or without idempotence. */
export const idempotence: Lesson = {
  id: 'idempotence',
  claims: ['C20', 'C24', 'C25'],
  figure: { diagram: 'sequence' },
  control: { options: ['true', 'false'], initial: 'true' },
  prediction: { step: 'retry', answer: 2 },
  expected: { copies: 1, offset: 2, pid: 7 },
  text: { en, ko },
  code: [{ paste: 'idempotence', program: 'producer', place: 'settings', marked: ['enable.idempotence'] }],
  async run(context, choice) {
    await skipProducerIds(context);
    const producer = await startOnNewTopic(context, 'orders', { 'enable.idempotence': choice });
    await context.lab.writeSeedRecords('orders', EARLIER_RECORDS);
    await context.show('intro', []);
    loseNextAck(context, producer.clientId);
    const { offset = -1 } = await sendRecord(context, producer, ORDER_RECORD);
    await context.showRequest('lost', 'Produce');
    await context.show('retry');
    return {
      offset,
      pid: context.batches('orders', 0).at(-1)?.producerId ?? -1,
      copies: context.endOffset('orders') - EARLIER_RECORDS.length,
    };
  },
};
