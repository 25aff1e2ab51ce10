import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { formatStoredKeys } from '../../steps/log-contents.ts';
import { createReplicatedTopic, killBroker, sendKey } from '../../steps/replication-helpers.ts';

const en = {
  title: 'Too few replicas',
  question: 'How many copies does acks=all guarantee?',
  intro:
    'acks=all waits for the in-sync replicas, and a broker that fails drops out of that set. So "all" can shrink. The topic setting min.insync.replicas, here 2, is the smallest set that is acceptable. Record m1 is on all three brokers.',
  steps: {
    two: [
      'One broker fails, and writing continues',
      'Broker 3 leaves the ISR. m2 is acknowledged as soon as the two remaining replicas have it. This producer has retries=0, so any failure shows at once.',
    ],
    one: [
      'The leader rejects m3 instead of keeping the only copy',
      'The ISR is now smaller than the minimum, so the producer gets NOT_ENOUGH_REPLICAS and m3 is not stored.',
    ],
  },
  prediction: {
    prompt: 'Broker 2 fails too, and the producer sends m3. What does the leader do?',
    options: ['It rejects m3', 'It stores m3 and sends an ACK', 'It stores m3 and delays the ACK'],
  },
  experiment: [
    'Why not a minimum of 1, or of 3?',
    'The same two brokers fail. See which records are accepted, and how many copies each has.',
  ],
  control: 'min.insync.replicas',
  outcome:
    'The leader holds {stored}. {rejected, plural, =0 {Record m3 was acknowledged with a single copy} one {Record m3 was rejected} other {m2 and m3 were rejected: one failure stopped all writes}}.',
  verdicts: {
    correct: 'No ACK for a single copy',
    singleCopy: 'm3 has only one copy',
    unavailable: 'One failure stops all writes',
  },
  takeaway: [
    'Combine three replicas, a minimum of two, and acks=all',
    'One broker can then fail without stopping writes or losing an acknowledged record. The default minimum is 1, so you must set it yourself.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '레플리카가 모자랄 때',
  question: 'acks=all은 복사본을 몇 개나 보장할까요?',
  intro:
    "acks=all이면 리더는 ISR 전체에 복제되기를 기다립니다. 그런데 죽은 브로커는 ISR에서 빠집니다. 즉 '전체'가 줄어들 수 있습니다. 토픽 설정 min.insync.replicas는 허용할 수 있는 ISR의 최소 크기이며 여기서는 2입니다. 레코드 m1은 세 브로커에 모두 저장되어 있습니다.",
  steps: {
    two: [
      '브로커 하나가 죽어도 쓰기는 계속됩니다',
      '브로커 3이 ISR에서 빠집니다. 남은 두 레플리카에 m2가 저장되면 리더가 바로 ACK를 보냅니다. 전송 실패가 바로 드러나도록 프로듀서는 retries=0으로 설정했습니다.',
    ],
    one: [
      '혼자 남은 리더는 m3을 거부합니다',
      'ISR이 최소 크기보다 작으므로 m3은 저장되지 않고 프로듀서는 NOT_ENOUGH_REPLICAS 오류를 받습니다.',
    ],
  },
  prediction: {
    prompt: '브로커 2도 죽은 뒤 m3을 보내면 리더는 어떻게 할까요?',
    options: ['거부한다', '저장하고 ACK를 보낸다', '저장하고 ACK를 미룬다'],
  },
  experiment: [
    'min.insync.replicas가 1이나 3이면 어떨까요?',
    '이번에도 브로커 두 대가 죽습니다. 어떤 레코드가 저장되고 복사본은 몇 개인지 확인해 보세요.',
  ],
  control: 'min.insync.replicas',
  outcome:
    '리더에 저장된 레코드는 {stored}입니다. {rejected, plural, =0 {m3이 리더에만 저장되었는데도 프로듀서는 ACK를 받았습니다} one {m3은 거부되었습니다} other {이 설정에서는 브로커가 한 대만 죽어도 쓰기가 실패하므로 m2와 m3이 모두 거부되었습니다}}.',
  verdicts: {
    correct: '복사본이 하나면 ACK하지 않음',
    singleCopy: 'm3의 복사본이 하나뿐',
    unavailable: '한 대 장애로 쓰기 중단',
  },
  takeaway: [
    '레플리카는 3개, 최소 ISR은 2, acks는 all로 설정하세요',
    '이렇게 설정하면 브로커 한 대가 죽어도 쓰기를 계속할 수 있고, ACK를 받은 레코드도 유실되지 않습니다. min.insync.replicas의 기본값은 1이므로 직접 설정해야 합니다.',
  ],
};

/** Writes with acks=all while the followers fail one by one. */
export const minInsyncReplicas: Lesson = {
  id: 'min-insync-replicas',
  claims: [],
  figure: { diagram: 'replicas', omits: ['elr'] },
  control: { options: ['1', '2', '3'], initial: '2' },
  cluster: () => ({ brokerCount: 3 }),
  prediction: { step: 'one', answer: 0 },
  expected: { stored: 'm1, m2', result: 'NOT_ENOUGH_REPLICAS' },
  judge: ({ stored }) => {
    if (String(stored).includes('m3')) return 'singleCopy';
    return String(stored).includes('m2') ? 'correct' : 'unavailable';
  },
  text: { en, ko },
  code: [
    { paste: 'min-insync-replicas', program: 'producer', place: 'send', marked: ['min.insync.replicas'] },
  ],
  async run(context, choice) {
    const topic = await createReplicatedTopic(context, 'orders', { minIsr: choice });
    // Without retries, send() reports a rejection at once instead of after delivery.timeout.ms.
    const producer = await context.startReadyProducer({
      name: 'producer',
      topic,
      config: { acks: 'all', retries: '0' },
    });
    await sendKey(producer, 'm1');
    await context.show('intro');
    await killBroker(context, 3, topic);
    const earlierResult = await sendKey(producer, 'm2');
    await context.show('two');
    await killBroker(context, 2, topic);
    const result = await sendKey(producer, 'm3');
    await context.show('one');
    const rejected = [earlierResult, result].filter((error) => error !== 'NONE').length;
    return { result, rejected, stored: formatStoredKeys(context, topic).replaceAll(' ', ', ') };
  },
};
