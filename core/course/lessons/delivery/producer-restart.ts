import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { sendRecord, startOnNewTopic } from '../../steps/delivery-helpers.ts';
import { loseNextAck } from '../../steps/faults.ts';
import { ORDER_RECORD } from '../../steps/producer-helpers.ts';

const en = {
  title: 'Restarting a producer',
  question: 'Does idempotence survive a crash?',
  intro:
    'So far, only the network has failed. This time idempotence is on, and the application itself crashes. After a restart it does the sensible thing: it sends every order for which it has no ACK.',
  steps: {
    crash: [
      'The producer is killed before the ACK arrives',
      'The broker has stored order-1 under PID {first}, with sequence number 0. The application never learns that.',
    ],
    again: [
      'The restarted producer has a new PID, so the order is stored twice',
      "The PID and the sequence numbers were lost with the producer's memory. To the broker, PID {last} is another producer sending its first record.",
    ],
  },
  prediction: {
    prompt: 'The application restarts and sends order-1 again. How many times is it stored?',
    options: ['Once', 'Twice'],
  },
  experiment: [
    'What if only the connection fails?',
    'Keep the process alive, so that it retries with the PID that it already has.',
  ],
  control: 'Failure',
  options: { process: 'Process crashes', connection: 'Connection breaks' },
  outcome:
    'The order is stored {copies, plural, one {once, under PID {first}} other {# times, under PIDs {first} and {last}}}.',
  verdicts: { correct: 'Stored once', duplicated: 'Stored twice' },
  takeaway: [
    'Idempotence lasts only as long as one producer runs',
    'To be safe across restarts, give each order an ID by which consumers can skip repeats. If the input also comes from Kafka, transactions solve the problem; they are the next chapter.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '프로듀서 재시작',
  question: '프로듀서가 죽었다 살아나도 멱등성이 유지될까요?',
  intro:
    '지금까지는 네트워크에만 문제가 있었습니다. 이번에는 멱등성을 켠 상태에서 애플리케이션 자체가 죽습니다. 재시작한 애플리케이션은 ACK를 받지 못한 주문을 다시 보냅니다.',
  steps: {
    crash: [
      'ACK가 도착하기 전에 프로듀서가 강제 종료됩니다',
      '브로커는 order-1을 PID {first}, 시퀀스 번호 0으로 저장했습니다. 애플리케이션은 이 사실을 알지 못합니다.',
    ],
    again: [
      '재시작하면 PID가 바뀌어 주문이 두 번 저장됩니다',
      '프로듀서는 PID와 시퀀스 번호를 메모리에만 보관하므로 재시작하면 둘 다 잃습니다. 브로커는 다른 프로듀서(PID {last})가 첫 레코드를 보냈다고 판단합니다.',
    ],
  },
  prediction: {
    prompt: '프로듀서가 재시작한 뒤 order-1을 다시 보내면 모두 몇 번 저장될까요?',
    options: ['한 번', '두 번'],
  },
  experiment: [
    '연결만 끊겼다면 어땠을까요?',
    '프로세스는 그대로 두고 연결만 끊어, 프로듀서가 기존 PID로 재전송하게 해 보세요.',
  ],
  control: '장애',
  options: { process: '프로세스 종료', connection: '연결 끊김' },
  outcome:
    '주문이 {copies, plural, one {한 번 저장되었습니다(PID {first})} other {중복 저장되었습니다(PID {first}, {last})}}.',
  verdicts: { correct: '한 번 저장됨', duplicated: '두 번 저장됨' },
  takeaway: [
    '멱등성은 프로듀서가 재시작되기 전까지만 유효합니다',
    '재시작에도 대비하려면 주문마다 ID를 붙여 컨슈머가 중복을 건너뛰게 하세요. 입력 데이터도 Kafka에서 읽는 애플리케이션이라면 다음 장에서 다룰 트랜잭션으로 해결할 수 있습니다.',
  ],
};

/** Kills an idempotent producer, or only its connection, before an ACK. */
export const producerRestart: Lesson = {
  id: 'producer-restart',
  claims: ['C28', 'C29'],
  // The diagram can only call a resend under another PID likely, whereas the script sent the order twice.
  figure: { diagram: 'sequence', omits: ['outcome'] },
  control: { options: ['process', 'connection'], initial: 'process' },
  prediction: { step: 'again', answer: 1 },
  expected: { copies: 2 },
  judge: ({ copies }) => (copies === 1 ? 'correct' : 'duplicated'),
  text: { en, ko },
  code: [
    { paste: 'producer-restart', program: 'producer', place: 'send', marked: ['"order-id"'] },
    { paste: 'producer-restart-consumer', program: 'consumer', place: 'process', marked: ['ON CONFLICT'] },
  ],
  async run(context, choice) {
    const producer = await startOnNewTopic(context, 'orders', {});
    const isCrash = choice === 'process';
    await context.show('intro', []);
    loseNextAck(context, producer.clientId, isCrash ? () => producer.kill() : undefined);
    await sendRecord(context, producer, ORDER_RECORD);
    await context.show('crash');
    if (isCrash) {
      await context.restartProducer(producer);
      await sendRecord(context, producer, ORDER_RECORD);
    }
    await context.show('again');
    const ids = context.batches('orders', 0).map(({ producerId }) => producerId);
    return { copies: ids.length, first: ids[0] ?? -1, last: ids.at(-1) ?? -1 };
  },
};
