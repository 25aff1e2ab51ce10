import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { comparisonText } from '../partitioner-comparison.ts';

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
    'Round robin and sticky partitioning each send five keyless records, of which three fill a batch, to three brokers. Sticky then sends thousands of small records.',
  result: 'Sticky partitioning fills a batch sooner, and sends it sooner.',
  cause:
    'Round robin spreads the same five records over three batches. None fills, so all wait for linger.ms.',
  keywords: ['sticky partitioning strategy', 'round-robin', 'KIP-480', 'KIP-794'],
  panels: {
    ...comparisonText.en.panels,
    load: { title: 'Sticky under load', subtitle: '4,800 records of 100 bytes' },
  },
  charts: { spread: { title: 'Records per partition, sticky with batch.size=100', unit: 'records' } },
  stepLabels: {
    assign: 'Three records',
    full: 'Two more',
    expiry: 'Other batches',
    fill: '4,800 records',
    rest: 'The rest',
    spread: 'Distribution',
  },
  steps: {
    assign: 'Round robin starts three batches. Sticky fills one.',
    full: 'The full batch is sent at once, and sticky picks a partition at random, possibly the same one.',
    expiry: 'The partly filled batches are sent only when linger.ms expires.',
    fill: 'Under load, batch after batch fills and is sent without waiting.',
    rest: 'flush() sends the batches that did not fill.',
    spread: 'Over 10,000 records, each partition still gets about a third.',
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
    prompt: 'linger.ms is 2,000. When is a full batch sent?',
    options: {
      atOnce: { label: 'Immediately', reason: 'linger.ms delays only batches that are not full.' },
      linger: { label: 'After two seconds', reason: 'A full batch does not wait for linger.ms.' },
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
    '라운드 로빈과 스티키로 키 없는 레코드 5개를 브로커 3대에 보냅니다. 레코드 3개면 배치가 가득 찹니다. 이어서 스티키로 작은 레코드 수천 개를 보냅니다.',
  result: '스티키는 배치를 먼저 채우고, 먼저 보냅니다.',
  cause:
    '라운드 로빈은 같은 레코드 5개를 세 배치에 나눠 담습니다. 어느 배치도 차지 않아 linger.ms가 만료될 때까지 기다립니다.',
  keywords: ['스티키 파티셔닝 전략', '라운드 로빈 전략', '배치 전송', '최소 레코드 수'],
  panels: {
    ...comparisonText.ko.panels,
    load: { title: '스티키 대량 전송', subtitle: '100바이트 레코드 4,800개' },
  },
  charts: { spread: { title: '파티션별 레코드 수(스티키, batch.size=100)', unit: '개' } },
  stepLabels: {
    assign: '레코드 3개',
    full: '2개 더',
    expiry: '남은 배치',
    fill: '레코드 4,800개',
    rest: '나머지',
    spread: '분포',
  },
  steps: {
    assign: '라운드 로빈은 배치 3개를 만들고, 스티키는 1개를 가득 채웁니다.',
    full: '가득 찬 배치는 바로 전송되고, 스티키는 파티션을 무작위로 다시 고릅니다(같은 파티션일 수도 있음).',
    expiry: '덜 찬 배치는 linger.ms가 만료되어야 전송됩니다.',
    fill: '레코드가 많으면 배치가 연달아 차서 기다림 없이 전송됩니다.',
    rest: '덜 찬 배치는 flush()로 보냅니다.',
    spread: '레코드 10,000개를 보내면 파티션마다 약 3분의 1씩 받습니다.',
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
    prompt: 'linger.ms가 2,000일 때, 가득 찬 배치는 언제 전송될까요?',
    options: {
      atOnce: { label: '즉시', reason: 'linger.ms는 덜 찬 배치에만 적용됩니다.' },
      linger: { label: '2초 뒤', reason: '가득 찬 배치는 linger.ms를 기다리지 않습니다.' },
      flush: { label: 'flush()를 호출할 때', reason: 'flush()는 덜 찬 배치를 일찍 보낼 때만 필요합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
