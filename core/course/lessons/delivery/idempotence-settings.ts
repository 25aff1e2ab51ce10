import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { catchFailure } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { sendRecord } from '../../steps/delivery-helpers.ts';
import { loseNextAck } from '../../steps/faults.ts';
import { ORDER_RECORD } from '../../steps/producer-helpers.ts';

const en = {
  title: 'Conflicting settings',
  question: 'Idempotence is the default. Can you rely on that?',
  intro:
    'Kafka can keep copies of a partition on several brokers. With acks=all, the default, the leader waits for the copies before it sends an ACK; with acks=1, it does not. Idempotence requires acks=all. Someone sets acks=1 for speed, and nothing else.',
  steps: {
    lost: [
      'The producer starts, with idempotence turned off',
      'Its request has no PID and no sequence number. There was no error, only one INFO line in its log: “{logLine}” Now an ACK is lost.',
    ],
    retry: [
      'The duplicates are back',
      'The broker cannot recognise the retry, and stores the order again. acks=0 and retries=0 turn idempotence off just as silently.',
    ],
  },
  prediction: {
    prompt: 'What happens when the producer starts with acks=1?',
    options: ['It fails with an error', 'It uses acks=all anyway', 'It runs without idempotence'],
  },
  experiment: [
    'How can you make the conflict visible?',
    'Ask for idempotence explicitly as well as for acks=1, or go back to the defaults.',
  ],
  control: 'Settings',
  options: { default: 'Defaults', implicit: 'acks=1', explicit: 'acks=1, enable.idempotence=true' },
  outcome:
    '{error, select, NONE {The producer started, and the order is stored {copies, plural, one {once} =2 {twice} other {# times}}.} other {The producer did not start, so nothing was sent. {error}: {message}}}',
  takeaway: [
    'Set enable.idempotence=true, although it is the default',
    'A conflicting setting then stops the producer at start-up with a ConfigException, instead of causing duplicates months later.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '멱등성과 충돌하는 설정',
  question: '멱등성은 기본으로 켜져 있으니 안심해도 될까요?',
  intro:
    'Kafka는 파티션의 복사본을 여러 브로커에 둘 수 있습니다. 기본값인 acks=all에서는 리더가 복제 완료를 기다린 뒤 ACK를 보내고, acks=1에서는 기다리지 않습니다. 멱등성에는 acks=all이 필요한데, 누군가 속도를 높이려고 acks=1만 설정했습니다.',
  steps: {
    lost: [
      '프로듀서는 멱등성이 꺼진 채 시작됩니다',
      '요청에 PID도 시퀀스 번호도 없습니다. 오류 없이 INFO 로그 한 줄(“{logLine}”)만 남습니다. 이 상태에서 ACK가 유실됩니다.',
    ],
    retry: [
      '중복이 다시 생깁니다',
      '브로커는 재전송인지 구분하지 못해 주문을 또 저장합니다. acks=0이나 retries=0으로 설정해도 이렇게 오류 없이 멱등성이 꺼집니다.',
    ],
  },
  prediction: {
    prompt: 'acks=1로 프로듀서를 시작하면 어떻게 될까요?',
    options: ['오류가 나며 시작하지 못한다', '설정을 무시하고 acks=all로 동작한다', '멱등성 없이 동작한다'],
  },
  experiment: [
    '설정 충돌을 바로 알아챌 방법은 없을까요?',
    'acks=1은 그대로 두고 멱등성을 명시적으로 켜 보세요. 기본 설정과도 비교해 보세요.',
  ],
  control: '설정',
  options: { default: '기본값', implicit: 'acks=1', explicit: 'acks=1, enable.idempotence=true' },
  outcome:
    '{error, select, NONE {프로듀서가 시작되었고 주문은 {copies, plural, one {한 번} =2 {두 번} other {#번}} 저장되었습니다.} other {프로듀서가 시작되지 않아 아무것도 보내지 않았습니다. {error}: {message}}}',
  takeaway: [
    '기본값이더라도 enable.idempotence=true를 명시하세요',
    '멱등성을 명시적으로 켜 두면 충돌하는 설정이 있을 때 시작 단계에서 ConfigException이 발생합니다. 오류를 바로 확인하는 편이 몇 달 뒤에 중복을 발견하는 것보다 훨씬 낫습니다.',
  ],
};

/** Starts a producer whose acks setting may conflict with idempotence, and loses an ACK. */
export const idempotenceSettings: Lesson = {
  id: 'idempotence-settings',
  claims: ['C26', 'C27'],
  figure: { diagram: 'sequence' },
  control: { options: ['default', 'implicit', 'explicit'], initial: 'implicit' },
  prediction: { step: 'lost', answer: 2 },
  expected: { copies: 2, error: 'NONE' },
  text: { en, ko },
  code: [
    { paste: 'idempotence-settings', program: 'producer', place: 'settings', marked: ['enable.idempotence'] },
  ],
  async run(context, choice) {
    const topic = await context.createTopic('orders');
    const config = {
      ...(choice !== 'default' && { acks: '1' }),
      ...(choice === 'explicit' && { 'enable.idempotence': 'true' }),
    };
    const { process, ready } = await context.startProducer({ name: 'producer', topic, config });
    await context.show('intro', []);
    const failure = await catchFailure(ready);
    if (failure === undefined) {
      loseNextAck(context, process.clientId);
      await sendRecord(context, process, ORDER_RECORD);
      await context.showRequest('lost', 'Produce');
    }
    await context.show('retry');
    return {
      error: failure?.exception ?? failure?.code ?? 'NONE',
      message: failure?.exceptionMessage ?? '',
      logLine: process.configNotes.join(' '),
      copies: context.endOffset(topic),
    };
  },
};
