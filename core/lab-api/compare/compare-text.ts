/** The texts of a comparison's result, as ICU messages. */

const en = {
  'column.bytesOnDisk': 'Bytes on disk',
  'column.ratio': 'Ratio',
  'column.batches': 'Batches',
  'column.recordsPerBatch': 'Records per batch',
  'column.requests': 'Requests',
  'column.latencyMs': 'Median latency (ms)',
  'column.recordsPerSecond': 'Records/s',
  'column.failed': 'Failed',
  metric:
    '{metric, select, bytesOnDisk {bytes on disk} batches {the number of batches} latencyMs {latency} other {throughput}}',

  compressed:
    '{names} {count, plural, one {stores} other {store}} these records in {percent} % of their uncompressed size.',
  best:
    '{name} {metric, select, bytesOnDisk {takes the least space} batches {writes the fewest batches} latencyMs {has the lowest latency} other {has the highest throughput}}: ' +
    '{figure}, against {worstFigure} with {worst}.',
  worse:
    '{metric, select, bytesOnDisk {The log is larger} batches {There are more batches} latencyMs {Latency is higher} other {Throughput is lower}} ' +
    'with {names} than with {name}.',
  tied: 'Between {names}, there is no clear difference in {metrics}.',
  same: 'There is no clear difference in {metrics}.',
  figure:
    '{figure}{metric, select, bytesOnDisk { bytes} latencyMs { ms} recordsPerSecond { records/s} other {}}',
  failed:
    'With {name}, {failed, number} of {records, number} records failed{errors, select, none { without an error} other { ({errors})}}, so it is not compared.',
  duplicated: 'With {name}, retries stored some records twice.',
  nothingToCompare: 'A comparison needs two values that store all records.',
  unfilled:
    'There are too few records to fill a batch, so the ratio and the records per batch are left empty.',
  unfilledWith:
    'With {names}, there are too few records to fill a batch, so the ratio and the records per batch are left empty.',
  belowPace: 'With {names}, throughput stayed below {rate, number} records per second.',
  untimed: 'There are too few records to time, so latency and throughput are left empty.',

  list: '{records, plural, one {# record} other {# records}}',
  listStart: 'The first {records, number} of {listed, number} records',
  file: '{records} from {fileName}',
  pattern: "{records} from the producer's pattern",
  workload:
    '{records} ({bytes, number} bytes), sent to a topic with {partitions, plural, one {# partition} other {# partitions}} ' +
    '{pace, select, none {as fast as possible} kept {at {rate, number} per second} other {at up to {rate, number} per second}}, ' +
    'then flushed. Medians of {rounds} rounds.',
  config: 'Other settings: {config}.',
  producerConfig:
    "Producer {label}'s other settings{isTransactional, select, true {, without its transactional.id} other {}}: {config}.",
  ignored: 'The built-in client ignores {keys}.',
  alike: 'Records from a pattern are alike, and compress better than real ones.',
  destinations: 'The topics and partitions that the records name are ignored.',
  acks: 'With acks=0, latency ends when the request is written.',
  newProducer:
    'Each round starts like a new producer, whose batches grow as it learns the compression ratio, so sizes vary by a few percent, as with the Java client.',
  queued: 'At full speed, latency is mostly time in the queue.',
  times:
    'The times are those of the built-in client and broker on this computer, and do not predict a production cluster.',
};

const ko: typeof en = {
  'column.bytesOnDisk': '디스크 바이트',
  'column.ratio': '압축비',
  'column.batches': '배치',
  'column.recordsPerBatch': '배치당 레코드',
  'column.requests': '요청',
  'column.latencyMs': '지연 시간 중앙값(ms)',
  'column.recordsPerSecond': '초당 레코드',
  'column.failed': '실패',
  metric:
    '{metric, select, bytesOnDisk {디스크 사용량} batches {배치 수} latencyMs {지연 시간} other {처리량}}',

  compressed: '{names} 사용 시 이 레코드는 압축 전 크기의 {percent}%로 저장됩니다.',
  best:
    '{name} 사용 시 {metric, select, bytesOnDisk {디스크를 가장 적게 씁니다} batches {배치가 가장 적습니다} latencyMs {지연 시간이 가장 짧습니다} other {처리량이 가장 높습니다}}' +
    '({figure}, {worst} 사용 시 {worstFigure}).',
  worse:
    '{names} 사용 시 {name}보다 ' +
    '{metric, select, bytesOnDisk {디스크를 많이 씁니다} batches {배치가 많습니다} latencyMs {지연 시간이 깁니다} other {처리량이 낮습니다}}.',
  tied: '{names} 사이에는 {metrics}에 뚜렷한 차이가 없습니다.',
  same: '{metrics}에 뚜렷한 차이가 없습니다.',
  figure:
    '{metric, select, recordsPerSecond {초당 } other {}}{figure}{metric, select, bytesOnDisk {바이트} latencyMs { ms} other {개}}',
  failed:
    '{name} 사용 시 레코드 {records, number}개 중 {failed, number}개가 {errors, select, none {오류 없이 유실되어} other {실패하여({errors})}} 비교에서 제외했습니다.',
  duplicated: '{name} 사용 시 재시도로 일부 레코드가 중복 저장되었습니다.',
  nothingToCompare: '비교하려면 레코드를 모두 저장한 값이 두 개 이상 필요합니다.',
  unfilled: '배치를 채우기에는 레코드가 너무 적어 압축비와 배치당 레코드를 비워 두었습니다.',
  unfilledWith:
    '{names} 사용 시 배치를 채우기에는 레코드가 너무 적어 압축비와 배치당 레코드를 비워 두었습니다.',
  belowPace: '{names} 사용 시 처리량이 초당 {rate, number}개에 미치지 못했습니다.',
  untimed: '시간을 재기에는 레코드가 너무 적어 지연 시간과 처리량을 비워 두었습니다.',

  list: '레코드 {records, number}개',
  listStart: '레코드 {listed, number}개 중 처음 {records, number}개',
  file: '{fileName}의 {records}',
  pattern: '프로듀서의 패턴으로 만든 {records}',
  workload:
    '{records}({bytes, number}바이트)를 파티션이 {partitions}개인 토픽에 ' +
    '{pace, select, none {최대한 빨리} kept {초당 {rate, number}개씩} other {초당 최대 {rate, number}개씩}} 보낸 뒤 flush했습니다. ' +
    '{rounds}회 측정한 중앙값입니다.',
  config: '나머지 설정: {config}.',
  producerConfig:
    '프로듀서 {label}의 나머지 설정{isTransactional, select, true {(transactional.id 제외)} other {}}: {config}.',
  ignored: '내장 클라이언트는 {keys} 설정을 무시합니다.',
  alike: '패턴으로 만든 레코드는 서로 비슷해서 실제 데이터보다 잘 압축됩니다.',
  destinations: '레코드에 지정된 토픽과 파티션은 무시했습니다.',
  acks: 'acks=0의 지연 시간은 요청을 쓸 때까지의 시간입니다.',
  newProducer:
    '매회 새 프로듀서처럼 시작하며, 압축비를 파악할수록 배치가 커지므로 Java 클라이언트와 마찬가지로 크기가 몇 퍼센트씩 달라집니다.',
  queued: '최대 속도에서는 지연 시간의 대부분이 큐에서 기다린 시간입니다.',
  times:
    '시간은 이 컴퓨터에서 내장 클라이언트와 브로커로 잰 값이며, 운영 클러스터의 성능을 예측하지 않습니다.',
};

/** The texts by language. */
export const COMPARE_TEXT = { en, ko };
export type CompareTextKey = keyof typeof en;
