import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C05: {
      statement: 'Round robin creates small batches, which means more requests and worse compression.',
      short: 'Round robin creates small batches',
    },
  },
  title: 'Partitioners and disk usage',
  intro:
    'The RoundRobin, Sticky (2.4) and BuiltIn (3.3) partitioners each send 60 bursts of 45 keyless records, compressed with zstd, to nine partitions on nine emulated brokers. Each burst is acknowledged before the next.',
  steps: {
    race: 'Each partitioner sends the same load.',
    compare: 'RoundRobin uses {bytesFactor} times the disk space of BuiltIn.',
  },
  checks: {
    runs: 'Configurations × rounds completed without errors',
    recordsPerBatch: 'Records per batch',
    requests: 'Produce requests',
    ratio: 'Compression ratio (record bytes ÷ bytes on disk)',
    bytes: 'Size on disk (bytes)',
  },
  question: {
    prompt: 'Which partitioner uses the most disk space for the same records?',
    options: {
      roundRobin: {
        label: 'Round robin',
        reason: 'Each batch has a 61-byte header, and small batches compress poorly.',
      },
      builtIn: { label: 'Built-in', reason: 'Its batches are larger and compress better.' },
      same: { label: 'No difference', reason: 'Each batch is compressed separately, so batch size matters.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C05: {
      statement: '라운드 로빈은 배치가 작아서 요청이 늘고 압축 효율이 떨어집니다.',
      short: '라운드 로빈은 배치가 작음',
    },
  },
  title: '파티셔너와 디스크 사용량',
  intro:
    'RoundRobin, Sticky(2.4), BuiltIn(3.3) 파티셔너로 키 없는 레코드를 45개씩 60번, 매번 ACK를 기다리며 보냅니다. zstd로 압축하며, 파티션 9개가 에뮬레이션한 브로커 9대에 있습니다.',
  steps: {
    race: '파티셔너마다 같은 부하를 보냅니다.',
    compare: 'RoundRobin은 BuiltIn의 {bytesFactor}배에 해당하는 디스크를 씁니다.',
  },
  checks: {
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    recordsPerBatch: '배치당 레코드 수',
    requests: 'Produce 요청 수',
    ratio: '압축률(레코드 크기 ÷ 디스크 사용량)',
    bytes: '디스크 사용량(바이트)',
  },
  question: {
    prompt: '같은 레코드를 보낼 때 어느 파티셔너가 디스크를 가장 많이 쓸까요?',
    options: {
      roundRobin: {
        label: '라운드 로빈',
        reason: '배치마다 61바이트 헤더가 붙고, 작은 배치는 잘 압축되지 않습니다.',
      },
      builtIn: { label: '내장 파티셔너', reason: '배치가 더 커서 압축이 잘 됩니다.' },
      same: { label: '차이 없음', reason: '압축은 배치 단위이므로 배치 크기에 따라 달라집니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
