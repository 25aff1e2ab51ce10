import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { PARTITIONER_LABELS } from '../partitioner-labels.ts';

const en = {
  claims: {
    C05: {
      statement: 'Round robin creates small batches, which means more requests and worse compression.',
    },
  },
  title: 'Partitioners and disk usage',
  charts: {
    recordsPerBatch: { title: 'Records per batch', unit: 'records', bars: PARTITIONER_LABELS.en },
    requests: {
      title: 'Produce requests to 3 brokers',
      unit: 'requests',
      bars: PARTITIONER_LABELS.en,
    },
    bytesOnDisk: { title: 'Size on disk', unit: 'bytes', bars: PARTITIONER_LABELS.en },
    ratio: {
      title: 'Compression ratio with zstd',
      unit: 'original size / size on disk',
      bars: PARTITIONER_LABELS.en,
    },
  },
  checks: {
    runs: ['Measurements completed without errors', 'configurations: {0}, rounds of each: {1}'],
    recordsPerBatch: 'Records per batch',
    requests: 'Produce requests',
    ratio: 'Compression ratio (record bytes ÷ bytes on disk)',
    bytes: 'Size on disk (bytes)',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C05: {
      statement: '라운드 로빈을 쓰면 배치가 작아져 요청이 늘고 압축 효율이 떨어집니다.',
    },
  },
  title: '파티셔너와 디스크 사용량',
  charts: {
    recordsPerBatch: { title: '배치당 레코드 수', unit: '개', bars: PARTITIONER_LABELS.ko },
    requests: {
      title: '브로커 3대로 보낸 Produce 요청',
      unit: '개',
      bars: PARTITIONER_LABELS.ko,
    },
    bytesOnDisk: { title: '디스크 사용량', unit: '바이트', bars: PARTITIONER_LABELS.ko },
    ratio: { title: 'zstd 압축률', unit: '원본 크기 / 디스크 사용량', bars: PARTITIONER_LABELS.ko },
  },
  checks: {
    runs: ['오류 없이 끝난 측정', '설정 {0}개, 각 {1}회'],
    recordsPerBatch: '배치당 레코드 수',
    requests: 'Produce 요청 수',
    ratio: '압축률(레코드 크기 ÷ 디스크 사용량)',
    bytes: '디스크 사용량(바이트)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
