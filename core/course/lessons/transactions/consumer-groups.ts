import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { findException } from '../../steps/billing-loop.ts';
import { addOrders, ConsumerProgram, getCommittedOffset, rebalance } from '../../steps/consumer-program.ts';

const en = {
  title: 'Consumer groups',
  question: 'How do several instances share one topic?',
  intro:
    'Consumers that call subscribe() with the same group.id form a group, and Kafka gives each partition to one member. Consumer A is alone in the group billing, so it has both. It has read o-1 and o-2 and saved the next offset to read in each partition, which is called committing the offset.',
  steps: {
    join: [
      'B joins, and the partitions are divided again',
      'This is a rebalance. A broker, the group coordinator, starts one whenever a member joins (JoinGroup) or leaves (LeaveGroup). A keeps orders-0. B takes orders-1 and starts at its committed offset, so it does not read o-2 again.',
    ],
    pause: [
      'A processes o-3, and its whole process freezes as it commits',
      'A long garbage collection or a suspended virtual machine can do that. Its heartbeats, the requests that show that it is alive, stop too. A listener that is only slow is different, as the next lesson shows.',
    ],
    takeover: [
      'A’s session times out, and B receives o-3 too',
      'After session.timeout.ms, 45 seconds by default, the coordinator removes A and gives orders-0 to B. The committed offset was still before o-3, so B started there, and has now committed. A rebalance repeats any work that was not committed.',
    ],
    resume: [
      'A’s late commit is rejected with {exception}',
      'Each commit names its member and its generation, which counts the rebalances. A is no longer a member, so it cannot move the offset and must join again. This check is called group fencing.',
    ],
  },
  prediction: {
    prompt: 'A wakes up, and its commit for o-3 arrives. What does the coordinator do?',
    options: ['It rejects the commit', 'It accepts the commit', 'It gives orders-0 back to A'],
  },
  experiment: ['Does every freeze cause a rebalance?', 'Let A wake up before its session times out.'],
  control: 'A’s freeze',
  options: { long: 'Longer than the session timeout', short: 'Shorter' },
  outcome:
    "{readers, plural, one {Only A} other {Both A and B}} received o-3, and A's commit {exception, select, NONE {was accepted} other {was rejected with {exception}}}.",
  labels: {
    frozen: 'the whole process is frozen',
    repeated: 'processed o-3, as A already had',
    start: 'starts at offset {offset}',
    failed: '{exception}',
  },
  verdicts: { correct: 'Processed once', repeated: 'o-3 is processed twice' },
  takeaway: [
    'Instances share one group.id, and a rebalance can repeat their work',
    'The group rejected A’s late commit, but it could not undo A’s work: both A and B processed o-3. The next owner of a partition receives every record from the committed offset on, whether or not it was already processed.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '컨슈머 그룹',
  question: '여러 인스턴스가 토픽 하나를 어떻게 나눠 읽을까요?',
  intro:
    '같은 group.id로 subscribe()를 호출한 컨슈머들은 한 그룹이 되고, Kafka는 각 파티션을 한 멤버에게 할당합니다. 지금은 billing 그룹의 유일한 멤버인 A가 두 파티션을 모두 맡았습니다. A는 o-1과 o-2를 읽고 파티션마다 다음에 읽을 오프셋을 저장했습니다. 이를 오프셋 커밋이라고 합니다.',
  steps: {
    join: [
      'B가 그룹에 참여하면 파티션이 다시 할당됩니다',
      '이것이 리밸런스입니다. 그룹 코디네이터 역할을 맡은 브로커는 멤버의 참여(JoinGroup)나 탈퇴(LeaveGroup)가 있을 때마다 리밸런스를 시작합니다. A는 orders-0을 계속 맡습니다. orders-1을 받은 B는 커밋된 오프셋부터 읽으므로 o-2를 다시 읽지 않습니다.',
    ],
    pause: [
      'A가 o-3을 처리하고 커밋하는 순간 프로세스 전체가 멈춥니다',
      'GC가 길어지거나 가상 머신이 일시 정지되면 프로세스 전체가 멈춥니다. 컨슈머가 살아 있음을 알리는 하트비트도 함께 끊깁니다. 리스너만 느린 경우는 이와 다르며, 다음 레슨에서 다룹니다.',
    ],
    takeover: [
      'A의 세션이 만료되고 B가 o-3을 또 받습니다',
      'session.timeout.ms(기본값 45초)가 지나면 코디네이터가 A를 그룹에서 제외하고 orders-0을 B에게 넘깁니다. o-3의 오프셋은 아직 커밋되지 않았으므로 B는 o-3부터 읽고 오프셋을 커밋합니다. 커밋하지 못한 작업은 리밸런스 후에 다시 처리됩니다.',
    ],
    resume: [
      'A의 뒤늦은 커밋은 {exception}으로 거부됩니다',
      '커밋 요청에는 멤버 ID와 세대(generation)가 담깁니다. 세대는 리밸런스마다 증가하는 번호입니다. A는 더 이상 멤버가 아니므로 오프셋을 바꿀 수 없고, 그룹에 다시 참여해야 합니다. 이 검사를 그룹 펜싱이라고 합니다.',
    ],
  },
  prediction: {
    prompt: 'A가 깨어나 o-3의 오프셋 커밋을 요청하면 코디네이터는 어떻게 할까요?',
    options: ['커밋을 거부한다', '커밋을 받아들인다', 'orders-0을 A에게 돌려준다'],
  },
  experiment: ['컨슈머가 멈출 때마다 리밸런스가 일어날까요?', '세션이 만료되기 전에 A가 깨어나게 해 보세요.'],
  control: 'A가 멈춘 시간',
  options: { long: '세션 타임아웃보다 길게', short: '더 짧게' },
  outcome:
    'o-3은 {readers, plural, =1 {A만} other {A와 B가 모두}} 받았고, A의 커밋은 {exception, select, NONE {성공했습니다} other {{exception}으로 거부되었습니다}}.',
  labels: {
    frozen: '프로세스 전체가 멈춤',
    repeated: 'A가 처리한 o-3을 중복 처리',
    start: '오프셋 {offset}부터 시작',
    failed: '{exception}',
  },
  verdicts: { correct: '한 번만 처리', repeated: 'o-3 중복 처리' },
  takeaway: [
    '리밸런스가 일어나면 같은 그룹의 두 컨슈머가 레코드를 중복 처리할 수 있습니다',
    '그룹은 A의 뒤늦은 커밋을 거부했지만 A가 한 작업까지 되돌리지는 못합니다. 그래서 o-3은 두 번 처리되었습니다. 파티션을 넘겨받은 컨슈머는 커밋된 오프셋부터 읽으므로 이미 처리된 레코드도 다시 받을 수 있습니다.',
  ],
};

/** Moves a partition from a frozen member to another, and then delivers the frozen member's commit. */
export const consumerGroups: Lesson = {
  id: 'consumer-groups',
  claims: [],
  figure: { diagram: 'system', omits: ['consumers', 'lag'] },
  control: { options: ['long', 'short'], initial: 'long' },
  prediction: { step: 'resume', answer: 0 },
  expected: { exception: 'CommitFailedException', readers: 2 },
  text: { en, ko },
  actions: { join: ['addConsumer', 'A'], resume: ['resume', 'A'] },
  code: [{ paste: 'consumer-groups', program: 'consumer', place: 'settings', marked: ['group.id'] }],
  judge: ({ readers }) => (readers === 1 ? 'correct' : 'repeated'),
  async run(context, choice) {
    await context.createTopic('orders', { partitions: 2 });
    await addOrders(context, 0, 'o-1');
    await addOrders(context, 1, 'o-2');
    const first = await ConsumerProgram.start(context);
    const { clientId } = first.process;
    await first.receive(2);
    await first.call({ name: 'commitSync' });
    await context.show('intro', [{}], { apis: ['OffsetCommit'] });

    const second = await ConsumerProgram.start(context);
    await rebalance(context, first, second);
    const offset = getCommittedOffset(context, 1);
    const start = { clientId: second.process.clientId, note: context.label('start', { offset }) };
    await context.show('join', [{}], { programs: [start] });

    await addOrders(context, 0, 'o-3');
    const received = [...(await first.receive())];
    // Holding the request freezes the process between its call and the network, and keeps its next heartbeat behind the commit.
    const hold = context.addFault({ match: { api: 'OffsetCommit', clientId }, action: { kind: 'hold' } });
    const commit = findException(first.call({ name: 'commitSync' }));
    const { frame } = (await context.waitForHeld(hold)).exchange;
    await first.process.pause();
    const programs = [{ clientId, note: context.label('frozen'), isFault: true }];
    await context.show('pause', [{}], { programs });
    const repeated = { clientId: second.process.clientId, note: context.label('repeated'), isFault: true };
    if (choice === 'long') {
      await first.expireSession();
      received.push(...(await second.receive()));
      await second.call({ name: 'commitSync' });
      await context.show('takeover', [{}], { programs: [...programs, repeated] });
    }

    await first.process.resume();
    context.faults.release(frame, 'released');
    const exception = await commit;
    const failure = { clientId, note: context.label('failed', { exception }), isFault: true };
    await context.show('resume', [{}], {
      apis: ['OffsetCommit'],
      programs: exception === 'NONE' ? [] : [failure, repeated],
    });
    return { exception, readers: received.length };
  },
};
