import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C06: {
      statement:
        'The sticky partitioner fills a batch for one partition, sends it as soon as it is full and then switches partition. The load is still spread evenly.',
      short: 'Sticky partitioning fills batches',
      note: 'True since 2.4. Since 3.3 it switches after batch.size bytes and may choose the same partition again.',
    },
  },
  title: 'How the sticky partitioner sends batches',
  intro:
    'A producer with linger.ms=60000 sends 4,800 keyless records to three partitions on three emulated brokers.',
  steps: {
    fill: '{batches} full batches of {sizes} bytes are sent to {partitions}.',
    rest: 'flush() sends the remaining records.',
    spread: '10,000 records are sent in small batches. Records per partition: {counts}.',
  },
  checks: {
    reasons: 'Batches closed because they were full',
    sizes: 'Size of the batches sent before flush() (bytes)',
    rows: 'Consecutive records sent to one partition',
    rowsAreBatches: 'Consecutive records sent to one partition (one batch each)',
    flushed: 'Records sent by flush()',
    moves: 'Partitions that received a full batch',
    acknowledged: 'Records acknowledged',
    spread: 'Largest deviation from an even distribution',
  },
  question: {
    prompt: 'linger.ms is 60,000. When is a full batch sent?',
    options: {
      atOnce: { label: 'Immediately', reason: 'linger.ms delays only batches that are not full.' },
      linger: { label: 'After one minute', reason: 'A full batch does not wait for linger.ms.' },
      flush: { label: 'On flush()', reason: 'flush() is needed only to send partial batches early.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C06: {
      statement:
        '스티키 파티셔너는 한 파티션의 배치를 채워 바로 보낸 뒤 파티션을 바꿉니다. 부하는 여전히 고르게 분산됩니다.',
      short: '스티키는 배치를 채워서 전송',
      note: '2.4부터의 동작입니다. 3.3부터는 batch.size 바이트마다 파티션을 다시 고르며, 같은 파티션이 또 선택될 수도 있습니다.',
    },
  },
  title: '스티키 파티셔너의 배치 전송',
  intro:
    'linger.ms=60000인 프로듀서가 키 없는 레코드 4,800개를 보냅니다. 파티션 3개가 에뮬레이션한 브로커 3대에 있습니다.',
  steps: {
    fill: '가득 찬 배치 {batches}개({sizes}바이트)가 전송됩니다: {partitions}.',
    rest: 'flush()로 남은 레코드를 보냅니다.',
    spread: '레코드 10,000개를 작은 배치로 보냅니다. 파티션별 레코드 수: {counts}.',
  },
  checks: {
    reasons: '가득 차서 닫힌 배치 수',
    sizes: 'flush() 전에 전송된 배치 크기(바이트)',
    rows: '한 파티션에 연속으로 보낸 레코드 수',
    rowsAreBatches: '한 파티션에 연속으로 보낸 레코드 수(배치 하나 분량)',
    flushed: 'flush()로 전송된 레코드 수',
    moves: '가득 찬 배치를 받은 파티션 수',
    acknowledged: 'ACK를 받은 레코드 수',
    spread: '균등 분배 대비 최대 편차',
  },
  question: {
    prompt: 'linger.ms가 60,000일 때, 가득 찬 배치는 언제 전송될까요?',
    options: {
      atOnce: { label: '즉시', reason: 'linger.ms는 덜 찬 배치에만 적용됩니다.' },
      linger: { label: '1분 뒤', reason: '가득 찬 배치는 linger.ms를 기다리지 않습니다.' },
      flush: { label: 'flush()를 호출할 때', reason: 'flush()는 덜 찬 배치를 일찍 보낼 때만 필요합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
