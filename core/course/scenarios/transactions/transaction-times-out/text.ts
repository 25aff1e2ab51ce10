import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C34: {
      statement: 'The coordinator aborts a transaction that does not end within its timeout.',
      note: 'By default, the timeout is 1 minute, may be up to 15 minutes and is checked every 10 seconds. With TV2 (KIP-890), the producer survives only if its next call is abortTransaction(), or a send() that fails and is followed by an abort. commitTransaction() is fatal (InvalidTxnStateException), and so is sendOffsetsToTransaction() (ProducerFencedException). With TV1, every path ends in ProducerFencedException.',
      misconceptions: [
        {
          status: 'false',
          statement: 'A transaction times out after one minute without an update.',
          note: 'The timeout runs from the moment that the first partition is added. Later writes do not restart it.',
        },
        {
          status: 'false',
          check: 'offsets',
          statement: 'ProducerFencedException means that another instance has taken over.',
          note: 'A timeout also raises the epoch, so a producer can receive it although no other instance exists.',
        },
      ],
    },
  },
  title: 'A transaction times out',
  checks: {
    marker: 'Marker (type@offset)',
    epoch: "Marker's epoch (producer's epoch + 1)",
    states: 'States in __transaction_state',
    delivered: 'Records consumed with read_committed',
    abort: ['Next call after the timeout: abortTransaction()', '{0}; a new transaction: {1}'],
    send: ['Next call after the timeout: send()', '{0}; an abort and a new transaction: {1}'],
    commit: ['Next call after the timeout: commitTransaction()', '{0}; an abort and a new transaction: {1}'],
    offsets: [
      'Next call after the timeout, with no other instance: sendOffsetsToTransaction()',
      '{0}; an abort and a new transaction: {1}',
    ],
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C34: {
      statement: '타임아웃 안에 끝나지 않은 트랜잭션은 코디네이터가 중단합니다.',
      note: '기본 설정에서 타임아웃은 1분, 상한은 15분이고 코디네이터가 10초마다 만료 여부를 검사합니다. TV2(KIP-890)에서는 바로 abortTransaction()을 호출하거나, send()가 실패한 뒤 중단할 때만 프로듀서를 계속 쓸 수 있습니다. commitTransaction()은 InvalidTxnStateException, sendOffsetsToTransaction()은 ProducerFencedException으로 실패하며 둘 다 복구할 수 없습니다. TV1에서는 어느 경우든 ProducerFencedException으로 끝납니다.',
      misconceptions: [
        {
          status: 'false',
          statement: '트랜잭션은 1분 동안 상태 갱신이 없으면 타임아웃됩니다.',
          note: '타임아웃은 첫 파티션이 추가된 순간부터 잽니다. 그 뒤에 레코드를 더 써도 다시 재지 않습니다.',
        },
        {
          status: 'false',
          check: 'offsets',
          statement: 'ProducerFencedException은 다른 인스턴스가 작업을 넘겨받았다는 뜻입니다.',
          note: '타임아웃으로도 에포크가 올라가므로, 다른 인스턴스가 없어도 이 예외가 발생할 수 있습니다.',
        },
      ],
    },
  },
  title: '트랜잭션 타임아웃',
  checks: {
    marker: '마커(종류@오프셋)',
    epoch: '마커의 에포크(프로듀서 에포크 + 1)',
    states: '__transaction_state에 기록된 상태',
    delivered: 'read_committed로 읽은 레코드',
    abort: ['타임아웃 뒤 첫 호출이 abortTransaction()일 때', '{0}. 새 트랜잭션: {1}'],
    send: ['타임아웃 뒤 첫 호출이 send()일 때', '{0}. 중단 후 새 트랜잭션: {1}'],
    commit: ['타임아웃 뒤 첫 호출이 commitTransaction()일 때', '{0}. 중단 후 새 트랜잭션: {1}'],
    offsets: [
      '다른 인스턴스 없이, 타임아웃 뒤 첫 호출이 sendOffsetsToTransaction()일 때',
      '{0}. 중단 후 새 트랜잭션: {1}',
    ],
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
