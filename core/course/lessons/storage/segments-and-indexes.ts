import { requireNonNull } from '#core/base/assert.ts';
import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { LessonLog } from '../../steps/lesson-log.ts';

/** With its header, each batch then has 1,500 bytes, so that positions are easy to check. */
const PADDING = [{ key: 'padding', value: ' '.repeat(1_415) }];
const SEGMENT = 2;
const NEXT_SEGMENT = 10;
const WANTED_OFFSET = 7;

const en = {
  title: 'Segments and their index',
  question: 'How does the broker find one offset in a large log?',
  intro:
    'A partition is a folder on the broker. Its batches are stored one after another in a .log file, called a segment. Here each batch holds one order, and the number below it is its offset.',
  steps: {
    rolled: [
      'The broker closes the segment and starts another',
      'This is called rolling. It happens when a write finds the segment too large (segment.bytes, 1 GiB) or too old (segment.ms, seven days); the lesson does not wait. Each file is named after its first offset, and only the last, the active segment, is appended to.',
    ],
    index: [
      'The index has {entries} entries for 8 batches',
      'It gets an entry only after more than 4,096 bytes, and each of these batches has {size, number}. An entry holds an offset, counted from the 2 in the file’s name, and the byte position of its batch: 2 + 3 is offset 5.',
    ],
    lookup: [
      'To find offset 7, the broker starts at offset {start}',
      'The file names put offset 7 in …002.log. Its index gives the last entry that is not above 7. The broker jumps to that byte, skips {skipped} batches and sends from there on.',
    ],
  },
  prediction: {
    prompt: 'An .index file maps offsets to byte positions. Which batches of …002.log does it list?',
    options: ['All eight', 'One every few kilobytes', 'The first and the last'],
  },
  experiment: [
    'What does a denser index save?',
    'Change the number of bytes between entries, and compare how far the broker scans for offset 7.',
  ],
  control: 'index.interval.bytes',
  outcome:
    'The index has {entries, plural, =0 {no} other {#}} entries, so the broker skips {skipped, plural, one {one batch} other {# batches}} to reach offset 7.',
  takeaway: [
    'Reading from any offset is cheap',
    'A lookup needs a file name, an index entry and a short scan, however long the log is. .timeindex maps timestamps to offsets in the same way. The broker can rebuild both indexes from the .log.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '세그먼트와 인덱스',
  question: '브로커는 큰 로그에서 특정 오프셋을 어떻게 찾을까요?',
  intro:
    '파티션은 브로커의 디스크에 폴더 형태로 저장됩니다. 배치는 .log 파일에 차례로 저장되며, 이 파일을 세그먼트라고 합니다. 여기서는 배치마다 주문이 하나씩 들어 있고, 아래의 숫자가 오프셋입니다.',
  steps: {
    rolled: [
      '브로커가 세그먼트를 닫고 새 세그먼트를 시작합니다',
      '이를 롤링이라고 합니다. 원래는 배치를 쓸 때 세그먼트가 크기 한도(segment.bytes, 1GiB)나 시간 한도(segment.ms, 7일)를 넘어야 롤링하지만 여기서는 바로 합니다. 파일 이름은 첫 오프셋에서 따옵니다. 새 배치는 마지막 파일인 활성 세그먼트에만 씁니다.',
    ],
    index: [
      '배치는 8개지만 인덱스 항목은 {entries}개입니다',
      '인덱스 항목은 로그를 4,096바이트 넘게 쓸 때마다 하나씩 생깁니다. 여기서 배치 하나는 {size, number}바이트입니다. 항목에는 배치의 상대 오프셋과 바이트 위치가 기록됩니다. 상대 오프셋은 파일 이름에 적힌 2부터 세므로, 값이 3이면 실제 오프셋은 5입니다.',
    ],
    lookup: [
      '브로커는 오프셋 {start}부터 스캔해 오프셋 7을 찾습니다',
      '파일 이름을 보면 오프셋 7은 …002.log에 있음을 알 수 있습니다. 브로커는 인덱스에서 7을 넘지 않는 마지막 항목을 찾아 그 바이트 위치로 이동하고, 배치 {skipped}개를 건너뛴 뒤 다음 배치부터 전송합니다.',
    ],
  },
  prediction: {
    prompt: '.index 파일에는 오프셋과 바이트 위치가 기록됩니다. …002.log의 어느 배치가 기록될까요?',
    options: ['8개 모두', '몇 킬로바이트마다 하나', '첫 배치와 마지막 배치'],
  },
  experiment: [
    '인덱스가 촘촘하면 어떤 점이 좋을까요?',
    '인덱스 항목의 간격을 바꿔, 오프셋 7을 찾을 때 스캔하는 범위를 비교해 보세요.',
  ],
  control: 'index.interval.bytes',
  outcome:
    '인덱스 항목이 {entries, plural, =0 {없어서} other {#개여서}} 오프셋 7을 찾을 때 배치 {skipped}개를 건너뜁니다.',
  takeaway: [
    '어느 오프셋이든 빠르게 찾아 읽을 수 있습니다',
    '로그가 아무리 길어도 파일 이름과 인덱스로 위치를 좁힌 뒤 조금만 스캔하면 됩니다. 타임스탬프로 오프셋을 찾을 때는 같은 방식으로 .timeindex를 사용합니다. 두 인덱스 모두 .log에서 다시 만들 수 있습니다.',
  ],
};

/** Writes three segments, and looks up an offset in the index of the second. */
export const segmentsAndIndexes: Lesson = {
  id: 'segments-and-indexes',
  claims: [],
  figure: { diagram: 'disk' },
  control: { options: ['2048', '4096', '16384'], initial: '4096' },
  prediction: { step: 'index', answer: 1 },
  expected: { size: 1500, entries: 2, start: 5 },
  text: { en, ko },
  code: [{ paste: 'segments-and-indexes', program: 'consumer', place: 'start', marked: ['consumer.seek'] }],
  async run(context, choice) {
    const topic = await context.createTopic('orders', { config: { 'index.interval.bytes': choice } });
    const log = new LessonLog(context, topic);
    const producer = await context.startReadyProducer({ name: 'producer', topic });
    const writeUpTo = async (endOffset: number) => {
      for (let offset = context.endOffset(topic); offset < endOffset; offset++)
        await send(producer, [{ partition: 0, key: `o-${offset}`, value: `o-${offset}`, headers: PADDING }]);
    };
    await writeUpTo(SEGMENT);
    await log.show('intro');
    log.roll();
    await writeUpTo(NEXT_SEGMENT);
    await log.show('rolled');
    log.roll();
    await writeUpTo(NEXT_SEGMENT + 1);

    const file = requireNonNull(await log.readFields(SEGMENT, 'index'), 'an offset index');
    const indexed = file.fields
      .filter(({ name }) => name.endsWith('relativeOffset'))
      .map(({ value }) => SEGMENT + Number.parseInt(value, 10));
    const spans = indexed.map(
      (offset) => ({ kind: 'indexed', firstOffset: offset, lastOffset: offset }) as const,
    );
    await log.show('index', { file, spans });

    const entry = indexed.findLastIndex((offset) => offset <= WANTED_OFFSET);
    const start = indexed[entry] ?? SEGMENT;
    await log.show('lookup', {
      file: await log.readFields(SEGMENT, 'index', { marked: new RegExp(`^\\[${entry}]`) }),
      spans: [{ kind: 'scanned', firstOffset: start, lastOffset: WANTED_OFFSET }],
      fetch: await log.fetch(WANTED_OFFSET),
    });
    const size = context.batches(topic, 0)[SEGMENT]?.size ?? 0;
    return { size, entries: indexed.length, start, skipped: WANTED_OFFSET - start };
  },
};
