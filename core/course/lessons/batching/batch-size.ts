import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { BatchingExample } from '../../steps/batching-example.ts';

const en = {
  title: 'Batch size',
  question: 'When is a batch full?',
  intro:
    'send() does not send a record at once. It adds the record to a batch and returns. The setting batch.size, 16,384 bytes by default, limits the size of a batch. This producer is set to wait a long time for its batches to fill.',
  steps: {
    three: [
      'Three records fit, so the batch keeps waiting',
      'Each record has 4,500 bytes. There is still some room below the dashed line, which marks batch.size, and nothing has gone to the broker yet.',
    ],
    fourth: [
      'The fourth record does not fit, so the batch leaves',
      'The producer sends the first three records in one request, although they do not quite reach batch.size. record4 starts a new batch.',
    ],
    large: [
      'A large record gets a batch of its own',
      'Records are never split, so this batch has {bytes, number} bytes, more than batch.size. The application then calls flush(), which sends every waiting batch.',
    ],
  },
  prediction: {
    prompt: 'The next record has 20,000 bytes, more than batch.size. What happens?',
    options: ['It is split across two batches', 'send() fails', 'It is sent whole, in its own batch'],
  },
  experiment: [
    'How many batches do the same records need?',
    'Make batch.size smaller than one record, or large enough for all five.',
  ],
  control: 'batch.size',
  outcome:
    'The broker stored the five records in {batches, plural, one {one batch} other {# batches ({sizes})}}.',
  takeaway: [
    'batch.size limits a batch, not a record',
    'Raise it to send more records per request. The limits on a record are max.request.size in the producer and message.max.bytes in the broker, both about 1 MB by default.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '배치 크기',
  question: '배치는 언제 가득 찰까요?',
  intro:
    'send()는 레코드를 바로 전송하지 않고 배치에 담은 뒤 리턴합니다. 배치의 크기 한도는 batch.size이며 기본값은 16,384바이트입니다. 이 프로듀서는 배치가 찰 때까지 오래 기다리도록 설정했습니다.',
  steps: {
    three: [
      '레코드 3개를 담아도 배치는 아직 전송되지 않습니다',
      '레코드 하나는 4,500바이트입니다. batch.size를 나타내는 점선까지 아직 여유가 있어서 브로커로는 아무것도 보내지 않았습니다.',
    ],
    fourth: [
      '네 번째 레코드를 담을 자리가 없어 배치가 전송됩니다',
      'batch.size를 꽉 채우지는 못했지만 프로듀서는 앞의 레코드 3개를 요청 하나로 보냅니다. record4는 새 배치에 담깁니다.',
    ],
    large: [
      '큰 레코드는 별도의 배치에 단독으로 담깁니다',
      '프로듀서는 레코드를 쪼개지 않으므로 이 배치는 batch.size보다 큰 {bytes, number}바이트가 됩니다. 이어서 애플리케이션이 flush()를 호출해 대기 중인 배치를 모두 보냅니다.',
    ],
  },
  prediction: {
    prompt: 'batch.size보다 큰 20,000바이트 레코드를 보내면 어떻게 될까요?',
    options: ['배치 두 개로 쪼개진다', 'send()가 실패한다', '별도의 배치에 통째로 담긴다'],
  },
  experiment: [
    'batch.size를 바꾸면 배치 수는 어떻게 달라질까요?',
    'batch.size를 레코드 하나보다 작게 줄이거나, 레코드 5개가 모두 들어가도록 늘려 보세요.',
  ],
  control: 'batch.size',
  outcome: '레코드 5개가 {batches, plural, one {배치 하나로} other {배치 #개({sizes})로}} 저장되었습니다.',
  takeaway: [
    'batch.size는 레코드 크기의 한도가 아닙니다',
    'batch.size를 키우면 요청 하나에 더 많은 레코드를 보낼 수 있습니다. 레코드 크기를 제한하는 설정은 프로듀서의 max.request.size와 브로커의 message.max.bytes이며, 기본값은 둘 다 약 1MB입니다.',
  ],
};

/** Overflows a batch, and then sends a record that is larger than a batch. */
export const batchSize: Lesson = {
  id: 'batch-size',
  claims: ['C10', 'C12', 'C13'],
  figure: { diagram: 'producer', omits: ['partitioner', 'linger', 'buffer'] },
  control: { options: ['1024', '16384', '65536'], initial: '16384' },
  prediction: { step: 'large', answer: 2 },
  expected: { sizes: '3 + 1 + 1' },
  text: { en, ko },
  code: [{ paste: 'batch-size', program: 'producer', place: 'settings', marked: ['"batch.size"'] }],
  async run(context, choice) {
    const example = await BatchingExample.start(context, { 'batch.size': choice });
    await context.show('intro');
    await example.append({ count: 3, size: 4500 });
    await context.show('three');
    await example.append({ size: 4500 });
    await example.settle();
    await context.show('fourth');
    await example.append({ size: 20_000 });
    await example.finish();
    await context.show('large');
    const batches = context.batches('orders', 0);
    return {
      batches: batches.length,
      sizes: batches.map(({ recordCount }) => recordCount).join(' + '),
      bytes: batches.at(-1)?.batchBytes.length ?? 0,
    };
  },
};
