import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { formatStoredKeys } from '../../steps/log-contents.ts';
import {
  createReplicatedTopic,
  killBroker,
  sendKey,
  startBroker,
  waitForReplication,
} from '../../steps/replication-helpers.ts';

const en = {
  title: 'When the leader fails',
  question: 'Is a record safe once it has been acknowledged?',
  intro:
    'With a replication factor of 3, this partition has copies, called replicas, on three brokers. The leader takes the writes, and the two followers fetch them from it. The replicas that keep up are the in-sync replicas (ISR). If the leader fails, one of them takes over.',
  steps: {
    copied: [
      'm1 reaches all three replicas',
      "Each replica's log end offset (LEO) is the offset that it will write next. The high watermark (HW) marks how far all in-sync replicas have got. Consumers can read only below it.",
    ],
    ahead: [
      'With acks=1, m2 is acknowledged before it is copied',
      'The followers are delayed for a moment, so only the leader has m2. The producer has its ACK all the same, and frees the batch.',
    ],
    failover: [
      'm2 is lost, although send() succeeded',
      "Broker 2 becomes the leader without m2, and stores the next record, m3, at m2's offset. The producer has no reason to retry. The leader epoch, a number that identifies each leader’s term, goes up.",
    ],
    back: [
      'The old leader returns, and discards m2',
      "Broker 1 is now a follower, and its log must match the new leader's. It truncates (cuts off) the part that differs and copies m3. The last copy of m2 is gone.",
    ],
  },
  prediction: {
    prompt: 'The leader crashes now. What happens to m2?',
    options: ['The new leader has it', 'The producer sends it again', 'It is lost'],
  },
  experiment: [
    'Does waiting for the followers save m2?',
    'With acks=all, the leader sends the ACK only when all in-sync replicas have the record. It crashes at the same moment, so the producer has no ACK and retries.',
  ],
  control: 'acks',
  outcome:
    'For m2, send() reported {result, select, NONE {success} other {an error}}. The log holds {stored}.',
  verdicts: { correct: 'No record is lost', lost: 'm2 is lost after its ACK' },
  takeaway: [
    'Use acks=all for records that you must not lose',
    'Each ACK takes a little longer, but every in-sync replica then has the record. The next lesson closes the remaining gap.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '리더 장애',
  question: 'ACK를 받은 레코드는 안전할까요?',
  intro:
    '이 파티션은 복제 팩터(리플리케이션 팩터)가 3이어서 브로커 3대에 복사본(레플리카)이 하나씩 저장됩니다. 리더가 쓰기 요청을 처리하고, 두 팔로워는 리더의 레코드를 가져와 복제합니다. 뒤처지지 않은 레플리카들을 ISR(in-sync replicas)이라고 하며, 리더가 죽으면 그중 하나가 새 리더가 됩니다.',
  steps: {
    copied: [
      'm1이 세 레플리카에 모두 복제됩니다',
      'LEO(log end offset)는 각 레플리카가 다음에 쓸 오프셋입니다. HW(하이 워터마크)는 ISR 전체가 복제를 마친 지점이며, 컨슈머는 그 앞까지만 읽을 수 있습니다.',
    ],
    ahead: [
      'acks=1이면 리더는 m2가 복제되기 전에 ACK를 보냅니다',
      '팔로워의 복제가 잠시 늦어져 m2는 리더에만 저장되어 있습니다. 그래도 프로듀서는 ACK를 받았으므로 배치를 버퍼에서 지웁니다.',
    ],
    failover: [
      'send()는 성공했는데 m2가 유실됩니다',
      'm2를 복제하지 못한 브로커 2가 리더가 되어, m2가 받았던 오프셋에 다음 레코드 m3을 저장합니다. 프로듀서는 이미 ACK를 받았으므로 m2를 재전송하지 않습니다. 리더가 바뀌었으므로 리더의 임기를 구분하는 번호인 리더 에포크도 증가합니다.',
    ],
    back: [
      '복구된 이전 리더도 m2를 버립니다',
      '이제 팔로워가 된 브로커 1은 자신의 로그를 새 리더의 로그에 맞춰야 합니다. 그래서 일치하지 않는 부분을 잘라 내고 m3을 복제합니다. 이로써 m2의 마지막 복사본도 사라집니다.',
    ],
  },
  prediction: {
    prompt: '지금 리더가 죽으면 m2는 어떻게 될까요?',
    options: ['새 리더에 남아 있다', '프로듀서가 다시 보낸다', '유실된다'],
  },
  experiment: [
    '팔로워의 복제를 기다리면 m2의 유실을 막을 수 있을까요?',
    'acks=all이면 리더는 ISR 전체가 레코드를 받은 뒤에야 ACK를 보냅니다. 앞에서와 같은 시점에 리더가 죽으면 프로듀서는 ACK를 받지 못했으므로 재전송합니다.',
  ],
  control: 'acks',
  outcome:
    'm2의 send() 결과는 {result, select, NONE {성공} other {오류}}이고, 로그에 남은 레코드는 {stored}입니다.',
  verdicts: { correct: '유실 없음', lost: 'ACK를 받은 m2 유실' },
  takeaway: [
    '유실되면 안 되는 레코드에는 acks=all을 쓰세요',
    'ACK가 조금 늦어지는 대신 ISR의 모든 레플리카에 레코드가 남습니다. 아직 빈틈이 하나 있는데, 다음 레슨에서 다룹니다.',
  ],
};

/** Kills the leader while it has the only copy of a record. */
export const leaderFailure: Lesson = {
  id: 'leader-failure',
  claims: ['C44'],
  figure: { diagram: 'replicas', omits: ['elr'] },
  control: { options: ['1', 'all'], initial: '1' },
  cluster: () => ({ brokerCount: 3 }),
  prediction: { step: 'failover', answer: 2 },
  expected: { stored: 'm1, m3', result: 'NONE' },
  judge: ({ stored }) => (String(stored).includes('m2') ? 'correct' : 'lost'),
  text: { en, ko },
  code: [{ paste: 'leader-failure', program: 'producer', place: 'settings', marked: ['"acks"'] }],
  async run(context, choice) {
    const topic = await createReplicatedTopic(context, 'orders');
    const producer = await context.startReadyProducer({ name: 'producer', topic, config: { acks: choice } });
    await context.show('intro');
    await sendKey(producer, 'm1');
    await waitForReplication(context, topic, 1);
    await context.show('copied');
    const fault = context.addFault(HOLD_REPLICATION);
    const sent = sendKey(producer, 'm2');
    await context.eventually(() => context.endOffset(topic) === 2, 'The leader did not append m2.');
    if (choice === '1') await sent;
    await context.show('ahead');
    await killBroker(context, 1, topic);
    context.faults.remove(fault);
    const result = await sent;
    await sendKey(producer, 'm3');
    await waitForReplication(context, topic, 2);
    await context.show('failover');
    await startBroker(context, 1, topic);
    await context.show('back');
    return { result, stored: formatStoredKeys(context, topic).replaceAll(' ', ', ') };
  },
};
