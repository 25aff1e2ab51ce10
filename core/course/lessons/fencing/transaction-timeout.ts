import type { Lesson } from '#core/lab/runs/lessons/lesson.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import { skipToTransactionTimeout } from '#core/lab/sandbox/skip-time.ts';
import type { LessonText } from '#core/lab-api/views/lesson-views.ts';
import { findException, sendInvoices, startBilling } from '../../steps/billing-loop.ts';
import { addOrders } from '../../steps/consumer-program.ts';
import { createOrders, getEpoch, waitForCompletion } from '../../steps/transaction-helpers.ts';

const en = {
  title: 'The transaction timeout',
  question: 'What happens to a producer that is only slow?',
  intro:
    'A, the only instance of billing, has written an invoice in a transaction, and is now waiting for a slow service. A transaction may stay open for transaction.timeout.ms, here 10 seconds, counted from its first write. Further writes do not extend that time. This lesson uses TV2, the default since Kafka 4.0.',
  steps: {
    timeout: [
      'The coordinator aborts the transaction and raises the epoch to 1',
      'It cannot tell a slow producer from a dead one, so it does what it would do for a replacement. A is not notified and still holds epoch 0.',
    ],
    next: [
      'The call throws {exception}, although no other instance exists',
      'The group coordinator, which stores the offsets, checks with the transaction coordinator, which rejects the old epoch as it would a zombie’s. The client reports that as fencing. This exception is fatal: abortTransaction() throws it too, and the producer can only be closed.',
    ],
  },
  prediction: {
    prompt: 'The program continues with sendOffsetsToTransaction(). What happens?',
    options: [
      'It throws ProducerFencedException',
      'It throws TimeoutException',
      'It succeeds in a new transaction',
    ],
  },
  experiment: [
    'Is every call fatal after a timeout?',
    'Choose another call. If it fails, the program tries abortTransaction(). With TV1, all three end the producer.',
  ],
  control: 'Next call',
  options: { offsets: 'sendOffsetsToTransaction()', commit: 'commitTransaction()', send: 'send()' },
  outcome:
    'The call failed with {exception}. {abort, select, NONE {The abort succeeded, so the producer can continue} other {The abort failed too, so the producer must be closed}}.',
  labels: { waiting: 'waiting for a slow service', failed: '{call} failed with {exception}' },
  verdicts: { correct: 'The producer can continue', fatal: 'The producer must be closed' },
  takeaway: [
    'Try to abort, and exit if that fails',
    'The exception does not show whether a replacement exists, so give each running instance its own transactional.id. A restart then fences no other instance, and resumes at the committed offsets. Never catch ProducerFencedException and keep polling: that producer can never commit again.',
  ],
  table: [
    ['', 'transactional.id', 'PID', 'Epoch'],
    ['Set by', 'You', 'The broker', 'The transaction coordinator'],
    [
      'Identifies',
      'A producer across restarts',
      'The producer of each batch',
      'The current holder of the PID',
    ],
    [
      'After a restart',
      'The same, if you keep it',
      'The same with the same transactional.id, otherwise new',
      'Higher with the same transactional.id',
    ],
    [
      'Also changes',
      'Never',
      'When the epoch runs out, or the unused ID expires',
      'At a timeout, and with TV2 at every commit or abort',
    ],
    [
      'Used to',
      'Find and abort an unfinished transaction',
      'Detect a retry, with the sequence number',
      'Reject a zombie',
    ],
  ],
} satisfies LessonText;

