import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C11: {
      statement: 'When linger.ms expires, the batch is sent even if it is not full.',
      note: 'Full batches, flush() and transaction commits do not wait for linger.ms.',
    },
    C14: {
      status: 'outdated',
      statement: 'linger.ms is 0 by default, so records are sent immediately.',
      note: 'True before 4.0, which changed the default to 5 ms (KIP-1030). Even with 0, records that arrive while the sender is busy are batched.',
    },
  },
  title: 'linger.ms and its default',
  checks: {
    batch: 'Records in the batch, with linger.ms=300',
    reason: 'Setting that closed the batch',
    waited: 'Time for which the batch waited',
    shortest: 'Default settings: shortest wait of 20 records sent one by one',
    single: ['Default settings: batches of those records', '{0} batches of {1} record each'],
    behind: [
      'With linger.ms=0 and a busy sender: records per batch',
      '{0} in the batch in flight, {1} in the next',
    ],
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C11: {
      statement: 'linger.ms가 지나면 배치가 덜 찼어도 전송됩니다.',
      note: '가득 찬 배치, flush(), 트랜잭션 커밋은 linger.ms를 기다리지 않습니다.',
    },
    C14: {
      status: 'outdated',
      statement: 'linger.ms의 기본값은 0이므로 레코드가 즉시 전송됩니다.',
      note: '4.0 미만의 기본값입니다. 4.0부터는 5 ms입니다(KIP-1030). 값이 0이어도 앞선 요청의 응답을 기다리는 동안 들어온 레코드는 배치로 묶입니다.',
    },
  },
  title: 'linger.ms와 기본값',
  checks: {
    batch: '배치의 레코드 수(linger.ms=300)',
    reason: '배치를 닫게 한 설정',
    waited: '배치의 대기 시간',
    shortest: '기본 설정: 하나씩 보낸 레코드 20개의 최소 대기 시간',
    single: ['기본 설정: 그 레코드들의 배치', '레코드 {1}개짜리 배치 {0}개'],
    behind: [
      'linger.ms=0이고 앞선 요청이 진행 중일 때의 배치별 레코드 수',
      '전송 중인 배치 {0}개, 다음 배치 {1}개',
    ],
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
