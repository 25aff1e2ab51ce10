import type { Lesson, LessonContext } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import type { FigureProgram } from '#core/lab-api/views/story-views.ts';
import { compareRows, findAnomaly } from '../../steps/compare-rows.ts';
import { addOrders, ConsumerProgram, getCommittedOffset, rebalance } from '../../steps/consumer-program.ts';

const MINUTE_MS = 60_000;
/** The default of `auto.commit.interval.ms`. */
const COMMIT_INTERVAL_MS = 5_000;

const en = {
  title: 'Automatic commits and slow listeners',
  question: 'What if one record takes minutes to process?',
  intro:
    'A and B run the most common consumer: a loop that calls poll() and passes each record to a listener, here one that stores an invoice. The topic has one partition, so B is a spare. A has just stored o-1. Its code has no commit call, and o-1 is not committed yet.',
  steps: {
    commit: [
      'A later poll() commits the offset automatically',
      'With enable.auto.commit=true, the Java client’s default, poll() commits every 5 seconds. The commit covers all records that earlier polls returned, finished or not. That is safe if the loop finishes its records before it polls again.',
    ],
    slow: [
      'The listener needs minutes for o-2, but the heartbeats continue',
      'A background thread sends them. Unlike a frozen process, A is still a member after a minute, which is longer than the session timeout.',
    ],
    leave: [
      'After 5 minutes without a poll(), A leaves the group',
      'That limit is max.poll.interval.ms. It catches a consumer that is alive but stuck. B takes over at the committed offset, so it receives o-2 too. It runs the same listener, and needs six minutes as well.',
    ],
    rejoin: [
      'A stores its invoice, but can no longer commit',
      'Leaving the group does not interrupt the listener. But A has lost the partition, so the committed offset stays at 1, and commitSync() would throw CommitFailedException. Its next poll() starts to join the group again.',
    ],
    finish: [
      'B exceeds the limit too, so o-2 is billed again and again',
      'B left the group before it stored the second invoice, and A is already working on the third. They keep taking turns, and the committed offset never passes o-2.',
    ],
  },
  prediction: {
    prompt: 'The listener will need six minutes for o-2. What happens meanwhile?',
    options: ['Nothing, because the heartbeats continue', 'B receives o-2 too', 'poll() throws an exception'],
  },
  experiment: [
    'Which fix is safe?',
    'Raise max.poll.interval.ms to 10 minutes, or pass o-2 to a worker thread and keep polling. With the thread, A is killed before the work is done.',
  ],
  control: 'Fix',
  options: { none: 'None', limit: 'A higher limit', thread: 'A worker thread' },
  labels: {
    busy: 'still working on o-2',
    received: 'received o-2 again',
    left: 'no poll() for 5 minutes',
    stored: 'stored {id}',
    late: 'left, then stored o-2',
    killed: 'killed while a thread had o-2',
    resumed: 'starts at offset {offset}',
  },
  outcome:
    'o-2 has {invoices, plural, =0 {no invoice} one {one invoice} other {# invoices}}, and the committed offset is {offset}.',
  verdicts: {
    correct: 'Billed once',
    duplicate: '{id} is billed repeatedly',
    missing: '{id} is never billed',
  },
  takeaway: [
    'Finish each poll’s records within max.poll.interval.ms',
    'If the records are only too slow together, lower max.poll.records, 500 by default. If one record can exceed the limit, as here, raise the limit. A worker thread is no substitute: poll() then commits records that are not finished.',
  ],
  table: [
    ['', 'Frozen or dead process', 'Slow listener'],
    ['Heartbeats', 'Stop', 'Continue'],
    ['Limit', 'session.timeout.ms, 45 seconds', 'max.poll.interval.ms, 5 minutes'],
    ['At the limit', 'The coordinator removes the member', 'The consumer leaves the group itself'],
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '자동 커밋과 느린 리스너',
  question: '레코드 하나를 처리하는 데 몇 분이 걸리면 어떻게 될까요?',
  intro:
    'A와 B는 가장 흔한 형태의 컨슈머입니다. poll()로 받은 레코드를 리스너에 넘기고, 리스너는 청구서를 저장합니다. 파티션이 하나뿐이라 B는 대기 중입니다. A는 방금 o-1의 청구서를 저장했습니다. 코드에서 커밋을 직접 호출하지 않으며, o-1의 오프셋은 아직 커밋되지 않았습니다.',
  steps: {
    commit: [
      '오프셋은 이후 poll()을 호출할 때 자동으로 커밋됩니다',
      'Java 클라이언트의 기본값인 enable.auto.commit=true에서는 poll()이 5초마다 자동 커밋을 합니다. 처리가 끝났는지와 상관없이 앞서 반환한 레코드의 오프셋을 모두 커밋하므로, 처리를 끝낸 뒤에 다음 poll()을 호출해야 안전합니다.',
    ],
    slow: [
      'o-2의 처리가 길어져도 하트비트는 계속됩니다',
      '하트비트는 백그라운드 스레드가 보냅니다. 그래서 프로세스 전체가 멈췄을 때와 달리, 세션 타임아웃보다 긴 1분이 지나도 A는 여전히 멤버입니다.',
    ],
    leave: [
      'A는 5분 동안 poll()을 호출하지 못하자 스스로 그룹을 떠납니다',
      '이 제한 시간이 max.poll.interval.ms입니다. 살아 있지만 처리가 멈춘 컨슈머를 걸러 내는 설정입니다. B는 커밋된 오프셋부터 이어받으므로 o-2를 또 받습니다. B도 같은 리스너를 실행하므로 처리에 6분이 걸립니다.',
    ],
    rejoin: [
      'A는 청구서를 저장하지만 오프셋은 커밋하지 못합니다',
      'A가 그룹을 떠나도 리스너는 중단되지 않습니다. 하지만 A는 이미 파티션을 잃었으므로 커밋된 오프셋은 1 그대로이고, commitSync()를 호출하면 CommitFailedException이 발생합니다. A는 다음 poll()에서 그룹 참여를 다시 요청합니다.',
    ],
    finish: [
      'B도 제한 시간을 넘겨서 o-2가 계속 중복 청구됩니다',
      'B도 그룹을 떠난 뒤에야 두 번째 청구서를 저장했고, A는 벌써 세 번째 청구서를 만들고 있습니다. 둘이 번갈아 같은 일을 반복할 뿐, 커밋된 오프셋은 o-2를 넘어가지 못합니다.',
    ],
  },
  prediction: {
    prompt: 'o-2를 처리하는 데 6분이 걸립니다. 그동안 무슨 일이 생길까요?',
    options: ['하트비트가 계속되므로 아무 일도 없다', 'B도 o-2를 받는다', 'poll()에서 예외가 발생한다'],
  },
  experiment: [
    '어느 해결책이 안전할까요?',
    'max.poll.interval.ms를 10분으로 늘리거나, o-2를 워커 스레드에 넘기고 poll()을 계속 호출해 보세요. 스레드를 쓰는 경우에는 처리가 끝나기 전에 A가 죽습니다.',
  ],
  control: '해결책',
  options: { none: '없음', limit: '한도 늘리기', thread: '워커 스레드' },
  labels: {
    busy: '아직 o-2 처리 중',
    received: 'o-2를 또 받음',
    left: '5분 동안 poll() 없음',
    stored: '{id} 저장',
    late: '그룹을 떠난 뒤 o-2 저장',
    killed: '스레드가 o-2를 처리하던 중 A 종료',
    resumed: '오프셋 {offset}부터 시작',
  },
  outcome: 'o-2의 청구서는 {invoices, plural, =0 {없고} other {#개이고}}, 커밋된 오프셋은 {offset}입니다.',
  verdicts: { correct: '한 번만 청구', duplicate: '{id} 중복 청구', missing: '{id} 청구 누락' },
  takeaway: [
    'poll()로 받은 레코드는 max.poll.interval.ms 안에 모두 처리하세요',
    '여러 레코드의 총 처리 시간이 한도를 넘는다면 max.poll.records(기본값 500)를 줄이세요. 이 레슨처럼 레코드 하나가 오래 걸린다면 한도를 늘려야 합니다. 처리를 워커 스레드에 넘기기만 하면 poll()이 아직 처리 중인 레코드의 오프셋까지 커밋합니다.',
  ],
  table: [
    ['', '멈추거나 죽은 프로세스', '느린 리스너'],
    ['하트비트', '끊김', '계속됨'],
    ['한도', 'session.timeout.ms, 45초', 'max.poll.interval.ms, 5분'],
    ['한도를 넘으면', '코디네이터가 멤버를 제외', '컨슈머가 스스로 그룹을 떠남'],
  ],
};

/** Gives two consumers with automatic commits a record that takes either of them six minutes. */
export const slowListener: Lesson = {
  id: 'slow-listener',
  claims: [],
  figure: { diagram: 'system', omits: ['consumers', 'lag'] },
  control: { options: ['none', 'limit', 'thread'], initial: 'none' },
  prediction: { step: 'leave', answer: 1 },
  expected: { invoices: 2, offset: 1 },
  text: { en, ko },
  code: [{ paste: 'slow-listener', program: 'consumer', place: 'settings', marked: ['max.poll'] }],
  judge: ({ anomaly }) => String(anomaly),
  async run(context, choice) {
    await context.createTopic('orders');
    const consumerConfig = {
      'enable.auto.commit': 'true',
      ...(choice === 'limit' && { 'max.poll.interval.ms': String(10 * MINUTE_MS) }),
    };
    const first = await ConsumerProgram.start(context, { consumerConfig });
    const second = await ConsumerProgram.start(context, { consumerConfig });
    const invoices: string[] = [];
    const note = ({ process }: ConsumerProgram, label: string, values = {}): FigureProgram => ({
      clientId: process.clientId,
      note: context.label(label, values),
      isFault: label === 'left' || label === 'killed',
    });
    const show = (step: string, apis: string[], programs: FigureProgram[], expected = invoices) => {
      const tables = [{ name: 'invoices', rows: compareRows(invoices, expected) }];
      return context.show(step, [{}], { apis, programs, databases: [{ column: 'consumers', tables }] });
    };

    await rebalance(context, first, second);
    await addOrders(context, 0, 'o-1');
    invoices.push(...(await first.receive()).map(({ key }) => key));
    await show('intro', [], [note(first, 'stored', { id: 'o-1' })]);
    await commitByPolling(context, first, 1);
    await show('commit', ['OffsetCommit'], []);
    await addOrders(context, 0, 'o-2');
    await first.receive();
    const stored = (program: ConsumerProgram) => note(program, 'stored', { id: 'o-2' });
    let notes = [stored(first)];
    if (choice === 'thread') {
      await commitByPolling(context, first, 2);
      await first.process.kill();
      await first.expireSession();
      await rebalance(context, second);
      notes = [note(first, 'killed'), note(second, 'resumed', { offset: getCommittedOffset(context) })];
    } else {
      await workWithHeartbeats(context, first, MINUTE_MS);
      await show('slow', ['Heartbeat'], [note(first, 'busy')]);
    }
    if (choice === 'limit') {
      await workWithHeartbeats(context, first, 5 * MINUTE_MS);
      invoices.push('o-2');
      await commitByPolling(context, first, 2, 0);
    }
    if (choice === 'none') {
      await exceedLimit(first, second);
      await show('leave', ['LeaveGroup'], [note(first, 'left'), note(second, 'received')]);
      await finishLate(context, first, second);
      invoices.push('o-2');
      await show('rejoin', ['JoinGroup'], [stored(first), note(second, 'busy')]);
      await exceedLimit(second, first);
      await finishLate(context, second, first);
      invoices.push('o-2');
      notes = [note(first, 'received'), note(second, 'late')];
    }
    const orders = ['o-1', 'o-2'];
    await show('finish', [], notes, orders);
    return {
      offset: getCommittedOffset(context),
      invoices: invoices.filter((id) => id === 'o-2').length,
      ...findAnomaly(compareRows(invoices, orders)),
    };
  },
};

/** Skips from the first to the fifth minute of a listener's work, when its record passes to the other program. */
async function exceedLimit(slow: ConsumerProgram, successor: ConsumerProgram): Promise<void> {
  await slow.work(4 * MINUTE_MS);
  await slow.waitUntilRemoved();
  await successor.receive();
}

/** Skips the listener's sixth minute, which is its successor's first, and polls until it has requested to join again. */
async function finishLate(
  context: LessonContext,
  slow: ConsumerProgram,
  successor: ConsumerProgram,
): Promise<void> {
  await workWithHeartbeats(context, successor, MINUTE_MS);
  await slow.work(MINUTE_MS);
  await context.eventually(async () => {
    await slow.call({ name: 'poll' });
    return slow.isMember;
  }, 'The consumer did not join again.');
}

/** Polls, after the interval of automatic commits, until the group has an offset. */
async function commitByPolling(
  context: LessonContext,
  program: ConsumerProgram,
  offset: number,
  afterMs = COMMIT_INTERVAL_MS,
): Promise<void> {
  if (afterMs > 0) await program.work(afterMs);
  await context.eventually(async () => {
    await program.call({ name: 'poll' });
    return getCommittedOffset(context) === offset;
  }, 'The offset was not committed.');
}

/** Skips a time between two polls, and waits for a heartbeat that shows that the program is still a member. */
async function workWithHeartbeats(
  context: LessonContext,
  program: ConsumerProgram,
  durationMs: number,
): Promise<void> {
  await program.work(durationMs);
  const since = context.mark();
  await context.eventually(
    () =>
      context.lab.history
        .listEntries(undefined, true)
        .some(
          (entry) =>
            entry.seq > since &&
            entry.kind === 'requestCompleted' &&
            entry.request.api === 'Heartbeat' &&
            entry.request.clientId === program.process.clientId,
        ),
    'No heartbeat was sent.',
  );
}
