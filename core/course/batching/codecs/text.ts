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
    'Three JSON records are sent with and without compression. Then each compression.type is measured on a 16 KiB block of JSON.',
  result: 'gzip and zstd compress more. lz4 and snappy compress faster.',
  cause:
    'All four remove repetition. gzip and zstd also give frequent bytes shorter codes, which takes time.',
  keywords: ['codec', 'compression format', 'bandwidth'],
  panels: {
    plain: { title: 'Uncompressed' },
    compressed: { title: 'Compressed', subtitle: 'size estimated until sent' },
  },
  charts: {
    ratio: { title: 'Compression ratio (higher is better)', unit: 'original size / compressed size' },
    micros: { title: 'Shortest time to compress 16 KiB', unit: 'µs' },
  },
  stepLabels: { records: 'Three records', compress: 'Send', measure: 'Size', compare: 'Speed' },
  steps: {
    records: 'Both producers collect the same three JSON records in a batch.',
    compress:
      'The batch is compressed as a whole: {plainBytes, number} bytes become {compressedBytes, number} bytes.',
    measure: 'Each compression type compresses the same 16 KiB of JSON.',
    compare: 'gzip and zstd take more time for their higher ratio.',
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
  intro:
    'JSON 레코드 3개를 압축 없이, 그리고 압축해서 보냅니다. 이어서 16 KiB JSON 블록으로 compression.type별 성능을 측정합니다.',
  result: 'gzip과 zstd는 더 작게, lz4와 snappy는 더 빠르게 압축합니다.',
  cause: '넷 모두 반복을 제거합니다. gzip과 zstd는 시간을 더 들여 자주 나오는 바이트를 짧게 인코딩합니다.',
  keywords: ['코덱', '압축 포맷', '압축 타입', '대역폭'],
  panels: {
    plain: { title: '압축 안 함' },
    compressed: { title: '압축함', subtitle: '전송 전 크기는 추정치' },
  },
  charts: {
    ratio: { title: '압축률(높을수록 좋음)', unit: '원본 크기 / 압축 후 크기' },
    micros: { title: '16 KiB를 압축하는 최소 시간', unit: 'µs' },
  },
  stepLabels: { records: '레코드 3개', compress: '전송', measure: '크기', compare: '속도' },
  steps: {
    records: '두 프로듀서가 같은 JSON 레코드 3개를 배치에 담습니다.',
    compress:
      '배치를 통째로 압축해 {plainBytes, number}바이트가 {compressedBytes, number}바이트로 줄어듭니다.',
    measure: '같은 16 KiB JSON을 압축 방식별로 압축합니다.',
    compare: '압축률이 높은 gzip과 zstd는 시간이 더 걸립니다.',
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
