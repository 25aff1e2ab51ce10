import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C06: {
      statement:
        'The sticky partitioner fills a batch for one partition, sends it as soon as it is full and then switches partition. The load is still spread evenly.',
      note: 'True since 2.4. Since 3.3 it switches after batch.size bytes and may choose the same partition again.',
    },
  },
  title: 'How the sticky partitioner sends batches',
  charts: { spread: { title: 'Records per partition, sticky with batch.size=100', unit: 'records' } },
  checks: {
    reasons: 'Batches closed because they were full',
    sizes: ['Size of the batches sent before flush(), with batch.size=16384', '{value} bytes'],
    rows: 'Consecutive records sent to one partition (several batches if it was chosen again)',
    rowsAreBatches: 'Consecutive records sent to one partition (one batch each)',
    flushed: 'Records sent by flush()',
    moves: 'Partitions that received a full batch',
    acknowledged: 'Records sent to measure the distribution',
    spread: 'Largest deviation from an even distribution',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C06: {
      statement:
        '스티키 파티셔너는 한 파티션의 배치를 채워 바로 보낸 뒤 파티션을 바꿉니다. 부하는 여전히 고르게 분산됩니다.',
      note: '2.4부터의 동작입니다. 3.3부터는 batch.size 바이트마다 파티션을 다시 고르며, 같은 파티션이 또 선택될 수도 있습니다.',
    },
  },
  title: '스티키 파티셔너의 배치 전송',
  charts: { spread: { title: '파티션별 레코드 수(스티키, batch.size=100)', unit: '개' } },
  checks: {
    reasons: '가득 차서 닫힌 배치 수',
    sizes: ['flush() 전에 전송된 배치 크기(batch.size=16384)', '{value}바이트'],
    rows: '한 파티션에 연속으로 보낸 레코드 수(같은 파티션이 다시 선택되면 여러 배치 분량)',
    rowsAreBatches: '한 파티션에 연속으로 보낸 레코드 수(배치 하나 분량)',
    flushed: 'flush()로 전송된 레코드 수',
    moves: '가득 찬 배치를 받은 파티션 수',
    acknowledged: '분포를 측정하려고 보낸 레코드 수',
    spread: '균등 분배 대비 최대 편차',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
