import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C10: {
      statement:
        'batch.size (16 KB) is an upper bound: a record that would exceed it closes the batch and starts a new one.',
      note: 'It is not a minimum: a partial batch is sent when linger.ms expires or on flush().',
      misconceptions: [
        {
          status: 'false',
          check: 'single',
          statement: 'A batch is sent when it has a minimum number of records.',
          note: 'The Java producer has no such setting. batch.size counts bytes, and a batch with one record is also sent when linger.ms expires.',
        },
      ],
    },
    C12: {
      statement: 'A record larger than batch.size is sent in its own batch and is never split.',
    },
  },
  title: 'batch.size with small and large records',
  checks: {
    bound: ['Full batches, with batch.size=16384', '{value} bytes'],
    reasons: 'Batches closed because the next record did not fit',
    counts: 'Records in each batch after a small, a large and a small record',
    larger: ["The large record's batch, with batch.size=16384", '{value} bytes'],
    atOnce: 'Batches sent before flush()',
    whole: ['Sizes of the stored values', '{value} bytes'],
    flushed: ['The last batch, sent by flush()', '{0} bytes, {1} records'],
    single: ['The batch sent after one send(), with linger.ms=100', '{0} bytes, {1} record'],
    // Stored in log snapshots up to 0.9.0.
    close: 'Batch sizes, within one record of batch.size (bytes)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C10: {
      statement:
        'batch.size(16 KB)는 상한입니다. 다음 레코드를 담으면 상한을 넘는 경우, 기존 배치를 닫고 그 레코드는 새 배치에 담습니다.',
      note: 'batch.size는 최소 크기가 아닙니다. 덜 찬 배치도 linger.ms가 지나거나 flush()를 호출하면 전송됩니다.',
      misconceptions: [
        {
          status: 'false',
          check: 'single',
          statement: '배치는 레코드가 최소 개수만큼 모여야 전송됩니다.',
          note: 'Java 프로듀서에는 그런 설정이 없습니다. batch.size는 바이트 단위이며, 레코드가 하나뿐인 배치도 linger.ms가 지나면 전송됩니다.',
        },
      ],
    },
    C12: {
      statement: 'batch.size보다 큰 레코드는 쪼개지지 않고 단독 배치로 전송됩니다.',
    },
  },
  title: 'batch.size와 레코드 크기',
  checks: {
    bound: ['가득 찬 배치(batch.size=16384)', '{value}바이트'],
    reasons: '다음 레코드가 들어가지 않아 닫힌 배치 수',
    counts: '작은 레코드, 큰 레코드, 작은 레코드를 보냈을 때의 배치별 레코드 수',
    larger: ['큰 레코드의 배치(batch.size=16384)', '{value}바이트'],
    atOnce: 'flush() 전에 전송된 배치 수',
    whole: ['저장된 값의 크기', '{value}바이트'],
    flushed: ['flush()로 전송된 마지막 배치', '{0}바이트, 레코드 {1}개'],
    single: ['send()를 한 번만 호출했을 때 전송된 배치(linger.ms=100)', '{0}바이트, 레코드 {1}개'],
    close: '배치 크기: 남은 공간이 레코드 하나 미만(바이트)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
