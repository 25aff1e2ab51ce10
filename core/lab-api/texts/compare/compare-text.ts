/** The texts of a comparison's result, as ICU messages. */

const en = {
  'column.bytesOnDisk': 'Bytes on disk',
  'column.ratio': 'Ratio',
  'column.batches': 'Batches',
  'column.recordsPerBatch': 'Records per batch',
  'column.requests': 'Requests',
  'column.latencyMs': 'Median latency (ms)',
  'column.recordsPerSecond': 'Records/s',
  'column.fullestPartition': 'Records per partition',
  'column.failed': 'Failed',
  defaultPartitioner: 'default ({keys, select, none {sticky} all {key hash} other {key hash or sticky}})',
  metric:
    '{metric, select, bytesOnDisk {bytes on disk} batches {the number of batches} fullestPartition {the spread over partitions} latencyMs {latency} other {throughput}}',

  compressed:
    '{names} {count, plural, one {stores} other {store}} these records in {percent} % of their uncompressed size.',
  best:
    '{name} {metric, select, bytesOnDisk {takes the least space} batches {writes the fewest batches} fullestPartition {spreads the records most evenly} latencyMs {has the lowest latency} other {has the highest throughput}}: ' +
    '{figure}, against {worstFigure} with {worst}.',
  worse:
    '{metric, select, bytesOnDisk {The log is larger} batches {There are more batches} fullestPartition {The spread over partitions is less even} latencyMs {Latency is higher} other {Throughput is lower}} ' +
    'with {names} than with {name}.',
  tied: 'Between {names}, there is no clear difference in {metrics}.',
  same: 'There is no clear difference in {metrics}.',
  missed: 'A difference of up to {differences} could have been missed.',
  percentIn: '{percent, number} % in {metric}',
  ignoresKeys:
    'RoundRobinPartitioner ignores keys, so the records of one key go to different partitions and lose their order.',
  removeKeys:
    'The default partitioner is sticky only for records without a key. To see that effect, remove the keys.',
  setRate:
    'At full speed, batches fill at once. To see the effect of {setting}, set a rate such as {rate, number} records per second.',
  removeRate: 'batch.size matters only when batches fill. To see its effect, send at full speed.',
  figure:
    '{figure}{metric, select, bytesOnDisk { bytes} fullestPartition { in the fullest partition} latencyMs { ms} recordsPerSecond { records/s} other {}}',
  failed:
    'With {name}, {failed, number} of {records, number} records failed{errors, select, none { without an error} other { ({errors})}}' +
    '{isWarmUp, select, true { while the producer was new} other {}}, so it is not compared.',
  duplicated: 'With {name}, retries stored some records twice.',
  nothingToCompare: 'A comparison needs two values that store all records.',
  unfilled:
    'There are too few records to fill a batch, so the ratio and the records per batch are left empty.',
  unfilledWith:
    'With {names}, there are too few records to fill a batch, so the ratio and the records per batch are left empty.',
  belowPace: 'With {names}, throughput stayed below {rate, number} records per second.',
  untimed:
    'There are too few records to time, so latency and throughput are left empty. ' +
    'To time them, {rate, plural, =0 {use at least {records} records} other {set a rate of at most # records per second}}.',

  list: '{records, plural, one {# record} other {# records}}',
  listStart: 'The first {records, number} of {listed, number} records',
  file: '{records} from {fileName}',
  pattern: "{records} from the producer's pattern",
  workload:
    '{records} ({bytes, number} bytes), sent to a topic with {partitions, plural, one {# partition} other {# partitions}}' +
    '{replicas, plural, one {} other { and # replicas}} ' +
    '{pace, select, none {as fast as possible} kept {at {rate, number} per second} other {at up to {rate, number} per second}}, ' +
    'then flushed. Medians of {rounds} rounds.',
  config: 'Other settings: {config}.',
  producerConfig:
    "Producer {label}'s other settings{isTransactional, select, true {, without its transactional.id} other {}}: {config}.",
  ignored: 'The built-in client ignores {keys}.',
  alike: 'Records from a pattern are alike, and compress better than real ones.',
  destinations: 'The topics and partitions that the records name are ignored.',
  acks: 'With acks=0, latency ends when the request is written.',
  runningProducer:
    'The producer has already learnt the compression ratio, as a long-running one has. A new producer writes smaller batches.',
  singleBatches:
    "With {names}, all of a partition's records fit in one batch, so more records would give larger batches.",
  spread: 'The records per partition are those of a typical round.',
  evensOut: 'A sticky partitioner evens them out over a longer time.',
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
  'column.fullestPartition': '파티션당 레코드',
  'column.failed': '실패',
  defaultPartitioner: '기본값({keys, select, none {스티키} all {키 해시} other {키 해시 또는 스티키}})',
  metric:
    '{metric, select, bytesOnDisk {디스크 사용량} batches {배치 수} fullestPartition {파티션별 분포} latencyMs {지연 시간} other {처리량}}',

  compressed: '{names} 사용 시 이 레코드는 압축 전 크기의 {percent}%로 저장됩니다.',
  best:
    '{name} 사용 시 {metric, select, bytesOnDisk {디스크를 가장 적게 씁니다} batches {배치가 가장 적습니다} fullestPartition {레코드가 가장 고르게 분산됩니다} latencyMs {지연 시간이 가장 짧습니다} other {처리량이 가장 높습니다}}' +
    '({figure}, {worst} 사용 시 {worstFigure}).',
  worse:
    '{names} 사용 시 {name}보다 ' +
    '{metric, select, bytesOnDisk {디스크를 많이 씁니다} batches {배치가 많습니다} fullestPartition {레코드가 덜 고르게 분산됩니다} latencyMs {지연 시간이 깁니다} other {처리량이 낮습니다}}.',
  tied: '{names} 사이에는 {metrics}에 뚜렷한 차이가 없습니다.',
  same: '{metrics}에 뚜렷한 차이가 없습니다.',
  missed: '{differences} 이내의 차이는 측정에서 드러나지 않았을 수 있습니다.',
  percentIn: '{metric} {percent, number}%',
  ignoresKeys:
    'RoundRobinPartitioner는 키를 무시하므로, 키가 같은 레코드도 여러 파티션으로 흩어져 순서가 보장되지 않습니다.',
  removeKeys: '기본 파티셔너는 키가 없는 레코드에만 스티키 방식을 씁니다. 그 효과를 보려면 키를 빼세요.',
  setRate:
    '최대 속도에서는 배치가 곧바로 채워집니다. {setting} 설정의 효과를 보려면 초당 레코드 수를 {rate, number} 정도로 지정하세요.',
  removeRate: 'batch.size는 배치가 가득 찰 때만 영향을 줍니다. 효과를 보려면 최대 속도로 보내세요.',
  figure:
    '{metric, select, recordsPerSecond {초당 } fullestPartition {한 파티션에 최대 } other {}}{figure}{metric, select, bytesOnDisk {바이트} latencyMs { ms} other {개}}',
  failed:
    '{name} 사용 시 {isWarmUp, select, true {프로듀서를 시작한 직후에 } other {}}레코드 {records, number}개 중 {failed, number}개가 {errors, select, none {오류 없이 유실되어} other {실패하여({errors})}} 비교에서 제외했습니다.',
  duplicated: '{name} 사용 시 재시도로 일부 레코드가 중복 저장되었습니다.',
  nothingToCompare: '비교하려면 레코드를 모두 저장한 값이 두 개 이상 필요합니다.',
  unfilled: '배치를 채우기에는 레코드가 너무 적어 압축비와 배치당 레코드를 비워 두었습니다.',
  unfilledWith:
    '{names} 사용 시 배치를 채우기에는 레코드가 너무 적어 압축비와 배치당 레코드를 비워 두었습니다.',
  belowPace: '{names} 사용 시 처리량이 초당 {rate, number}개에 미치지 못했습니다.',
  untimed:
    '시간을 재기에는 레코드가 너무 적어 지연 시간과 처리량을 비워 두었습니다. ' +
    '시간을 재려면 {rate, plural, =0 {레코드를 {records}개 이상 사용하세요} other {초당 레코드 수를 # 이하로 지정하세요}}.',

  list: '레코드 {records, number}개',
  listStart: '레코드 {listed, number}개 중 처음 {records, number}개',
  file: '{fileName}의 {records}',
  pattern: '프로듀서의 패턴으로 만든 {records}',
  workload:
    '{records}({bytes, number}바이트)를 파티션이 {partitions}개{replicas, plural, =1 {} other {, 레플리카가 #개}}인 토픽에 ' +
    '{pace, select, none {최대한 빨리} kept {초당 {rate, number}개씩} other {초당 최대 {rate, number}개씩}} 보낸 뒤 flush했습니다. ' +
    '{rounds}회 측정한 중앙값입니다.',
  config: '나머지 설정: {config}.',
  producerConfig:
    '프로듀서 {label}의 나머지 설정{isTransactional, select, true {(transactional.id 제외)} other {}}: {config}.',
  ignored: '내장 클라이언트는 {keys} 설정을 무시합니다.',
  alike: '패턴으로 만든 레코드는 서로 비슷해서 실제 데이터보다 잘 압축됩니다.',
  destinations: '레코드에 지정된 토픽과 파티션은 무시했습니다.',
  acks: 'acks=0의 지연 시간은 요청을 쓸 때까지의 시간입니다.',
  runningProducer:
    '오래 실행된 프로듀서처럼 압축비를 이미 파악한 상태에서 측정했습니다. 막 시작한 프로듀서는 배치가 더 작습니다.',
  singleBatches:
    '{names} 사용 시 파티션의 모든 레코드가 배치 하나에 들어가므로, 레코드가 더 많으면 배치도 더 커집니다.',
  spread: '파티션당 레코드는 대표적인 한 회차의 값입니다.',
  evensOut: '스티키 파티셔너도 오래 보내면 고르게 분산됩니다.',
  queued: '최대 속도에서는 지연 시간의 대부분이 큐에서 기다린 시간입니다.',
  times:
    '시간은 이 컴퓨터에서 내장 클라이언트와 브로커로 잰 값이며, 운영 클러스터의 성능을 예측하지 않습니다.',
};

/** The texts by language. */
export const COMPARE_TEXT = { en, ko };
export type CompareTextKey = keyof typeof en;
