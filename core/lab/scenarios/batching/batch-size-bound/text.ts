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
    'A producer with linger.ms=60000 sends 500 records of 100 bytes, then a 20 KB record between two small ones.',
  steps: {
    many: 'Full batches are sent. Sizes in bytes: {sizes}. Records: {counts}.',
    large: 'The large record forms a batch of {largeBytes} bytes.',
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
    'linger.ms=60000으로 100바이트 레코드 500개를 보낸 뒤, 작은 레코드 2개 사이에 20 KB 레코드를 보냅니다.',
  steps: {
    many: '가득 찬 배치가 전송됩니다. 크기(바이트): {sizes}. 레코드 수: {counts}.',
    large: '큰 레코드는 {largeBytes}바이트 배치가 됩니다.',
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
