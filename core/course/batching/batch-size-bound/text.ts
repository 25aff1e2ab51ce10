import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C10: {
      statement:
        'batch.size (16 KB) is an upper bound: a record that would exceed it closes the batch and starts a new one.',
      short: 'batch.size is an upper bound',
      note: 'It is not a minimum: a partial batch is sent when linger.ms expires or on flush().',
    },
    C12: {
      statement: 'A record larger than batch.size is sent in its own batch and is never split.',
      short: 'A large record gets its own batch',
    },
  },
  title: 'batch.size with small and large records',
  intro:
    'Records of 4.5 KB, 20 KB and 100 bytes are sent to one partition. linger.ms is one minute, so it never expires.',
  result: 'batch.size limits a batch, but never splits a record.',
  cause:
    'A record that does not fit closes the batch and starts the next one, which is made as large as that record needs.',
  keywords: ['batch size', '16KB', 'accumulator', 'oversized record'],
  panels: {
    example: { title: 'Five records' },
    many: { title: '500 small records' },
    large: { title: 'Small, large, small' },
  },
  stepLabels: {
    three: 'Three records',
    fourth: 'Fourth record',
    oversized: '20 KB record',
    many: '500 records',
    large: 'Mixed sizes',
  },
  steps: {
    three: 'Three records fill most of the batch. It waits for more.',
    fourth: 'The fourth does not fit: the batch is sent and a new one starts.',
    oversized: 'A 20 KB record gets a batch of its own, larger than batch.size.',
    many: 'Small records fill each batch to just under batch.size.',
    large: 'A large record between two small ones makes three batches.',
  },
  checks: {
    bound: 'Batch sizes, at most batch.size (bytes)',
    close: 'Batch sizes, within one record of batch.size (bytes)',
    reasons: 'Batches closed because the next record did not fit',
    counts: 'Records per batch (small, large, small)',
    larger: "Size of the large record's batch (bytes)",
    atOnce: 'Batches sent before flush()',
    whole: 'Sizes of the stored values (bytes)',
  },
  question: {
    prompt: 'What happens to a 20 KB record when batch.size is 16 KB?',
    options: {
      split: { label: 'It is split across two batches', reason: 'Records are never split.' },
      alone: {
        label: 'It is sent alone in a larger batch',
        reason: 'The producer allocates a batch large enough for the record.',
      },
      refused: {
        label: 'It is rejected',
        reason: 'The record size limit is max.request.size, 1 MB by default.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C10: {
      statement:
        'batch.size(16 KB)는 상한입니다. 이를 넘기게 될 레코드는 새 배치에 담기고 기존 배치는 닫힙니다.',
      short: 'batch.size는 상한',
      note: '최소 크기가 아닙니다. 덜 찬 배치도 linger.ms가 지나거나 flush()를 호출하면 전송됩니다.',
    },
    C12: {
      statement: 'batch.size보다 큰 레코드는 쪼개지지 않고 단독 배치로 전송됩니다.',
      short: '큰 레코드는 단독 배치로',
    },
  },
  title: 'batch.size와 레코드 크기',
  intro:
    '4.5 KB, 20 KB, 100바이트 레코드를 파티션 하나에 보냅니다. linger.ms가 1분이므로 시간이 지나 닫히는 배치는 없습니다.',
  result: 'batch.size는 배치의 상한일 뿐, 레코드를 쪼개지 않습니다.',
  cause:
    '들어가지 않는 레코드는 기존 배치를 닫고 새 배치에 담깁니다. 새 배치는 그 레코드가 들어갈 만큼 크게 만들어집니다.',
  keywords: ['배치 크기', '배치 사이즈', '배치 전송', '16KB', '큰 메시지'],
  panels: {
    example: { title: '레코드 5개' },
    many: { title: '작은 레코드 500개' },
    large: { title: '작은 것, 큰 것, 작은 것' },
  },
  stepLabels: {
    three: '레코드 3개',
    fourth: '4번째 레코드',
    oversized: '20 KB 레코드',
    many: '레코드 500개',
    large: '크기 혼합',
  },
  steps: {
    three: '레코드 3개로 배치가 거의 찼지만 아직 더 기다립니다.',
    fourth: '네 번째가 들어가지 않아 배치를 보내고 새 배치를 만듭니다.',
    oversized: '20 KB 레코드는 batch.size보다 큰 단독 배치에 담깁니다.',
    many: '작은 레코드는 batch.size 직전까지 배치를 채웁니다.',
    large: '작은 레코드 사이에 큰 레코드가 끼면 배치가 3개가 됩니다.',
  },
  checks: {
    bound: '배치 크기: batch.size 이하(바이트)',
    close: '배치 크기: 남은 공간이 레코드 하나 미만(바이트)',
    reasons: '다음 레코드가 들어가지 않아 닫힌 배치 수',
    counts: '배치별 레코드 수(작은 것, 큰 것, 작은 것)',
    larger: '큰 레코드의 배치 크기(바이트)',
    atOnce: 'flush() 전에 전송된 배치 수',
    whole: '저장된 값의 크기(바이트)',
  },
  question: {
    prompt: 'batch.size가 16 KB일 때 20 KB 레코드는 어떻게 될까요?',
    options: {
      split: { label: '배치 2개로 나뉜다', reason: '레코드는 쪼개지지 않습니다.' },
      alone: {
        label: '더 큰 단독 배치로 전송된다',
        reason: '프로듀서가 레코드 크기에 맞는 배치를 할당합니다.',
      },
      refused: { label: '거부된다', reason: '레코드 크기 제한은 max.request.size(기본 1 MB)입니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
