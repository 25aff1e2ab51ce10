import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { countConnections, sendRecord, startOnNewTopic } from '../../steps/delivery-helpers.ts';
import { loseNextRequest } from '../../steps/faults.ts';
import { formatStoredKeys } from '../../steps/log-contents.ts';

const en = {
  title: 'At most once',
  question: 'What happens to a record that the network drops?',
  intro:
    "This figure shows messages over time, from top to bottom. On the left is the producer, and on the right the partition leader: the broker that takes this partition's writes. The producer has retries=0, so it never sends a batch twice.",
  steps: {
    first: [
      'The broker confirms record m1 with an ACK',
      'The broker appends m1 to the log and responds with an acknowledgement, or ACK, which contains the offset. Only the ACK shows the producer that m1 was stored.',
    ],
    lost: [
      'The connection breaks before m2 arrives',
      'No ACK comes back. With retries=0, the producer gives up and reports an error to the application.',
    ],
    last: [
      'm3 follows m1, and m2 is lost',
      'The broker never saw m2, so the log does not even have a gap. Without retries, a record is stored once or not at all. This is called at-most-once delivery.',
    ],
  },
  prediction: {
    prompt: 'The application goes on and sends m3. What does the log hold?',
    options: ['m1, m2, m3', 'm1, m3', 'm1, m3, m2'],
  },
  experiment: [
    'What happens to m2 with other settings?',
    'With retries=3, the producer resends a failed batch up to three times. With acks=0, it does not ask for ACKs at all.',
  ],
  control: 'Setting',
  outcome:
    'The log holds {stored}. For m2, send() reported {result, select, NONE {success} other {an error}}.',
  verdicts: {
    correct: 'No record is lost',
    lost: '{result, select, NONE {m2 is lost without an error} other {m2 is lost}}',
  },
  takeaway: [
    'Without retries or ACKs, records can be lost',
    'That may be acceptable for frequent sensor readings, but not for orders. By default, the Java producer waits for ACKs and retries for up to two minutes.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '최대 한 번 전송',
  question: '네트워크에서 사라진 레코드는 어떻게 될까요?',
  intro:
    '이 그림은 주고받은 메시지를 위에서 아래로 시간순으로 보여 줍니다. 왼쪽은 프로듀서, 오른쪽은 파티션 리더(이 파티션의 쓰기를 처리하는 브로커)입니다. 프로듀서는 retries=0이어서 같은 배치를 다시 보내지 않습니다.',
  steps: {
    first: [
      '브로커가 레코드 m1을 저장하고 ACK를 보냅니다',
      '브로커는 m1을 로그에 추가한 뒤 오프셋이 담긴 확인 응답(ACK)을 보냅니다. 프로듀서는 ACK를 받아야만 m1이 저장되었음을 알 수 있습니다.',
    ],
    lost: [
      'm2가 도착하기 전에 연결이 끊깁니다',
      'ACK가 오지 않습니다. retries=0이므로 프로듀서는 재전송하지 않고 애플리케이션에 오류를 알립니다.',
    ],
    last: [
      'm1 다음에 m3이 저장되고 m2는 유실됩니다',
      '브로커는 m2를 받은 적이 없으므로 로그에 빈자리조차 없습니다. 재전송하지 않으면 레코드는 한 번 저장되거나 아예 저장되지 않습니다. 이를 최대 한 번 전송이라고 합니다.',
    ],
  },
  prediction: {
    prompt: '이어서 m3을 보내면 로그에는 무엇이 남을까요?',
    options: ['m1, m2, m3', 'm1, m3', 'm1, m3, m2'],
  },
  experiment: [
    '설정을 바꾸면 m2는 어떻게 될까요?',
    'retries=3이면 실패한 배치를 세 번까지 다시 보냅니다. acks=0이면 ACK를 아예 요구하지 않습니다.',
  ],
  control: '설정',
  outcome:
    '로그에 남은 레코드는 {stored}입니다. m2의 send() 결과는 {result, select, NONE {성공} other {오류}}입니다.',
  verdicts: { correct: '유실 없음', lost: '{result, select, NONE {오류 없이 m2 유실} other {m2 유실}}' },
  takeaway: [
    '재전송이나 ACK를 끄면 레코드가 유실될 수 있습니다',
    '수시로 보내는 센서 값은 일부 유실되어도 괜찮을 수 있지만 주문은 그렇지 않습니다. Java 프로듀서는 기본적으로 ACK를 기다리고, 최대 2분 동안 재전송합니다.',
  ],
};

/** Loses the request of the second of three records. */
export const lostRecords: Lesson = {
  id: 'lost-records',
  claims: ['C18', 'C19'],
  figure: { diagram: 'sequence', omits: ['producerIds', 'outcome'] },
  control: { options: ['acks=0', 'retries=0', 'retries=3'], initial: 'retries=0' },
  prediction: { step: 'last', answer: 1 },
  expected: { stored: 'm1, m3', result: 'NetworkException' },
  judge: ({ stored }) => (String(stored).includes('m2') ? 'correct' : 'lost'),
  text: { en, ko },
  code: [{ paste: 'lost-records', program: 'producer', place: 'settings', marked: ['"retries"'] }],
  async run(context, choice) {
    const config = { 'enable.idempotence': 'false', ...Object.fromEntries([choice.split('=')]) };
    const producer = await startOnNewTopic(context, 'orders', config);
    const write = (key: string) => sendRecord(context, producer, { partition: 0, key, value: key });
    await context.show('intro');
    await write('m1');
    await context.show('first');
    const connections = await countConnections(producer);
    loseNextRequest(context, producer.clientId);
    const { outcome } = await write('m2');
    // Until it detects the disconnect, an acks=0 producer would write m3 to the closed connection too.
    if (choice === 'acks=0')
      await context.eventually(
        async () => (await countConnections(producer)) < connections,
        'The producer did not detect the disconnect.',
      );
    await context.show('lost');
    await write('m3');
    await context.show('last');
    return { stored: formatStoredKeys(context, 'orders').replaceAll(' ', ', '), result: outcome };
  },
};
