import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C22: {
      statement:
        'Idempotence preserves ordering: if batch B1 fails, the broker rejects B2 too, and the producer resends both in order.',
      note: 'Since 1.0 this holds for up to five requests in flight, so max.in.flight.requests.per.connection=1 is unnecessary. The exception is a new producer’s first batch to a partition, because the broker has no sequence number to compare with yet. If that batch fails, the broker can store the later batches and reject the first until its send times out.',
      misconceptions: [
        {
          status: 'false',
          check: 'ahead',
          statement: 'A producer waits for each ACK before it sends the next batch.',
          note: 'By default, it has up to five requests in flight to each broker.',
        },
      ],
    },
  },
  title: 'One of three batches fails, with idempotence',
  checks: {
    sequences: 'First sequence number of each request (B0 starts at 0, B1 at 11, B2 at 21)',
    answers: 'Response to each request',
    order: 'Batch order in the log',
    offsets: 'Base offset of each batch',
    ahead: 'Later batches sent before B1 was acknowledged',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C22: {
      statement:
        '멱등성은 순서를 보장합니다. 배치 B1이 실패하면 B2도 거부되고, 프로듀서가 둘을 순서대로 재전송합니다.',
      note: '1.0부터 동시 요청이 5개 이하이면 순서가 보장되므로 max.in.flight.requests.per.connection=1은 필요 없습니다. 단, 새 프로듀서가 파티션에 보내는 첫 배치는 브로커에 비교할 시퀀스 번호가 아직 없어 예외입니다. 이 배치가 실패하면 뒤의 배치만 저장되고, 첫 배치는 전송이 타임아웃될 때까지 거부될 수 있습니다.',
      misconceptions: [
        {
          status: 'false',
          check: 'ahead',
          statement: '프로듀서는 ACK를 받은 뒤에야 다음 배치를 보냅니다.',
          note: '기본 설정에서는 응답을 기다리지 않고 브로커마다 요청을 5개까지 보냅니다.',
        },
      ],
    },
  },
  title: '배치 3개 중 하나가 실패할 때: 멱등성 사용',
  checks: {
    sequences: '요청별 첫 시퀀스 번호(B0은 0, B1은 11, B2는 21부터)',
    answers: '요청별 응답',
    order: '로그의 배치 순서',
    offsets: '배치별 시작 오프셋',
    ahead: 'B1의 ACK를 받기 전에 전송된 다음 배치',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
