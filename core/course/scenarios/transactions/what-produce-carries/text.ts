import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C41: {
      status: 'false',
      statement:
        'A Produce request contains the producer ID, epoch and sequence number, but not the transactional.id.',
      note: 'This is true only of the record batch. The request has had a transactionalId field since 0.11 (Produce v3). It is used for authorisation, for verifying the transaction (3.6) and for adding the partition (4.0).',
    },
  },
  title: 'The contents of a Produce request',
  checks: {
    version: 'Produce version (12 and later add the partition)',
    field: 'transactionalId field of the request',
    place: ['Position of that ID in the request, before the batch', 'byte {value}'],
    idInBatch: 'transactional.id inside the record batch',
    sent: 'Batch header in the request',
    numbers: 'Batch header in the log',
    // Stored in log snapshots up to 0.9.0.
    notInBatch: 'Byte position of the ID in the batch (−1: not found)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C41: {
      status: 'false',
      statement: 'Produce 요청에는 프로듀서 ID, 에포크, 시퀀스 번호만 있고 transactional.id는 없습니다.',
      note: '레코드 배치에만 맞는 설명입니다. 요청에는 0.11(Produce v3)부터 transactionalId 필드가 있으며, 권한 확인, 트랜잭션 검증(3.6), 파티션 추가(4.0)에 쓰입니다.',
    },
  },
  title: 'Produce 요청의 내용',
  checks: {
    version: 'Produce 버전(12부터 파티션 자동 추가)',
    field: '요청의 transactionalId 필드',
    place: ['요청에서 그 ID의 위치(배치보다 앞)', '{value}번 바이트'],
    idInBatch: '레코드 배치 안의 transactional.id',
    sent: '요청에 담긴 배치 헤더',
    numbers: '로그에 저장된 배치 헤더',
    notInBatch: '배치 내 ID의 바이트 위치(−1은 없음)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
