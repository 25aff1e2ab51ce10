/** The Korean text of each comment in the code that lessons show, by its English text. */
export const COMMENTS_KO: { readonly [comment: string]: string } = {
  'The second argument is the key.': '두 번째 인자가 키입니다.',
  '12 partitions, each stored on 3 brokers': '파티션 12개를 각각 브로커 3대에 저장',
  'No key and no partitioner.class: the sticky partitioner chooses.':
    '키와 partitioner.class가 없으면 스티키 파티셔너가 쓰입니다.',
  'settings for new KafkaProducer<>(props)': 'new KafkaProducer<>(props)에 넘길 설정',
  'bytes per batch; default 16384': '배치당 바이트 수, 기본값 16384',
  'larger records are rejected': '이보다 큰 레코드는 거부',
  'wait up to 20 ms for more records': '다음 레코드를 최대 20ms 기다림',
  'the default, 32 MiB': '기본값, 32MiB',
  'default 60000': '기본값 60000',
  'default: none': '기본값 none',
  'fuller batches compress better': '배치가 찰수록 압축이 잘 됨',
  'At most once: only for data that you can afford to lose.':
    '최대 한 번 전송: 잃어도 되는 데이터에만 쓰세요.',
  'Both are defaults: retry until two minutes have passed.':
    '둘 다 기본값입니다. 2분이 지날 때까지 재전송합니다.',
  'the default': '기본값',
  'a conflict now fails at start-up': '충돌하는 설정이 있으면 시작할 때 실패',
  'Producer: the ID stays the same when the order is sent again.':
    '프로듀서: 주문을 다시 보내도 ID는 같습니다.',
  'Consumer: the column order_id is UNIQUE, so a repeated order inserts nothing.':
    '컨슈머: order_id 컬럼이 UNIQUE이므로 같은 주문은 다시 저장되지 않습니다.',
  'explained in the next lesson': '다음 레슨에서 설명',
  'sends FindCoordinator and InitProducerId': 'FindCoordinator, InitProducerId 요청',
  'no request': '요청 없음',
  'sends AddPartitionsToTxn (TV1 only) and Produce': 'AddPartitionsToTxn(TV1만), Produce 요청',
  'sends EndTxn': 'EndTxn 요청',
  'the default since Kafka 3.0': 'Kafka 3.0부터 기본값',
  'An exception ends the process. Run it under a supervisor that starts it again.':
    '예외가 나면 프로세스가 끝납니다. systemd나 Kubernetes처럼 재시작해 주는 환경에서 실행하세요.',
  'Each running instance needs its own ID. Set INSTANCE_NAME to keep it across restarts.':
    '실행 중인 인스턴스마다 ID가 달라야 합니다. 재시작해도 유지하려면 INSTANCE_NAME을 지정하세요.',
  'Longer than the slowest batch. After a crash, consumers can wait this long.':
    '가장 느린 배치보다 길게 잡습니다. 장애가 나면 컨슈머가 이만큼 기다릴 수 있습니다.',
  'the same for all instances': '모든 인스턴스가 같은 값을 사용',
  'only the transaction commits offsets': '오프셋은 트랜잭션으로만 커밋',
  'skip aborted orders': '중단된 주문은 건너뜀',
  'without a committed offset, skip nothing': '커밋된 오프셋이 없으면 처음부터 읽음',
  'keeps each transaction short': '트랜잭션을 짧게 유지',
  'The group metadata lets the broker reject an instance that has lost its partitions.':
    '그룹 메타데이터를 넘겨야 파티션을 잃은 인스턴스를 브로커가 거부할 수 있습니다.',
  'throws if any send failed': '전송이 하나라도 실패했으면 예외 발생',
  "Throws if the producer is fenced or the commit's outcome is unknown. Let that end the process.":
    '펜싱되었거나 커밋 결과를 알 수 없으면 여기서 예외가 납니다. 잡지 말고 프로세스를 끝내세요.',
  'An abort does not move the consumer back. Without this, the aborted orders would be skipped.':
    '트랜잭션을 중단해도 컨슈머의 위치는 그대로입니다. 되감지 않으면 중단된 주문을 건너뜁니다.',
  'null before the first commit': '첫 커밋 전에는 null',
};
