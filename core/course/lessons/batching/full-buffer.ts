import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { BatchingExample } from '../../steps/batching-example.ts';
import { holdProduceRequests, markHandled } from '../../steps/producer-helpers.ts';

const en = {
  title: 'A full buffer',
  question: 'What if the broker cannot keep up?',
  intro:
    "All of a producer's batches share one buffer, whose size is buffer.memory. Here it is only 49,152 bytes (48 KiB), enough for three batches. The broker has stopped responding, and each record is almost as large as a batch.",
  steps: {
    three: [
      'A batch keeps its memory until the broker responds',
      'Each send() has returned, and its batch is in flight: sent, but not yet answered. The producer keeps all three in case it must send them again, so the buffer is full.',
    ],
    fourth: [
      'send() waits, and the application waits with it',
      'There is no room for a fourth batch, so the call is blocked until a response frees some memory. If that takes longer than max.block.ms, one minute by default, the record fails with a timeout error.',
    ],
  },
  prediction: {
    prompt: 'The application calls send() a fourth time. What happens?',
    options: ['The buffer grows', 'The oldest batch is dropped', 'The call waits'],
  },
  experiment: [
    'Does a larger buffer help?',
    'Make room for four batches, or try the default of 32 MiB. The broker still does not respond.',
  ],
  control: 'buffer.memory',
  options: { 49152: '48 KiB', 65536: '64 KiB', 33554432: '32 MiB' },
  outcome:
    '{accepted, plural, =4 {All four records are in the buffer, and send() did not block} other {# records are in the buffer, and the next send() is blocked}}.',
  takeaway: [
    'send() can block, so decide how long it may',
    'A larger buffer only postpones the problem if the broker stays slow. The first send() to a topic also blocks for its metadata, for up to max.block.ms if the brokers are down. Always check the result of send(), for example in a callback. If a program ends without close(), the records in its buffer are never sent, and no error is reported.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '버퍼가 가득 차면',
  question: '브로커가 프로듀서의 전송 속도를 따라가지 못하면 어떻게 될까요?',
  intro:
    '프로듀서의 모든 배치는 buffer.memory 크기의 버퍼 하나를 함께 씁니다. 여기서는 버퍼를 배치 3개만 들어가는 49,152바이트(48KiB)로 줄였습니다. 브로커는 응답을 멈춘 상태이고, 레코드 하나가 배치 하나를 거의 채웁니다.',
  steps: {
    three: [
      '배치는 브로커가 응답할 때까지 메모리를 차지합니다',
      'send() 호출은 세 번 모두 끝났고 배치도 전송되었지만 아직 응답이 없습니다. 다시 보내야 할 수도 있어 프로듀서가 배치를 계속 보관하므로 버퍼가 가득 찼습니다.',
    ],
    fourth: [
      'send()가 블로킹되어 애플리케이션도 함께 멈춥니다',
      '네 번째 배치를 만들 자리가 없으므로, 응답이 와서 메모리가 확보될 때까지 send()가 블로킹됩니다. max.block.ms(기본값 1분)가 지나도 자리가 나지 않으면 전송은 타임아웃 오류로 실패합니다.',
    ],
  },
  prediction: {
    prompt: 'send()를 네 번째로 호출하면 어떻게 될까요?',
    options: ['버퍼가 늘어난다', '가장 오래된 배치를 버린다', '호출이 블로킹된다'],
  },
  experiment: [
    '버퍼를 키우면 나아질까요?',
    '버퍼를 배치 4개가 들어가는 크기나 기본값인 32MiB로 바꿔 보세요. 브로커는 여전히 응답하지 않습니다.',
  ],
  control: 'buffer.memory',
  options: en.options,
  outcome:
    '{accepted, plural, =4 {레코드 4개가 모두 버퍼에 들어갔고 send()는 블로킹되지 않았습니다} other {레코드 #개가 버퍼에 들어갔고 다음 send()는 블로킹되어 있습니다}}.',
  takeaway: [
    'send()는 블로킹될 수 있으니 최대 대기 시간을 정해 두세요',
    '브로커가 계속 느리다면 버퍼를 키워도 임시방편일 뿐입니다. 토픽에 처음 전송할 때는 메타데이터가 필요하므로, 브로커가 모두 다운되어 있으면 send()가 최대 max.block.ms 동안 블로킹됩니다. send()의 결과는 콜백 등으로 반드시 확인하세요. close() 없이 프로그램이 종료되면 버퍼에 남은 레코드는 전송되지 않고 오류도 없이 유실됩니다.',
  ],
};

/** Sends four batches to a broker that does not respond. */
export const fullBuffer: Lesson = {
  id: 'full-buffer',
  claims: ['C09'],
  figure: { diagram: 'buffer' },
  control: { options: ['49152', '65536', '33554432'], initial: '49152' },
  prediction: { step: 'fourth', answer: 2 },
  expected: { accepted: 3 },
  text: { en, ko },
  code: [
    { paste: 'full-buffer', program: 'producer', place: 'settings', marked: ['max.block.ms'] },
    { paste: 'full-buffer-callback', program: 'producer', place: 'send', marked: ['else'] },
  ],
  async run(context, choice) {
    const example = await BatchingExample.start(context, { 'buffer.memory': choice, 'linger.ms': '0' });
    holdProduceRequests(context, example.process.clientId);
    await context.show('intro');
    await example.append({ count: 3, size: 16_000 });
    await example.waitFor(({ accumulator }) => accumulator.sentRecords === 3);
    await context.show('three');
    void markHandled(example.append({ size: 16_000 }));
    await example.waitFor(
      ({ blockedSend, accumulator }) => blockedSend !== null || accumulator.sentRecords === 4,
    );
    await context.show('fourth');
    return { accepted: example.view.accumulator.appendedRecords };
  },
};
