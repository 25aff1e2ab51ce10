import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C11: {
      statement: 'When linger.ms expires, the batch is sent even if it is not full.',
      short: 'A batch is sent after linger.ms',
      note: 'Full batches, flush() and transaction commits do not wait for linger.ms.',
    },
    C14: {
      statement: 'linger.ms is 0 by default, so records are sent immediately.',
      short: 'linger.ms is 0 by default',
      note: 'True before 4.0, which changed the default to 5 ms (KIP-1030). Even with 0, records that arrive while the sender is busy are batched.',
    },
  },
  title: 'linger.ms and its default',
  intro:
    'Records are sent with linger.ms=300, with the default, and while another request is in flight (awaiting its response).',
  result: 'When linger.ms expires, a batch is sent even if it is not full.',
  cause:
    "The clock starts with the batch's first record. The default is 5 ms since Kafka 4.0, and was 0 before.",
  keywords: ['wait time', 'delay', 'latency', 'batching'],
  panels: {
    expires: { title: 'A partly filled batch' },
    default: { title: 'Default linger.ms', subtitle: 'one record at a time' },
    busy: { title: 'Behind a slow request' },
  },
  stepLabels: {
    waiting: 'Three records',
    expires: 'linger.ms expires',
    default: 'Default',
    busy: 'Slow request',
  },
  steps: {
    waiting: 'Three records do not fill the batch, so it waits. The clock starts.',
    expires: 'After {waitedMs, number} ms, the three records are sent together.',
    default: 'By default, the shortest wait of the last 20 records is {shortestMs} ms.',
    busy: 'Even with linger.ms=0, nine records behind a slow request form one batch.',
  },
  checks: {
    batch: 'Records per batch',
    reason: 'Setting that closed the batch',
    waited: 'Time for which the batch waited',
    shortest: 'Shortest wait of 20 single records',
    single: 'Batches × records per batch',
    behind: 'Records in the in-flight batch and in the next',
  },
  question: {
    prompt: 'By default, how long does a single record wait in a Kafka {release} producer?',
    options: {
      zero: { label: '0 ms', reason: 'The default is 0 before 4.0 and 5 ms since 4.0.' },
      five: { label: '5 ms', reason: 'The default is 5 ms since 4.0 and 0 before 4.0.' },
      hundred: { label: '100 ms', reason: "The producer's default has never been that long." },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C11: {
      statement: 'linger.ms가 지나면 배치가 덜 찼어도 전송됩니다.',
      short: 'linger.ms가 지나면 전송',
      note: '가득 찬 배치, flush(), 트랜잭션 커밋은 linger.ms를 기다리지 않습니다.',
    },
    C14: {
      statement: 'linger.ms의 기본값은 0이므로 레코드가 즉시 전송됩니다.',
      short: 'linger.ms 기본값은 0',
      note: '4.0 미만의 기본값입니다. 4.0부터는 5 ms입니다(KIP-1030). 0이어도 앞선 요청을 기다리는 동안 들어온 레코드는 배치로 묶입니다.',
    },
  },
  title: 'linger.ms와 기본값',
  intro: 'linger.ms=300일 때, 기본값일 때, 앞선 요청의 응답을 기다리는 중일 때 각각 레코드를 보냅니다.',
  result: 'linger.ms가 만료되면 배치가 덜 찼어도 전송됩니다.',
  cause: '시간은 배치의 첫 레코드부터 잽니다. 기본값은 Kafka 4.0부터 5 ms이고 그 전에는 0입니다.',
  keywords: ['링거', '대기 시간', '지연', '배치 전송'],
  panels: {
    expires: { title: '덜 찬 배치' },
    default: { title: '기본 linger.ms', subtitle: '레코드를 하나씩 전송' },
    busy: { title: '앞선 요청이 느릴 때' },
  },
  stepLabels: { waiting: '레코드 3개', expires: 'linger.ms 만료', default: '기본값', busy: '느린 요청' },
  steps: {
    waiting: '레코드 3개로는 배치가 차지 않아 linger.ms 동안 기다립니다.',
    expires: '{waitedMs, number} ms 뒤에 레코드 3개가 함께 전송됩니다.',
    default: '기본값에서는 마지막 레코드 20개의 최소 대기 시간이 {shortestMs} ms입니다.',
    busy: 'linger.ms=0이어도 응답을 기다리는 동안 들어온 9개는 한 배치가 됩니다.',
  },
  checks: {
    batch: '배치당 레코드 수',
    reason: '배치를 닫게 한 설정',
    waited: '배치의 대기 시간',
    shortest: '하나씩 보낸 레코드 20개의 최소 대기 시간',
    single: '배치 수 × 배치당 레코드 수',
    behind: '전송 중인 배치와 다음 배치의 레코드 수',
  },
  question: {
    prompt: 'Kafka {release} 프로듀서의 기본 설정에서 레코드 하나는 얼마나 기다릴까요?',
    options: {
      zero: { label: '0 ms', reason: '기본값은 4.0 미만에서 0, 4.0부터 5 ms입니다.' },
      five: { label: '5 ms', reason: '기본값은 4.0부터 5 ms, 4.0 미만에서 0입니다.' },
      hundred: { label: '100 ms', reason: '프로듀서의 기본값이 100 ms였던 적은 없습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
