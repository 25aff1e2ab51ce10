import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C41: {
      statement:
        'A Produce request contains the producer ID, epoch and sequence number, but not the transactional.id.',
      short: 'Produce has no transactional.id',
      note: 'This is true only of the record batch. The request has had a transactionalId field since 0.11 (Produce v3). It is used for authorisation, for verifying the transaction (3.6) and for adding the partition (4.0).',
    },
  },
  title: 'The contents of a Produce request',
  intro: 'The bytes of a Produce request and of its stored batch are searched for the transactional.id.',
  result:
    'The transactional.id is in the request ({requestBytes} B), but not in the stored batch ({batchBytes} B).',
  cause:
    'Only the batch lacks the ID. The request contains it so that the leader can verify the transaction.',
  keywords: ['Produce request', 'transactional.id', 'batch header', 'PID', 'epoch', 'sequence number'],
  parameters: { id: 'Suffix of the transactional.id' },
  observation:
    'A longer ID enlarges the request ({requestBytes} B), but not the stored batch ({batchBytes} B).',
  stepLabels: { produce: 'Send records', frame: 'Request', batch: 'Stored batch' },
  steps: {
    produce: 'A producer sends two records in a transaction with Produce v{version}.',
    frame: 'In the request, {id} starts at byte {at}, before the batch.',
    batch: 'The stored batch has no transactional.id. Select it to see its bytes.',
  },
  checks: {
    version: 'Produce version (12 and later add the partition)',
    field: 'transactionalId field of the request',
    place: 'Byte position of the ID in the request (before the batch)',
    notInBatch: 'Byte position of the ID in the batch (−1: not found)',
    sent: 'Batch header in the request',
    numbers: 'Batch header in the log',
  },
  question: {
    prompt: 'A transactional producer sends a batch. Where does its transactional.id appear?',
    options: {
      neither: {
        label: 'In neither the request nor the batch',
        reason: 'Produce has had a transactionalId field since v3.',
      },
      request: {
        label: 'Only in the request',
        reason: 'The field precedes the batch and is not stored with it.',
      },
      both: { label: 'In both', reason: 'A batch identifies its producer by PID and epoch.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C41: {
      statement: 'Produce 요청에는 프로듀서 ID, 에포크, 시퀀스 번호만 있고 transactional.id는 없습니다.',
      short: 'Produce에는 transactional.id가 없음',
      note: '레코드 배치에만 맞는 설명입니다. 요청에는 0.11(Produce v3)부터 transactionalId 필드가 있으며, 권한 확인, 트랜잭션 검증(3.6), 파티션 추가(4.0)에 쓰입니다.',
    },
  },
  title: 'Produce 요청의 내용',
  intro: 'Produce 요청과 저장된 배치의 바이트에서 transactional.id를 찾습니다.',
  result: 'transactional.id는 요청({requestBytes} B)에는 있지만 저장된 배치({batchBytes} B)에는 없습니다.',
  cause: '강의의 설명은 배치에만 맞습니다. 요청에 담긴 ID는 리더가 트랜잭션을 검증할 때 사용합니다.',
  keywords: ['Produce 요청', '메시지 전송', '배치 헤더', '트랜잭션 ID', '시퀀스 번호'],
  parameters: { id: 'transactional.id의 접미사' },
  observation: 'ID가 길어지면 요청({requestBytes} B)만 커지고 저장된 배치({batchBytes} B)는 그대로입니다.',
  stepLabels: { produce: '레코드 전송', frame: '요청', batch: '저장된 배치' },
  steps: {
    produce: '트랜잭션 안에서 Produce v{version} 요청으로 레코드 2개를 보냅니다.',
    frame: '요청에서 ID({id})는 배치보다 앞인 {at}번 바이트에서 시작합니다.',
    batch: '저장된 배치에는 transactional.id가 없습니다. 배치를 선택하면 바이트를 볼 수 있습니다.',
  },
  checks: {
    version: 'Produce 버전(12부터 파티션 자동 추가)',
    field: '요청의 transactionalId 필드',
    place: '요청 내 ID의 바이트 위치(배치보다 앞)',
    notInBatch: '배치 내 ID의 바이트 위치(−1은 없음)',
    sent: '요청에 담긴 배치 헤더',
    numbers: '로그에 저장된 배치 헤더',
  },
  question: {
    prompt: '트랜잭션 프로듀서가 배치를 보낼 때 transactional.id는 어디에 들어 있을까요?',
    options: {
      neither: {
        label: '요청에도 배치에도 없다',
        reason: 'Produce 요청에는 v3부터 transactionalId 필드가 있습니다.',
      },
      request: {
        label: '요청에만 있다',
        reason: '이 필드는 배치 앞에 있으며 배치와 함께 저장되지 않습니다.',
      },
      both: { label: '둘 다에 있다', reason: '배치는 PID와 에포크로 프로듀서를 구분합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
