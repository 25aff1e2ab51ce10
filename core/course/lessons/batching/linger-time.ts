import { sleep } from '#core/base/clock.ts';
import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { BatchingExample } from '../../steps/batching-example.ts';
import { findAccumulatorReportSeq } from '../../steps/producer-helpers.ts';

const RECORD_INTERVAL_MS = 100;

const en = {
  title: 'Waiting for more records',
  question: 'When does a batch leave if it never fills?',
  intro:
    'At night, orders arrive slowly, and filling a batch could take hours. So the producer also has a time limit, linger.ms. Here it is 500 milliseconds (ms), and three records arrive about 100 ms apart.',
  steps: {
    waiting: [
      'The first record waits for others',
      'record1 opens a batch and leaves most of it empty. The timer beside the batch counts down from linger.ms.',
    ],
    sent: [
      'The batch leaves {waitedMs, number} ms after its first record',
      'Later records join the batch without restarting the timer. A batch is ready as soon as it is full or linger.ms has passed, whichever comes first. Once the broker confirms storing it, the producer frees its memory.',
    ],
  },
  prediction: {
    prompt: 'Two more records arrive, but the batch is not full. When does it leave?',
    options: ['500 ms after the first record', '500 ms after the last record', 'Only on flush()'],
  },
  experiment: [
    'What does a shorter wait cost?',
    "Change linger.ms, and compare the first record's wait with the number of batches. The measured wait includes the producer's own work, so it is a little longer than linger.ms, even at 0.",
  ],
  control: 'linger.ms',
  outcome:
    'The first record waited {waitedMs, number} ms, and the three records needed {batches, plural, one {one batch} other {# batches}}.',
  takeaway: [
    'linger.ms trades a short delay for fewer requests',
    'Raise it for throughput (records per second), and lower it for latency (the delay of each record). If your code waits for each record with send().get(), batches cannot fill, so raising it only slows the program. The default is 5 ms since Kafka 4.0, and was 0 before.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '배치 대기 시간',
  question: '배치가 가득 차지 않으면 언제 전송될까요?',
  intro:
    '주문이 뜸한 밤에는 배치가 차는 데 몇 시간이 걸릴 수도 있습니다. 그래서 프로듀서에는 linger.ms라는 시간 한도도 있습니다. 여기서는 500밀리초(ms)로 두고, 레코드 3개를 약 100ms 간격으로 보냅니다.',
  steps: {
    waiting: [
      '첫 레코드가 다음 레코드를 기다립니다',
      'record1이 새 배치에 담겼지만 빈자리가 많습니다. 배치 옆의 타이머는 linger.ms 중 남은 시간을 나타냅니다.',
    ],
    sent: [
      '첫 레코드가 담긴 지 {waitedMs, number}ms 만에 배치가 전송됩니다',
      '레코드가 더 들어와도 시간을 처음부터 다시 재지 않습니다. 배치는 가득 차거나 linger.ms가 지나면 전송 대상이 됩니다. 브로커가 저장했다고 응답하면 프로듀서는 배치의 메모리를 해제합니다.',
    ],
  },
  prediction: {
    prompt: '레코드 2개가 더 들어와도 자리가 남습니다. 배치는 언제 전송될까요?',
    options: ['첫 레코드로부터 500ms 뒤', '마지막 레코드로부터 500ms 뒤', 'flush()를 호출할 때만'],
  },
  experiment: [
    '대기 시간을 줄이면 어떤 단점이 있을까요?',
    'linger.ms를 바꿔 첫 레코드의 대기 시간과 배치 수를 비교해 보세요. 측정값에는 프로듀서의 처리 시간도 들어 있어서 linger.ms=0이어도 대기 시간이 조금 생깁니다.',
  ],
  control: 'linger.ms',
  outcome: '첫 레코드는 {waitedMs, number}ms를 기다렸고, 레코드 3개는 배치 {batches}개로 전송되었습니다.',
  takeaway: [
    'linger.ms를 늘리면 전송이 조금 늦어지는 대신 요청 수가 줄어듭니다',
    '처리량(초당 레코드 수)이 중요하면 linger.ms를 늘리고, 지연 시간(레코드 하나가 전달되는 시간)이 중요하면 줄이세요. 단, send().get()으로 한 건씩 결과를 기다리면 배치가 차지 않으므로 늘릴수록 느려지기만 합니다. 기본값은 Kafka 4.0부터 5ms이고 그 전에는 0이었습니다.',
  ],
};

/** Sends three records that do not fill a batch. */
export const lingerTime: Lesson = {
  id: 'linger-time',
  claims: ['C11', 'C14', 'C15'],
  figure: { diagram: 'producer', omits: ['partitioner', 'buffer'], keeps: ['times'] },
  control: { options: ['0', '5', '500', '2000'], initial: '500' },
  prediction: { step: 'sent', answer: 0 },
  expected: { reason: 'linger' },
  text: { en, ko },
  code: [{ paste: 'linger-time', program: 'producer', place: 'settings', marked: ['linger.ms'] }],
  async run(context, choice) {
    const example = await BatchingExample.start(context, { 'linger.ms': choice });
    await context.show('intro', []);
    for (let i = 0; i < 3; i++) {
      await example.append();
      await sleep(context.lab.clock, RECORD_INTERVAL_MS);
    }
    await example.finish();
    context.showAt('waiting', findAccumulatorReportSeq(context, 0, example.process));
    await context.show('sent');
    const { batches } = example.view;
    const closed = batches[0]?.closed;
    return {
      batches: batches.length,
      reason: closed?.reason ?? '',
      waitedMs: Math.round(closed?.waitedMs ?? 0),
    };
  },
};
