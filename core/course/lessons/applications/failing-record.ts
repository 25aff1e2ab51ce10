import type { PolledRecord } from '#core/lab/clients/producers/producer-messages.ts';
import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { compareRows } from '../../steps/compare-rows.ts';
import { addOrders, ConsumerProgram, getCommittedOffset } from '../../steps/consumer-program.ts';
import { consumeKeys } from '../../steps/log-contents.ts';
import { createOrders } from '../../steps/transaction-helpers.ts';

const ORDERS = ['o-1', 'o-2', 'o-3'];
const BAD_ORDER = 'o-2';
const DEAD_LETTERS = 'orders-dlt';
/** The attempts of Spring Kafka's `DefaultErrorHandler`. */
const ATTEMPTS_MAX = 10;
/** The lesson stops watching a consumer that retries for ever after this many attempts. */
const ATTEMPTS_SHOWN = 15;

const en = {
  title: 'The record that always fails',
  question: 'What if the listener throws for one order, every time?',
  intro:
    'Three orders wait in one partition. o-2 breaks a business rule, so the listener will throw an exception whenever it gets it. Such a record is called a poison pill. The consumer handles failures as Spring Boot does by default.',
  steps: {
    fail: [
      'o-2 fails, and the consumer seeks back to it',
      'It commits the offset after o-1, and moves its position to o-2, so that the next poll() returns it again. That is the right response to a transient failure, such as a database outage.',
    ],
    retry: [
      'Every retry fails, and o-3 waits',
      'A group has one committed offset per partition. It cannot mark o-3 as done and leave o-2 open, so o-2 blocks all the orders after it.',
    ],
    skip: [
      'After {attempts} attempts, o-2 is skipped',
      'Spring logs the exception and commits the next offset. o-3 is billed, but o-2 never is, and the lag is 0. The attempts have no pause between them, so a short database outage loses good orders in the same way.',
    ],
  },
  prediction: {
    prompt: 'The next attempt fails too. What does Spring do by default?',
    options: ['It keeps retrying', 'It skips o-2', 'It stops the application'],
  },
  experiment: [
    'What else can the consumer do?',
    'Retry for ever, or first copy the record to a dead-letter topic, where it can be inspected and sent again.',
  ],
  control: 'After ten attempts',
  options: { skip: 'Skip', block: 'Keep retrying', deadLetter: 'Dead-letter topic' },
  labels: {
    consumer: 'Billing consumer',
    failed: 'o-2 failed on attempt {attempts}; seek() back',
    skip: 'skipped o-2 after {attempts} attempts',
    deadLetter: 'sent o-2 to orders-dlt',
  },
  outcome:
    'The invoices are for {keys}. The committed offset is {offset}{deadLetters, plural, =0 {} other {, and orders-dlt holds o-2}}.',
  verdicts: { correct: 'No order is lost or blocked', lost: 'o-2 is lost', blocked: 'o-3 waits for ever' },
  takeaway: [
    'Retry a transient failure, and dead-letter a record that can never succeed',
    'The type of the exception tells them apart. A dead-letter topic (DLT) is an ordinary topic: create it, and alert on its records. Later records with the same key overtake a dead letter. A record that cannot be deserialized never reaches the listener: poll() throws RecordDeserializationException each time, and the partition is blocked.',
  ],
  table: [
    ['', 'The failing record', 'The records after it', 'Use it for'],
    ['Keep retrying', 'Is processed if the failure passes', 'Wait', 'An outage or a timeout'],
    ['Skip', 'Is lost', 'Continue', 'Data that you can afford to lose'],
    ['Dead-letter topic', 'Is kept for later', 'Continue', 'A record that can never succeed'],
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '항상 실패하는 레코드',
  question: '특정 주문에서 리스너가 매번 예외를 던지면 어떻게 될까요?',
  intro:
    '파티션 하나에 주문 세 건이 있습니다. o-2는 업무 규칙에 어긋나서 처리할 때마다 리스너에서 예외가 발생합니다. 이런 레코드를 포이즌 필(poison pill)이라고 합니다. 이 컨슈머는 Spring Boot의 기본 설정과 같은 방식으로 실패를 처리합니다.',
  steps: {
    fail: [
      'o-2 처리에 실패하면 컨슈머는 읽기 위치를 o-2로 되돌립니다',
      '컨슈머가 o-1까지 오프셋을 커밋하고 seek()로 읽기 위치를 옮기므로 다음 poll()이 o-2를 다시 반환합니다. DB 장애처럼 일시적인 실패에는 이렇게 재시도하는 것이 맞습니다.',
    ],
    retry: [
      '재시도가 계속 실패하는 동안 o-3은 처리되지 못합니다',
      '커밋된 오프셋은 파티션마다 하나뿐입니다. o-2를 남겨 둔 채 o-3만 끝났다고 표시할 수 없으므로, o-2 뒤의 주문은 모두 처리가 밀립니다.',
    ],
    skip: [
      '처리에 {attempts}번 실패하면 컨슈머는 o-2를 건너뜁니다',
      'Spring은 예외를 로그에 남기고 다음 오프셋을 커밋합니다. o-3은 처리되지만 o-2의 청구서는 끝내 발행되지 않습니다. 그런데도 컨슈머 랙은 0입니다. 시도 사이에 대기 시간이 없어서 짧은 DB 장애에도 정상 주문이 이렇게 유실됩니다.',
    ],
  },
  prediction: {
    prompt: '재시도도 실패합니다. 기본 설정에서 Spring은 어떻게 할까요?',
    options: ['계속 재시도한다', 'o-2를 건너뛴다', '애플리케이션을 멈춘다'],
  },
  experiment: [
    '다른 방법은 없을까요?',
    '컨슈머가 무한히 재시도하도록, 또는 실패한 레코드를 데드 레터 토픽에 복사하고 넘어가도록 바꿔 보세요. 복사한 레코드는 나중에 확인하고 다시 보낼 수 있습니다.',
  ],
  control: '열 번 실패한 뒤',
  options: { skip: '건너뛰기', block: '계속 재시도', deadLetter: '데드 레터 토픽' },
  labels: {
    consumer: '청구 컨슈머',
    failed: 'o-2 처리 {attempts}회 실패, seek()로 되돌림',
    skip: '{attempts}번 실패한 o-2를 건너뜀',
    deadLetter: 'o-2를 orders-dlt로 보냄',
  },
  outcome:
    '청구된 주문은 {keys}이고, 커밋된 오프셋은 {offset}입니다.{deadLetters, plural, =0 {} other { o-2는 orders-dlt에 있습니다.}}',
  verdicts: { correct: '유실도 정체도 없음', lost: 'o-2 유실', blocked: 'o-3 무한 대기' },
  takeaway: [
    '일시적인 실패는 재시도하고, 처리할 수 없는 레코드는 데드 레터 토픽으로 보내세요',
    '두 경우는 예외 타입으로 구분합니다. 데드 레터 토픽(DLT)도 일반 토픽이니 미리 만들고 유입 알림을 설정하세요. DLT로 보낸 레코드보다 같은 키의 후속 레코드가 먼저 처리됩니다. 역직렬화에 실패하면 리스너 호출 전에 poll()이 매번 RecordDeserializationException을 던져 파티션 처리가 멈춥니다.',
  ],
  table: [
    ['', '실패한 레코드', '그 뒤의 레코드', '알맞은 경우'],
    ['계속 재시도', '장애가 끝나면 처리', '대기', '장애나 타임아웃'],
    ['건너뛰기', '유실', '계속 처리', '유실되어도 되는 데이터'],
    ['데드 레터 토픽', '따로 보관', '계속 처리', '처리할 수 없는 레코드'],
  ],
};

/** Retries a record as Spring Kafka's `DefaultErrorHandler` does, and then skips it, keeps retrying or writes a dead letter. */
export const failingRecord: Lesson = {
  id: 'failing-record',
  claims: [],
  figure: { diagram: 'system', omits: ['consumers', 'groupCoordinator', 'producerIds', 'lag'] },
  control: { options: ['skip', 'block', 'deadLetter'], initial: 'skip' },
  prediction: { step: 'skip', answer: 1 },
  expected: { attempts: ATTEMPTS_MAX, keys: 'o-1, o-3', offset: 3 },
  text: { en, ko },
  code: [
    {
      project: 'spring-outbox',
      file: 'InvoiceListener.java',
      methods: ['handleFailures'],
      marked: ['UNLIMITED_ATTEMPTS', 'addNotRetryable'],
    },
  ],
  judge({ offset, deadLetters }) {
    if (offset !== ORDERS.length) return 'blocked';
    return deadLetters === 0 ? 'lost' : 'correct';
  },
  async run(context, choice) {
    await context.createTopic('orders');
    if (choice === 'deadLetter') await context.createTopic(DEAD_LETTERS);
    await addOrders(context, 0, ...ORDERS);
    const consumer = await ConsumerProgram.start(context, {
      topic: context.topics.at(-1) ?? '',
      consumerConfig: { 'max.poll.records': '1' },
    });
    const invoices: string[] = [];
    let attempts = 0;
    const show = (step: string, label?: string, expected = invoices) => {
      const program = {
        clientId: consumer.process.clientId,
        title: context.label('consumer'),
        note: label === undefined ? undefined : context.label(label, { attempts }),
        isFault: label !== 'deadLetter',
      };
      const tables = [{ name: 'invoices', rows: compareRows(invoices, expected) }];
      return context.show(step, [{}], { programs: [program], databases: [{ column: 'consumers', tables }] });
    };
    /** Returns false if the record must be fetched again. */
    const handle = async ({ key }: PolledRecord): Promise<boolean> => {
      if (key !== BAD_ORDER) return invoices.push(key) > 0;
      if (++attempts < ATTEMPTS_MAX || choice === 'block') return false;
      if (choice === 'deadLetter') await send(consumer.process, createOrders(0, key));
      return true;
    };
    const pollUntil = async (isDone: () => boolean): Promise<void> => {
      while (!isDone()) {
        for (const record of await consumer.receive())
          if (!(await handle(record))) await consumer.call({ name: 'seek', ...record });
        await consumer.call({ name: 'commitSync' });
      }
    };

    await show('intro');
    await pollUntil(() => attempts === 1);
    await show('fail', 'failed');
    await pollUntil(() => attempts === ATTEMPTS_MAX - 1);
    await show('retry', 'failed');
    await pollUntil(() => attempts === ATTEMPTS_SHOWN || getCommittedOffset(context) === ORDERS.length);
    const parked = choice === 'deadLetter' ? await consumeKeys(context, DEAD_LETTERS, 'read_committed') : [];
    const expected = ORDERS.filter((id) => !parked.includes(id));
    await show('skip', choice === 'block' ? 'failed' : choice, expected);
    return {
      attempts,
      keys: invoices.join(', '),
      offset: getCommittedOffset(context),
      deadLetters: parked.length,
    };
  },
};
