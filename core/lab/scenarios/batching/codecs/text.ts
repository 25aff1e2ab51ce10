import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C16: {
      statement: 'Use gzip or zstd for a high compression ratio, and lz4 or snappy for low latency.',
      short: 'Compression ratio versus speed',
      note: 'The difference depends on the data and the batch size.',
    },
  },
  title: 'Comparing compression types',
  intro:
    'A 16 KB block of JSON is compressed and decompressed with each compression.type. A producer then sends the same load with each.',
  steps: {
    measure: 'Each compression type is measured.',
    compare: 'Compression ratio, speed and latency are compared.',
  },
  checks: {
    runs: 'Configurations × rounds completed without errors',
    ratio: 'Compression ratio (original ÷ compressed size)',
    micros: 'Shortest compression time (µs)',
    decompress: 'Shortest decompression time (µs)',
    p50: 'Median latency from send() to ACK (ms)',
  },
  question: {
    prompt: 'Which compression types make these records smallest?',
    options: {
      zstd: {
        label: 'gzip or zstd',
        reason: 'They remove repetition and also give frequent bytes shorter codes.',
      },
      lz4: { label: 'lz4 or snappy', reason: 'They favour speed and only remove repetition.' },
      none: {
        label: 'No difference',
        reason: 'Each algorithm makes a different trade-off between size and speed.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C16: {
      statement: '압축률이 중요하면 gzip이나 zstd를, 지연 시간이 중요하면 lz4나 snappy를 씁니다.',
      short: '압축률과 속도',
      note: '차이는 데이터와 배치 크기에 따라 달라집니다.',
    },
  },
  title: '압축 방식 비교',
  intro: 'compression.type별로 16 KB JSON 블록을 압축하고 해제한 뒤, 프로듀서로 같은 부하를 보냅니다.',
  steps: {
    measure: '압축 방식별로 측정합니다.',
    compare: '압축률, 속도, 지연 시간을 비교합니다.',
  },
  checks: {
    runs: '오류 없이 끝난 설정 수 × 반복 횟수',
    ratio: '압축률(원본 크기 ÷ 압축 후 크기)',
    micros: '최소 압축 시간(µs)',
    decompress: '최소 압축 해제 시간(µs)',
    p50: 'send()부터 ACK까지의 지연 시간 중앙값(ms)',
  },
  question: {
    prompt: '어느 압축 방식이 이 레코드를 가장 작게 만들까요?',
    options: {
      zstd: {
        label: 'gzip 또는 zstd',
        reason: '반복을 제거하고, 자주 나오는 바이트를 더 짧게 인코딩합니다.',
      },
      lz4: { label: 'lz4 또는 snappy', reason: '속도를 우선하므로 반복만 제거합니다.' },
      none: { label: '차이 없음', reason: '알고리즘마다 크기와 속도의 균형이 다릅니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