const ko: typeof en = {
  title: '트랜잭션 타임아웃',
  question: '죽은 게 아니라 느릴 뿐인 프로듀서는 어떻게 될까요?',
  intro:
    '하나뿐인 billing 인스턴스 A가 트랜잭션 안에서 청구서를 쓴 뒤, 느린 외부 서비스를 기다리고 있습니다. 트랜잭션은 첫 쓰기부터 transaction.timeout.ms(여기서는 10초) 동안만 열어 둘 수 있고, 계속 쓴다고 이 시간이 늘어나지는 않습니다. 이 레슨은 Kafka 4.0부터 기본값인 TV2를 씁니다.',
  steps: {
    timeout: [
      '코디네이터가 트랜잭션을 중단하고 에포크를 1로 올립니다',
      '코디네이터는 느린 프로듀서와 죽은 프로듀서를 구분하지 못하므로, 타임아웃도 프로듀서 교체와 똑같이 처리합니다. A는 이 사실을 모른 채 여전히 에포크 0을 사용합니다.',
    ],
    next: [
      '다른 인스턴스가 없는데도 {exception}이 발생합니다',
      '오프셋을 저장하는 그룹 코디네이터는 트랜잭션 코디네이터에 확인한 뒤, 에포크가 낮은 A의 요청을 거부합니다. 클라이언트는 자신이 펜싱되었다고 판단합니다. 이 예외는 복구할 수 없습니다. abortTransaction()도 같은 예외를 던지므로 프로듀서를 닫아야 합니다.',
    ],
  },
  prediction: {
    prompt: '프로그램이 이어서 sendOffsetsToTransaction()을 호출하면 어떻게 될까요?',
    options: [
      'ProducerFencedException이 발생한다',
      'TimeoutException이 발생한다',
      '새 트랜잭션에서 성공한다',
    ],
  },
  experiment: [
    '타임아웃 뒤에 복구할 수 있는 호출도 있을까요?',
    '다른 호출을 골라 보세요. 호출이 실패하면 프로그램은 abortTransaction()을 시도합니다. TV1에서는 어느 호출에서 실패하든 복구할 수 없습니다.',
  ],
  control: '다음 호출',
  options: en.options,
  outcome:
    '호출은 {exception}으로 실패했습니다. {abort, select, NONE {트랜잭션 중단에는 성공했으므로 프로듀서를 계속 쓸 수 있습니다} other {트랜잭션 중단도 실패했으므로 프로듀서를 닫아야 합니다}}.',
  labels: { waiting: '느린 서비스를 기다리는 중', failed: '{call} 실패: {exception}' },
  verdicts: { correct: '프로듀서 계속 사용 가능', fatal: '프로듀서를 닫아야 함' },
  takeaway: [
    '트랜잭션 중단마저 실패하면 프로세스를 종료하세요',
    '예외만으로는 교체되었는지 알 수 없으므로 transactional.id는 실행 중인 인스턴스마다 하나씩 두세요. 그러면 재시작해도 다른 인스턴스를 펜싱하지 않고 커밋된 오프셋부터 다시 읽습니다. ProducerFencedException을 잡고 계속 poll()하면 안 됩니다. 그 프로듀서는 다시는 커밋할 수 없습니다.',
  ],
  table: [
    ['', 'transactional.id', 'PID', '에포크'],
    ['정하는 쪽', '개발자', '브로커', '트랜잭션 코디네이터'],
    [
      '가리키는 것',
      '재시작해도 변하지 않는 논리적 프로듀서',
      '각 배치를 쓴 프로듀서',
      '지금 그 PID를 쓰는 인스턴스',
    ],
    [
      '재시작하면',
      '설정을 유지하면 그대로',
      'transactional.id가 같으면 유지, 다르면 새로 발급',
      'transactional.id가 같으면 증가',
    ],
    [
      '그 밖에 바뀔 때',
      '없음',
      '에포크가 소진되거나 오래 쓰지 않은 ID가 만료될 때',
      '타임아웃될 때, TV2에서는 커밋하거나 중단할 때마다',
    ],
    ['용도', '끝나지 않은 트랜잭션을 찾아 중단', '시퀀스 번호와 조합해 재전송 감지', '좀비 차단'],
  ],
};

/** Lets the transaction of a live producer time out, and then makes one more call. */
export const transactionTimeout: Lesson = {
  id: 'transaction-timeout',
  claims: ['C34'],
  figure: { diagram: 'system', omits: ['consumers', 'lag', 'rejections'], showsState: true },
  control: { options: ['offsets', 'commit', 'send'], initial: 'offsets' },
  prediction: { step: 'next', answer: 0 },
  expected: { epoch: 1, exception: 'ProducerFencedException', abort: 'ProducerFencedException' },
  text: { en, ko },
  actions: { timeout: ['skipToTimeout'] },
  code: [
    {
      project: 'java-processor',
      file: 'Billing.java',
      methods: ['processBatch'],
      block: 'try {',
      marked: ['abortTransaction'],
    },
  ],
  judge: ({ abort }) => (abort === 'NONE' ? 'correct' : 'fatal'),
  async run(context, choice) {
    await context.createTopic('orders');
    const panels = [{ topics: [await context.createTopic('invoices')] }];
    await addOrders(context, 0, 'o-1');
    const processor = await startBilling(context, { transactionalId: 'billing' });
    const { process } = processor;
    const programs = [{ clientId: process.clientId, note: context.label('waiting') }];
    await sendInvoices(processor, await processor.receive());
    await context.show('intro', panels, { programs });
    await skipToTransactionTimeout(context.lab, 'billing');
    await waitForCompletion(context, process, 'CompleteAbort');
    const epoch = getEpoch(context, 'billing');
    await context.show('timeout', panels, { programs });
    const call = choice as keyof typeof en.options;
    const exception = await findException(
      {
        offsets: () => processor.call({ name: 'sendOffsets', omitsMember: false }),
        commit: () => process.command({ kind: 'commit' }),
        send: () => send(process, createOrders(0, 'o-2')),
      }[call](),
    );
    const note = context.label('failed', { call: en.options[call], exception });
    await context.show('next', panels, { programs: [{ clientId: process.clientId, note, isFault: true }] });
    return { epoch, exception, abort: await findException(process.command({ kind: 'abort' })) };
  },
};
