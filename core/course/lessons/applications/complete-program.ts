import type { Lesson, LessonContext } from '#core/lab/runs/lessons/lesson.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { BillingInstance } from '../../steps/billing-instance.ts';
import { rejectProduce } from '../../steps/faults.ts';
import { consumeKeys } from '../../steps/log-contents.ts';
import { expireSession } from '../../steps/timeouts.ts';

const OMITS = ['logEnd', 'consumers', 'producerIds', 'lag'] as const;

const en = {
  title: 'The whole program',
  question: 'Which line protects against which fault?',
  intro:
    'The billing program polls orders, sends their invoices and commits the offsets in the same transaction. After an error it aborts and rewinds. This lesson runs that loop on the built-in client, through four faults. The last page has all of its code, in Java and in Spring Boot.',
  steps: {
    aborted: [
      'An aborted order gets no invoice: read_committed',
      'The shop aborted the transaction that wrote o-0. With isolation.level=read_committed, the program receives only o-1. The default, read_uncommitted, would bill both.',
    ],
    rejected: [
      'A rejected invoice is sent again: rewind()',
      'The broker rejected the first invoice for o-2, so the program aborted. An abort does not move the consumer, so rewind() seeks to the committed offset. The next poll returns o-2 again, with the new order o-3.',
    ],
    crash: [
      'A crash repeats the work, but not the result: sendOffsetsToTransaction()',
      'The program crashed after sending the invoice for o-4. Its restart aborted that invoice. The offset moves only when a transaction commits, so o-4 was read and billed again.',
    ],
    stall: [
      'An instance stalls, and another takes over',
      'billing-1 (PID 1) sent an invoice for o-5 and stalled until the group removed it. billing-2 (PID 2) received the partition and committed its own invoice for o-5. Their transactional.ids differ, so the epoch of billing-1 is still valid.',
    ],
    zombie: [
      'The zombie cannot commit: groupMetadata()',
      'Its offsets carry a group membership that has ended, so sendOffsetsToTransaction() throws {exception}. It aborts its invoice. After four faults, o-1 to o-5 each have exactly one. A stall before the first send() leaves no transaction to time out, so only this line stops that zombie.',
    ],
  },
  prediction: {
    prompt: 'billing-1 wakes up and tries to commit. What happens?',
    options: [
      'It commits a second invoice',
      'The group coordinator rejects its offsets',
      'It fences billing-2',
    ],
  },
  experiment: ['Is every line needed?', 'Remove one, and run the same four faults.'],
  control: 'Removed',
  options: { none: 'Nothing', isolation: 'read_committed', rewind: 'rewind()', metadata: 'groupMetadata()' },
  outcome: 'The committed invoices are for {keys}.',
  takeaway: [
    'Start from a complete program, and test it with faults',
    'In Spring Boot, turning transactions on is not enough. By default, a listener skips an order after a transaction timeout or after ten failed attempts. The second program changes both defaults. Its README lists the lines whose removal Verify cannot detect.',
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '프로그램 전체',
  question: '어느 줄이 어떤 장애를 막을까요?',
  intro:
    'billing 프로그램은 주문을 읽어 청구서를 보내고, 같은 트랜잭션에서 오프셋을 커밋합니다. 오류가 나면 트랜잭션을 중단하고 읽는 위치를 되감습니다. 이 레슨은 내장 클라이언트로 이 루프를 실행하면서 네 가지 장애를 일으킵니다. Java와 Spring Boot 전체 코드는 마지막 페이지에 있습니다.',
  steps: {
    aborted: [
      '중단된 주문에는 청구서를 발행하지 않습니다: read_committed',
      '쇼핑몰이 o-0을 쓴 트랜잭션을 중단했습니다. isolation.level=read_committed이므로 프로그램은 o-1만 받습니다. 기본값인 read_uncommitted였다면 둘 다 청구서를 발행했을 것입니다.',
    ],
    rejected: [
      '거부된 청구서는 다시 보냅니다: rewind()',
      '브로커가 o-2의 첫 청구서를 거부해서 트랜잭션을 중단했습니다. 중단해도 컨슈머의 위치는 그대로이므로 rewind()가 커밋된 오프셋으로 되감습니다. 다음 poll()은 새 주문 o-3과 함께 o-2를 다시 반환합니다.',
    ],
    crash: [
      '죽으면 다시 처리하지만 결과는 하나입니다: sendOffsetsToTransaction()',
      'o-4의 청구서를 보낸 직후 프로그램이 죽었고, 재시작하면서 그 청구서는 중단되었습니다. 오프셋은 트랜잭션이 커밋될 때만 움직이므로 o-4를 다시 읽어 청구서를 발행했습니다.',
    ],
    stall: [
      '한 인스턴스가 멈추고 다른 인스턴스가 넘겨받습니다',
      'billing-1(PID 1)이 o-5의 청구서를 보낸 뒤 멈춰서 그룹에서 제외되었습니다. 파티션을 넘겨받은 billing-2(PID 2)가 o-5의 청구서를 따로 커밋했습니다. 둘은 transactional.id가 다르므로 billing-1의 에포크는 아직 유효합니다.',
    ],
    zombie: [
      '좀비는 커밋하지 못합니다: groupMetadata()',
      '오프셋과 함께 보낸 멤버 정보가 이미 무효이므로 sendOffsetsToTransaction()에서 {exception}이 발생하고, billing-1은 자기 청구서를 중단합니다. 네 번의 장애를 겪고도 o-1부터 o-5까지 청구서는 정확히 하나씩입니다. 첫 send() 전에 멈춘 좀비는 타임아웃될 트랜잭션도 없으므로 이 줄만이 막을 수 있습니다.',
    ],
  },
  prediction: {
    prompt: 'billing-1이 깨어나 커밋을 시도하면 어떻게 될까요?',
    options: ['두 번째 청구서가 커밋된다', '그룹 코디네이터가 오프셋을 거부한다', 'billing-2가 펜싱된다'],
  },
  experiment: ['모든 줄이 꼭 필요할까요?', '하나를 빼고 같은 네 가지 장애를 일으켜 보세요.'],
  control: '뺄 코드',
  options: { ...en.options, none: '없음' },
  outcome: '커밋된 청구서는 {keys}입니다.',
  takeaway: [
    '완성된 프로그램에서 시작하고, 장애를 일으켜 검증하세요',
    'Spring Boot에서는 트랜잭션을 켜는 것만으로 충분하지 않습니다. 기본 설정의 리스너는 트랜잭션이 타임아웃되거나 열 번 실패한 주문을 건너뜁니다. 두 번째 프로그램은 이 두 기본값을 바꿉니다. 빼도 검증에서 드러나지 않는 코드는 README에 정리했습니다.',
  ],
};

/** Runs the example processor's loop through four faults, optionally without one of its safeguards. */
export const completeProgram: Lesson = {
  id: 'complete-program',
  claims: ['C42'],
  figure: { diagram: 'lanes', omits: OMITS },
  control: { options: ['none', 'isolation', 'rewind', 'metadata'], initial: 'none' },
  prediction: { step: 'zombie', answer: 1 },
  expected: { keys: 'o-1, o-2, o-3, o-4, o-5', exception: 'CommitFailedException', pids: '1, 2' },
  text: { en, ko },
  code: [
    { project: 'java-processor', file: 'Billing.java' },
    { project: 'spring-processor', file: 'BillingApplication.java' },
    { project: 'spring-processor', file: 'application.properties' },
  ],
  async run(context, choice) {
    const input = await context.createTopic('orders');
    const output = await context.createTopic('invoices');
    const addOrder = (key: string) =>
      context.lab.writeSeedRecords(input, [{ partition: 0, key, value: key }]);
    const start = (name: string) => new BillingInstance(context, name, choice).start();
    // These steps are about the invoices that were stored.
    const showInvoices = (step: string) =>
      context.show(step, [{ topics: [output] }], { omits: [...OMITS, 'rejections'] });
    await context.show('intro', []);

    await addAbortedOrder(context, input);
    await addOrder('o-1');
    const first = await start('1');
    await processBatch(first);
    await context.show('aborted');

    rejectProduce(context, first.clientId, { number: 1, error: 'INVALID_RECORD' });
    await addOrder('o-2');
    await processBatch(first);
    await addOrder('o-3');
    await processBatch(first);
    await context.show('rejected');

    await addOrder('o-4');
    await first.sendInvoices();
    await first.crash();
    const restarted = await start('1');
    await processBatch(restarted);
    await showInvoices('crash');

    await addOrder('o-5');
    await restarted.sendInvoices();
    expireSession(context, restarted.clientId);
    await processBatch(await start('2'));
    await showInvoices('stall');
    const exception = await restarted.commit();
    await showInvoices('zombie');
    return {
      exception,
      keys: (await consumeKeys(context, output, 'read_committed')).join(', '),
      pids: [...new Set(context.batches(output, 0).map(({ producerId }) => producerId))].join(', '),
    };
  },
};

async function processBatch(instance: BillingInstance): Promise<void> {
  await instance.sendInvoices();
  await instance.commit();
}

async function addAbortedOrder(context: LessonContext, topic: string): Promise<void> {
  const shop = context.createProducer({ 'client.id': 'shop', 'transactional.id': 'shop' });
  await shop.initTransactions();
  shop.beginTransaction();
  await shop.send({ topic, key: 'o-0', value: 'o-0' });
  await shop.abortTransaction();
}
