import type { Lesson, LessonContext } from '#core/lab/runs/lessons/lesson.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import type { OffsetSpan } from '#core/lab-api/views/disk-views.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { LessonLog } from '../../steps/lesson-log.ts';
import { readStoredRecords } from '../../steps/log-contents.ts';
import { endTransaction } from '../../steps/transaction-helpers.ts';

const DAY_MS = '86400000';

const en = {
  title: 'Retention and compaction',
  question: 'Which records does the broker remove to free its disk?',
  intro:
    'Each record is a customer’s latest balance. Consuming a record does not remove it, so this log would grow for ever. The topic’s cleanup.policy decides what the broker removes instead.',
  steps: {
    retention: [
      'cleanup.policy=delete removes whole segments',
      'This is retention. The oldest segment is deleted once it is older than retention.ms or, as here, the rest of the log still fills retention.bytes. Keys do not matter. The log now starts at offset 3.',
    ],
    keyed: [
      'Another topic has the same records, and cleanup.policy=compact',
      'Compaction removes a record once a later one has the same key. To delete a key, a producer sends a tombstone: a record with a null value, like bob’s at offset 6.',
    ],
    compacted: [
      'Compaction ignores the active segment, so 20 stays too',
      'The broker’s cleaner merges the closed segments, keeps their latest record for each key, and drops the aborted one. The other records keep their offsets, which leaves gaps. The tombstone stays for at least delete.retention.ms, so that consumers can see it.',
    ],
  },
  prediction: {
    prompt: 'The broker compacts this log. Which of alice’s balances remain?',
    options: ['Only 30', '20 and 30', '99 and 30'],
  },
  experiment: [
    'When is alice’s old balance removed?',
    'Only after the segment with her new one is closed. Even after segment.ms, that takes a write, so an idle topic keeps both. Let a write for another customer, eve, roll the segment first.',
  ],
  control: 'Later writes',
  options: { idle: 'None', rolled: 'eve’s, which rolls the segment' },
  outcome:
    'After compaction, alice has {balances, plural, one {only her latest balance} other {# balances}}.',
  takeaway: [
    'Use delete for events, and compact for the latest state',
    'A compacted topic can still hold several records with one key, so let the last one win. Offsets never change, so expect gaps. The cleaner also stops at the LSO: an open transaction holds up compaction.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '보존과 컴팩션',
  question: '브로커는 디스크 공간을 확보할 때 어떤 레코드를 지울까요?',
  intro:
    '각 레코드에는 고객의 최신 잔액이 들어 있습니다. 컨슈머가 읽어도 레코드는 지워지지 않으므로 그대로 두면 로그가 끝없이 커집니다. 무엇을 지울지는 토픽의 cleanup.policy가 정합니다.',
  steps: {
    retention: [
      'cleanup.policy=delete는 세그먼트를 통째로 지웁니다',
      '보존 기간(retention.ms)이 지나면 가장 오래된 세그먼트부터 삭제됩니다. 이 예처럼 그 세그먼트를 뺀 로그 크기가 retention.bytes 이상일 때도 삭제됩니다. 키는 따지지 않습니다. 이제 로그는 오프셋 3에서 시작합니다.',
    ],
    keyed: [
      '같은 레코드를 cleanup.policy=compact인 토픽에도 썼습니다',
      '컴팩션은 같은 키의 새 레코드가 생기면 이전 레코드를 지웁니다. 키 자체를 지우려면 오프셋 6의 bob처럼 값이 null인 레코드, 즉 툼스톤을 보냅니다.',
    ],
    compacted: [
      '활성 세그먼트는 컴팩션에서 제외되므로 이전 잔액 20도 남습니다',
      '브로커의 클리너는 닫힌 세그먼트를 합치면서 그 안에서 키별로 최신 레코드만 남기고, 중단된 레코드는 버립니다. 남은 레코드의 오프셋은 그대로여서 오프셋 갭이 생깁니다. 툼스톤은 컨슈머가 읽을 수 있도록 적어도 delete.retention.ms 동안 남습니다.',
    ],
  },
  prediction: {
    prompt: '이 로그를 컴팩션하면 alice의 잔액 중 무엇이 남을까요?',
    options: ['30 하나', '20과 30', '99와 30'],
  },
  experiment: [
    'alice의 이전 잔액은 언제 지워질까요?',
    '이전 잔액은 새 잔액이 담긴 세그먼트가 닫힌 뒤에야 지워집니다. segment.ms가 지나도 새 레코드가 들어와야 세그먼트가 롤링되므로, 쓰기가 없는 토픽에는 두 잔액이 계속 남습니다. 다른 고객 eve의 레코드를 보내 세그먼트를 롤링해 보세요.',
  ],
  control: '추가 쓰기',
  options: { idle: '없음', rolled: 'eve의 레코드(롤링 발생)' },
  outcome: '컴팩션 후 alice의 잔액은 {balances, plural, one {최신 값 하나만} other {#개가}} 남았습니다.',
  takeaway: [
    '이벤트에는 delete를, 최신 상태에는 compact를 쓰세요',
    '컴팩션된 토픽에도 같은 키가 여러 번 나올 수 있으므로 마지막 값을 쓰세요. 남은 레코드의 오프셋은 바뀌지 않으므로 오프셋 갭이 생길 수 있습니다. 클리너는 LSO 앞까지만 정리하므로 트랜잭션이 열려 있으면 컴팩션이 지연됩니다.',
  ],
};

/** Writes the same transactions to two topics, and applies retention to one and compaction to the other. */
export const logCleanup: Lesson = {
  id: 'log-cleanup',
  claims: [],
  figure: { diagram: 'disk' },
  control: { options: ['idle', 'rolled'], initial: 'idle' },
  // On a slow machine, the cleaner would otherwise run between two steps.
  cluster: () => ({ brokerConfig: { 'log.cleaner.backoff.ms': DAY_MS } }),
  prediction: { step: 'compacted', answer: 1 },
  expected: { retained: '3 4 5 6 7 8 9', compacted: '2 4 5 6 7 8 9' },
  text: { en, ko },
  code: [{ paste: 'log-cleanup', program: 'producer', place: 'send', marked: ['cleanup.policy'] }],
  async run(context, choice) {
    const events = await writeBalances(context, 'events', { 'retention.bytes': '500' });
    await events.log.show('intro');
    const retained = await showCleanup(events.log, 'retention', 'delete');
    const { topic, log, write } = await writeBalances(context, 'balances', {
      'cleanup.policy': 'compact',
      'min.cleanable.dirty.ratio': '0',
    });
    await log.show('keyed');
    if (choice === 'rolled') {
      log.roll();
      await write('commit', { eve: '1' });
    }
    const compacted = await showCleanup(log, 'compacted', 'compact');
    const balances = readStoredRecords(context, topic).filter(({ key }) => key === 'alice').length;
    return { retained, compacted, balances };
  },
};

/** Creates a topic with three segments, and returns it with a function that writes another transaction. */
async function writeBalances(context: LessonContext, name: string, config: Record<string, string>) {
  const topic = await context.createTopic(name, { config });
  const log = new LessonLog(context, topic);
  const producer = await context.startReadyProducer({ name: 'producer', topic, transactionalId: name });
  const write = async (end: 'commit' | 'abort', balances: Record<string, string | null>) => {
    for (const [key, value] of Object.entries(balances))
      await runTransaction(producer, [{ partition: 0, key, value }], 'open');
    await endTransaction(context, producer, end);
  };
  await write('commit', { alice: '10', bob: '5' });
  log.roll();
  await write('abort', { alice: '99' });
  await write('commit', { alice: '20', bob: null });
  log.roll();
  await write('commit', { alice: '30' });
  return { topic, log, write };
}

/** Records a step that compares the log before and after a cleanup, and returns the offsets that remain. */
async function showCleanup(log: LessonLog, id: string, policy: 'delete' | 'compact'): Promise<string> {
  const before = await log.read();
  await log.clean();
  const kept = (await log.read()).batches.map(({ baseOffset }) => baseOffset);
  const spans: OffsetSpan[] = [];
  for (const { baseOffset, lastOffset } of before.batches) {
    if (kept.includes(baseOffset)) continue;
    const adjacent = spans.at(-1)?.lastOffset === baseOffset - 1 ? spans.pop() : undefined;
    spans.push({ kind: 'removed', firstOffset: adjacent?.firstOffset ?? baseOffset, lastOffset });
  }
  await log.show(id, { cleanup: { policy, before: { ...before, spans } } });
  return kept.join(' ');
}
