import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { comparisonText } from '../partitioner-comparison.ts';

const en = {
  claims: {
    C05: {
      statement: 'Round robin creates small batches, which means more requests and worse compression.',
      short: 'Round robin creates small batches',
    },
  },
  title: 'Partitioners and disk usage',
  intro:
    'Round robin and sticky partitioning each send five keyless records. Then they are measured with 180 bursts of 15 records, compressed with zstd, on three brokers.',
  result: 'Round robin needs more requests and {bytesFactor} times the disk space.',
  cause: 'Each batch has its own 61-byte header and is compressed separately, so small batches cost more.',
  keywords: ['round-robin strategy', 'batching efficiency', 'overhead'],
  panels: comparisonText.en.panels,
  charts: {
    recordsPerBatch: { title: 'Records per batch', unit: 'records', bars: comparisonText.en.bars },
    requests: {
      title: 'Produce requests to 3 brokers',
      unit: 'requests',
      bars: comparisonText.en.bars,
    },
    bytesOnDisk: { title: 'Size on disk', unit: 'bytes', bars: comparisonText.en.bars },
    ratio: {
      title: 'Compression ratio with zstd',
      unit: 'original size / size on disk',
      bars: comparisonText.en.bars,
    },
  },
  stepLabels: { ...comparisonText.en.stepLabels, race: '2,700 records', compare: 'Disk usage' },
  steps: {
    ...comparisonText.en.steps,
    race: 'With three brokers, round robin sends three times as many requests.',
    compare: 'The small round-robin batches also compress less.',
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
      builtIn: { label: 'Sticky', reason: 'Its batches are larger and compress better.' },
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
    '라운드 로빈과 스티키로 키 없는 레코드 5개를 보냅니다. 이어서 브로커 3대에 레코드를 15개씩 180번, zstd로 압축해 보내며 측정합니다.',
  result: '라운드 로빈은 요청이 더 많고 디스크도 {bytesFactor}배 씁니다.',
  cause: '배치마다 61바이트 헤더가 붙고 압축도 배치 단위로 하므로, 배치가 작을수록 비효율적입니다.',
  keywords: ['라운드 로빈 전략', '라운드로빈', '배치 전송', '비효율'],
  panels: comparisonText.ko.panels,
  charts: {
    recordsPerBatch: { title: '배치당 레코드 수', unit: '개', bars: comparisonText.ko.bars },
    requests: {
      title: '브로커 3대로 보낸 Produce 요청',
      unit: '개',
      bars: comparisonText.ko.bars,
    },
    bytesOnDisk: { title: '디스크 사용량', unit: '바이트', bars: comparisonText.ko.bars },
    ratio: { title: 'zstd 압축률', unit: '원본 크기 / 디스크 사용량', bars: comparisonText.ko.bars },
  },
  stepLabels: { ...comparisonText.ko.stepLabels, race: '레코드 2,700개', compare: '디스크 사용량' },
  steps: {
    ...comparisonText.ko.steps,
    race: '브로커가 3대이면 라운드 로빈은 요청을 3배 보냅니다.',
    compare: '작은 배치는 압축도 덜 됩니다.',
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
      builtIn: { label: '스티키', reason: '배치가 더 커서 압축이 잘 됩니다.' },
      same: { label: '차이 없음', reason: '압축은 배치 단위이므로 배치 크기에 따라 달라집니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
