import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C16: {
      statement: 'Use gzip or zstd for a high compression ratio, and lz4 or snappy for low latency.',
      note: 'The difference depends on the data and the batch size.',
    },
  },
  title: 'Comparing compression types',
  charts: {
    ratio: { title: 'Compression ratio (higher is better)', unit: 'original size / compressed size' },
    micros: { title: 'Shortest time to compress 16 KiB', unit: 'µs' },
  },
  checks: {
    runs: ['Measurements completed without errors', 'configurations: {0}, rounds of each: {1}'],
    ratio: 'Compression ratio (original ÷ compressed size)',
    micros: 'Shortest compression time',
    decompress: 'Shortest decompression time',
    p50: 'Median latency from send() to ACK, of which compression is only a small part',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C16: {
      statement: '압축률이 중요하면 gzip이나 zstd를, 지연 시간이 중요하면 lz4나 snappy를 씁니다.',
      note: '코덱 간 차이는 데이터와 배치 크기에 따라 달라집니다.',
    },
  },
  title: '압축 방식 비교',
  charts: {
    ratio: { title: '압축률(높을수록 좋음)', unit: '원본 크기 / 압축 후 크기' },
    micros: { title: '16 KiB를 압축하는 최소 시간', unit: 'µs' },
  },
  checks: {
    runs: ['오류 없이 끝난 측정', '설정 {0}개, 각 {1}회'],
    ratio: '압축률(원본 크기 ÷ 압축 후 크기)',
    micros: '최소 압축 시간',
    decompress: '최소 압축 해제 시간',
    p50: 'send()부터 ACK까지의 지연 시간 중앙값(압축 시간은 그중 일부일 뿐)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
