import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { runTransaction, send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { LessonLog } from '../../steps/lesson-log.ts';
import { consumeKeys } from '../../steps/log-contents.ts';
import { skipProducerIds } from '../../steps/producer-helpers.ts';
import { createOrders, endTransaction, writeOrdersInTransaction } from '../../steps/transaction-helpers.ts';

const FIRST_OFFSET = 2;
const MARKER_SEGMENT = 3;

const en = {
  title: 'Aborts and the transaction index',
  question: 'What does an abort do to the files?',
  intro:
    'A producer has committed o-1. Its next transaction wrote o-2, the segment rolled, and it wrote o-3 and o-4. That transaction is still open, with records in two files.',
  steps: {
    aborted: [
      'The records stay, and an ABORT marker follows them',
      'Not one byte of o-2, o-3 or o-4 changed; only this picture colours them. A consumer reads in offset order, so it meets o-2 before the marker, which is in another file.',
    ],
    index: [
      'The marker’s segment lists the abort in its .txnindex',
      'This transaction index has one entry per aborted transaction: PID {pid}, from offset 2 to the marker at 5. The commits of o-1 and of the later o-5 have no entry.',
    ],
    fetched: [
      'The broker sends that list, and the consumer skips the records',
      'The Fetch response has the batches unchanged, and the aborted transactions that overlap them. The consumer drops the batches of PID {pid} from offset 2 until it reads the ABORT marker.',
    ],
  },
  prediction: {
    prompt: 'The producer aborts. What happens to o-2 in the first file?',
    options: ['It is deleted', 'A flag is set in its header', 'Nothing'],
  },
  experiment: [
    'What if the transaction commits?',
    'Change how it ends, and compare the files of the second segment.',
  ],
  control: 'The transaction',
  options: { abort: 'Abort', commit: 'Commit' },
  outcome:
    'The segment has {hasIndex, select, true {a} other {no}} .txnindex, and a read_committed consumer returns {keys}.',
  takeaway: [
    'An abort hides records; it does not erase them',
    'They use disk and network, and read_uncommitted consumers return them. An ABORT marker can also have no records: abortTransaction() discards batches that were not sent yet, and before TV2 their partition still gets a marker.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '중단과 트랜잭션 인덱스',
  question: '트랜잭션을 중단하면 파일은 어떻게 바뀔까요?',
  intro:
    '프로듀서가 o-1을 커밋했습니다. 다음 트랜잭션에서 o-2를 쓴 뒤 세그먼트가 롤링되었고, 이어서 o-3과 o-4를 썼습니다. 이 트랜잭션은 두 파일에 걸친 채 아직 열려 있습니다.',
  steps: {
    aborted: [
      '레코드는 그대로 남고 뒤에 ABORT 마커가 붙습니다',
      'o-2, o-3, o-4는 한 바이트도 바뀌지 않았습니다. 색은 그림에서 구분하려고 칠한 것입니다. 컨슈머는 오프셋 순서로 읽으므로, 다른 파일에 있는 마커보다 o-2를 먼저 읽게 됩니다.',
    ],
    index: [
      '마커가 있는 세그먼트의 .txnindex에 중단된 트랜잭션이 기록됩니다',
      '이 트랜잭션 인덱스에는 중단된 트랜잭션마다 항목이 하나씩 기록됩니다. 이 항목은 PID {pid}의 트랜잭션이 오프셋 2에서 시작해 오프셋 5의 마커로 끝났다는 뜻입니다. 커밋된 o-1과 나중에 쓴 o-5는 인덱스에 기록되지 않습니다.',
    ],
    fetched: [
      '컨슈머는 브로커가 보낸 목록을 보고 중단된 레코드를 건너뜁니다',
      'Fetch 응답에는 저장된 배치와 함께, 그 범위에서 중단된 트랜잭션의 목록이 담깁니다. 컨슈머는 오프셋 2부터 ABORT 마커 앞까지의 구간에서 PID {pid}의 배치를 버립니다.',
    ],
  },
  prediction: {
    prompt: '프로듀서가 트랜잭션을 중단하면 첫 파일의 o-2는 어떻게 될까요?',
    options: ['삭제된다', '헤더에 플래그가 설정된다', '아무것도 바뀌지 않는다'],
  },
  experiment: [
    '트랜잭션을 커밋하면 어떻게 될까요?',
    '트랜잭션의 종료 방식을 바꿔 두 번째 세그먼트의 파일을 비교해 보세요.',
  ],
  control: '트랜잭션',
  options: { abort: '중단', commit: '커밋' },
  outcome:
    '세그먼트에 .txnindex가 {hasIndex, select, true {있고} other {없고}}, read_committed 컨슈머가 애플리케이션에 전달한 레코드는 {keys}입니다.',
  takeaway: [
    '트랜잭션을 중단해도 레코드는 숨겨질 뿐 삭제되지 않습니다',
    '중단된 레코드도 디스크 공간과 네트워크 대역폭을 차지하고 read_uncommitted 컨슈머에게 전달됩니다. 레코드 없이 ABORT 마커만 남기도 합니다. abortTransaction()은 아직 보내지 않은 배치를 버리는데, TV2 이전에는 그 배치를 보내려던 파티션에도 마커가 남기 때문입니다.',
  ],
};

/** Ends a transaction that spans two segments, and consumes them. */
export const transactionIndex: Lesson = {
  id: 'transaction-index',
  claims: [],
  figure: { diagram: 'disk' },
  control: { options: ['abort', 'commit'], initial: 'abort' },
  prediction: { step: 'aborted', answer: 2 },
  expected: { entry: '0 7 2 5 6', listed: 1, keys: 'o-1, o-5' },
  text: { en, ko },
  code: [
    {
      paste: 'transaction-index',
      program: 'transaction',
      place: 'transaction',
      marked: ['abortTransaction'],
    },
  ],
  async run(context, choice) {
    await skipProducerIds(context);
    const topic = await context.createTopic('orders');
    const log = new LessonLog(context, topic);
    const producer = await context.startReadyProducer({ name: 'producer', topic, transactionalId: 'shop' });
    await writeOrdersInTransaction(context, producer, ['o-1']);
    await runTransaction(producer, createOrders(0, 'o-2'), 'open');
    log.roll();
    for (const key of ['o-3', 'o-4']) await send(producer, createOrders(0, key));
    await log.show('intro', { spans: [await log.readTransaction(FIRST_OFFSET)] });

    await endTransaction(context, producer, choice === 'commit' ? 'commit' : 'abort');
    const spans = [await log.readTransaction(FIRST_OFFSET)];
    await log.show('aborted', { spans });

    log.roll();
    await writeOrdersInTransaction(context, producer, ['o-5']);
    const file = await log.readFields(MARKER_SEGMENT, 'txnindex', {
      marked: /producerId|(first|last)Offset/,
    });
    await log.show('index', { spans, file });
    const fetch = await log.fetch(0);
    await log.show('fetched', { spans, file, fetch });
    return {
      pid: context.batches(topic, 0)[0]?.producerId ?? -1,
      hasIndex: String(file !== undefined),
      entry: file?.fields.map(({ value }) => value).join(' ') ?? '',
      listed: fetch.aborted.length,
      keys: (await consumeKeys(context, topic, 'read_committed')).join(', '),
    };
  },
};
