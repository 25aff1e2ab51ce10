/** Translates the comments of the programs in `docs/examples`, for lessons and for saved projects. */

/** The text of a line comment in Java or in a properties file. */
export const COMMENT = /(?<=(?:^| )(?:\/\/|#) ).+$/gm;

/** Returns source code with its comments in a language. */
export function translateComments(code: string, language: 'en' | 'ko'): string {
  return language === 'en' ? code : code.replaceAll(COMMENT, (comment) => COMMENTS_KO[comment] ?? comment);
}

/** The Korean text of each comment, by its English text. */
export const COMMENTS_KO: { readonly [comment: string]: string } = {
  '[settings] Paste below this line, in place of what you pasted before.':
    '[settings] 이 줄 아래에 붙여 넣으세요. 전에 붙여 넣은 코드는 지우세요.',
  '[send] Paste below this line, in place of what you pasted before.':
    '[send] 이 줄 아래에 붙여 넣으세요. 전에 붙여 넣은 코드는 지우세요.',
  '[transaction] Paste below this line, in place of what you pasted before.':
    '[transaction] 이 줄 아래에 붙여 넣으세요. 전에 붙여 넣은 코드는 지우세요.',
  '[start] Paste below this line, in place of what you pasted before.':
    '[start] 이 줄 아래에 붙여 넣으세요. 전에 붙여 넣은 코드는 지우세요.',
  '[process] Paste below this line, in place of what you pasted before.':
    '[process] 이 줄 아래에 붙여 넣으세요. 전에 붙여 넣은 코드는 지우세요.',
  'Sends three orders, and prints where each was stored.':
    '주문 3건을 보내고 각각 어디에 저장되었는지 출력합니다.',
  "the lab's address": 'Fencepost 브로커의 주소',
  'topic, key, value': '토픽, 키, 값',
  'prints the partition and the offset': '파티션과 오프셋을 출력',
  'Leaving this block calls close(), which waits for the result of every send().':
    '이 블록을 벗어나면 close()가 호출되어 모든 send()의 결과를 기다립니다.',
  'Sends two orders in a transaction, and waits for Enter before it commits.':
    '트랜잭션으로 주문 2건을 보낸 뒤, Enter를 누르면 커밋합니다.',
  'Ten minutes, so that you can stop and look. Remove these three lines in a real service.':
    '멈춰 놓고 살펴볼 수 있도록 10분으로 늘렸습니다. 실제 서비스에서는 이 세 줄을 지우세요.',
  'A fenced producer cannot even abort.': '펜싱된 프로듀서는 트랜잭션을 중단할 수도 없습니다.',
  'Prints the orders until you press Ctrl-C.': 'Ctrl-C를 누를 때까지 주문을 읽어 출력합니다.',
  'Each run is a new group, and reads from the beginning.': '실행할 때마다 새 그룹으로 처음부터 읽습니다.',
  'Otherwise, close() would commit the offsets of records that were not processed.':
    '되감지 않으면 close()가 처리하지 못한 레코드의 오프셋까지 커밋합니다.',
  "The lab's address and the console. Nothing here affects how records are delivered.":
    '브로커 주소와 콘솔 입출력을 맡습니다. 레코드 전송 방식에는 영향을 주지 않습니다.',
  'A Kafka client would retry silently for a minute or more.':
    'Kafka 클라이언트는 연결에 실패해도 1분 이상 아무 출력 없이 재시도합니다.',
  'Distinguishes the records of two runs.': '어느 실행에서 보낸 레코드인지 구별하는 값입니다.',
  'Creates the topic if it is missing, and returns the address. Exits if no broker responds.':
    '토픽이 없으면 만들고 브로커 주소를 반환합니다. 브로커가 응답하지 않으면 종료합니다.',
  'On Windows, Ctrl-C ends the input just before it ends the process.':
    'Windows에서는 Ctrl-C를 누르면 프로세스가 끝나기 직전에 입력이 먼저 닫힙니다.',
  'Ctrl-C sets the flag, and gives the calling thread 5 s to close its consumer.':
    'Ctrl-C를 누르면 플래그를 켜고, 컨슈머가 닫힐 때까지 최대 5초 기다립니다.',
  "12 partitions, and the cluster's default number of replicas.":
    '파티션은 12개로 하고, 복제본 수는 클러스터의 기본값을 따릅니다.',
  "Needs three brokers. Choose them in Fencepost's Settings.":
    '브로커 3대가 필요합니다. Fencepost의 설정에서 브로커 수를 바꾸세요.',
  '1 partition, stored on 3 brokers': '파티션 1개를 브로커 3대에 저장',
  'The ID stays the same when the order is sent again.': '주문을 다시 보내도 ID는 같습니다.',
  'both records, or neither': '둘 다 커밋되거나 둘 다 중단됨',
  'assign() replaces subscribe()': 'subscribe() 대신 assign()을 사용',
  'If the log is shorter than that, auto.offset.reset applies.':
    '로그가 그보다 짧으면 auto.offset.reset을 따릅니다.',
  'needs client 4.x': '클라이언트 4.x 필요',
  'The second argument is the key.': '두 번째 인자가 키입니다.',
  'No key and no partitioner.class: the sticky partitioner chooses.':
    '키와 partitioner.class가 없으면 스티키 파티셔너가 쓰입니다.',
  'bytes per batch; default 16384': '배치당 바이트 수, 기본값 16384',
  'larger records are rejected': '이보다 큰 레코드는 거부',
  'wait up to 20 ms for more records': '다음 레코드를 최대 20ms 기다림',
  'the default, 32 MiB': '기본값, 32MiB',
  'default 60000': '기본값 60000',
  'default: none': '기본값 none',
  'fuller batches compress better': '배치가 찰수록 압축이 잘 됨',
  'At most once: only for data that you can afford to lose.':
    '최대 한 번 전송: 유실되어도 되는 데이터에만 쓰세요.',
  'Both are defaults: retry until two minutes have passed.':
    '둘 다 기본값입니다. 2분이 지날 때까지 재전송합니다.',
  'the default': '기본값',
  'a conflict now fails at start-up': '충돌하는 설정이 있으면 시작할 때 실패',
  'the next poll() starts at offset 7': '다음 poll()은 오프셋 7부터 읽음',
  'the record is now in the log': '이제 레코드가 로그에 있음',
  'appends a marker and deletes nothing': '마커만 추가하고 레코드는 지우지 않음',
  'a tombstone': '툼스톤',
  'sends FindCoordinator and InitProducerId': 'FindCoordinator, InitProducerId 요청',
  'no request': '요청 없음',
  'sends AddPartitionsToTxn (TV1 only) and Produce': 'AddPartitionsToTxn(TV1만), Produce 요청',
  'sends EndTxn': 'EndTxn 요청',
  'the default since Kafka 3.0': 'Kafka 3.0부터 기본값',
  'An exception ends the process. Run it under a supervisor that starts it again.':
    '예외가 나면 프로세스가 끝납니다. systemd나 Kubernetes처럼 재시작해 주는 환경에서 실행하세요.',
  'Each running instance needs its own ID. Set INSTANCE_NAME to keep it across restarts.':
    '실행 중인 인스턴스마다 ID가 달라야 합니다. 재시작해도 유지하려면 INSTANCE_NAME을 지정하세요.',
  'Must be longer than the slowest call of the listener.': '리스너의 최대 처리 시간보다 길어야 합니다.',
  'Longer than the slowest batch. After a crash, consumers can wait this long.':
    '가장 느린 배치의 처리 시간보다 길게 잡습니다. 장애가 나면 컨슈머가 이만큼 기다릴 수 있습니다.',
  'the same for all instances': '모든 인스턴스가 같은 값을 사용',
  'only the transaction commits offsets': '오프셋은 트랜잭션으로만 커밋',
  'skip aborted orders': '중단된 주문은 건너뜀',
  'without a committed offset, skip nothing': '커밋된 오프셋이 없으면 처음부터 읽음',
  'keeps each transaction short': '트랜잭션을 짧게 유지',
  'The group metadata lets the broker reject an instance that has lost its partitions.':
    '그룹 메타데이터를 넘겨야 파티션을 잃은 인스턴스를 브로커가 거부할 수 있습니다.',
  'throws if any send failed': '전송이 하나라도 실패했으면 예외 발생',
  "Throws if the producer is fenced or the commit's outcome is unknown. The process ends.":
    '펜싱되었거나 커밋 결과를 알 수 없으면 여기서 예외가 납니다. 잡지 말고 프로세스를 끝내세요.',
  'An abort does not move the consumer back. Without this, the aborted orders would be skipped.':
    '트랜잭션을 중단해도 컨슈머의 위치는 그대로입니다. 되감지 않으면 중단된 주문을 건너뜁니다.',
  'null before the first commit': '첫 커밋 전에는 null',
  'Writes exactly one invoice or dead letter for each order.':
    '주문마다 청구서나 데드 레터를 정확히 하나 발행합니다.',
  'close() leaves the group, so the next instance need not wait for the session timeout':
    'close()를 호출하면 그룹에서 탈퇴하므로 다음 인스턴스가 세션 타임아웃을 기다리지 않음',
  'On SIGTERM, gives the loop 10 s to finish its batch and close the clients.':
    'SIGTERM을 받으면 루프가 배치를 마치고 클라이언트를 닫을 때까지 최대 10초 기다립니다.',
  "Spring begins a transaction, calls this method, adds the order's offset and commits.":
    'Spring이 트랜잭션을 시작하고 이 메서드를 호출한 뒤, 주문의 오프셋을 넣어 커밋합니다.',
  'By default, Spring skips an order after ten failed attempts.':
    '기본 설정에서는 열 번 실패한 주문을 건너뜁니다.',
  'A commit that timed out may have succeeded, so a retry could write a second invoice.':
    '타임아웃된 커밋은 성공했을 수도 있으므로, 재시도하면 청구서가 중복될 수 있습니다.',
  'By default, Spring continues without rewinding, even if only the transaction timed out.':
    '기본 설정에서는 펜싱되어도 되감지 않고 계속 읽습니다. 트랜잭션 타임아웃일 때도 마찬가지입니다.',
  'A supervisor starts the process again, and it resumes at the committed offsets.':
    '프로세스가 재시작되면 커밋된 오프셋부터 다시 읽습니다.',
  'System.exit() would wait for this listener thread': 'System.exit()은 이 리스너 스레드가 끝나기를 기다림',
  'Turns transactions on. Each running instance needs its own prefix.':
    '트랜잭션을 켭니다. 실행 중인 인스턴스마다 접두사가 달라야 합니다.',
  'One database transaction stores both rows or neither. Kafka is not involved yet.':
    '두 행을 DB 트랜잭션 하나로 저장합니다. 아직 Kafka는 쓰지 않습니다.',
  'At least once: after a crash between the send and the DELETE, the row is sent again.':
    '적어도 한 번 전송: 전송과 DELETE 사이에 죽으면 같은 행을 다시 보냅니다.',
  'Stores exactly one invoice for each valid order, without Kafka transactions:':
    'Kafka 트랜잭션 없이, 올바른 주문마다 청구서를 정확히 하나 저장합니다.',
  'OrderController -> table outbox -> OutboxRelay -> topic orders -> InvoiceListener -> table invoices.':
    'OrderController -> outbox 테이블 -> OutboxRelay -> orders 토픽 -> InvoiceListener -> invoices 테이블',
  'The listener would normally be another service, with its own database.':
    '실제로는 리스너가 자기 DB를 가진 별도 서비스인 경우가 많습니다.',
  'After a fatal error, the web server would keep running without a consumer. Exit, so that a supervisor restarts both.':
    '복구할 수 없는 오류가 나면 컨슈머 없이 웹 서버만 남습니다. 둘 다 재시작되도록 프로세스를 끝냅니다.',
  'The API has no authentication, so accept requests only from this machine.':
    'API에 인증이 없으므로 이 컴퓨터에서 보낸 요청만 받습니다.',
  'Choose the file with --database=PATH. Instances can share it. For PostgreSQL, replace the URL.':
    '파일은 --database=PATH로 지정합니다. 여러 인스턴스가 함께 써도 됩니다. PostgreSQL을 쓰려면 URL을 바꾸세요.',
  'A dead letter is the whole order and a stack trace. Give orders-dlt the same max.message.bytes.':
    '데드 레터에는 주문 전체와 스택 트레이스가 담깁니다. orders-dlt의 max.message.bytes도 같은 값으로 설정하세요.',
  'Returns the reason if Kafka would reject the record on every retry, and otherwise null.':
    '재시도해도 Kafka가 거부할 레코드이면 그 이유를, 아니면 null을 반환합니다.',
  "A copy could be too large as well, so keep the order's position and its beginning.":
    '그대로 복사하면 역시 너무 클 수 있으므로 주문의 위치와 앞부분만 남깁니다.',
  'A rejected invoice fails other sends too. One transaction per order shows which it was.':
    '청구서 하나가 거부되면 다른 전송도 함께 실패합니다. 주문마다 트랜잭션을 따로 열어 원인을 가려냅니다.',
  'Before 4.4, if a send fails during sendOffsetsToTransaction(), a later commit can include its offsets.':
    '4.4 이전에는 sendOffsetsToTransaction() 도중에 전송이 실패하면 그 오프셋이 다음 트랜잭션에서 커밋될 수 있습니다.',
  'the caller rewinds and retries': '호출한 쪽에서 되감고 재시도',
  'After a failed send, the transaction can only abort. The retry writes the dead letter.':
    '전송이 실패한 트랜잭션은 중단할 수밖에 없습니다. 데드 레터는 재시도할 때 보냅니다.',
  'A row that Kafka would reject on every retry stays in the table, with its error.':
    '재시도해도 Kafka가 거부할 행은 오류를 기록해 테이블에 남겨 둡니다.',
  'wait for the ACK': 'ACK를 기다림',
  'the producer may be unusable': '프로듀서를 더 쓸 수 없는 상태일 수 있음',
  'the next run starts at this row': '다음 실행은 이 행부터 시작',
  'Spring commits the offset after this returns, so an order can arrive again.':
    'Spring은 이 메서드가 끝난 뒤에 오프셋을 커밋하므로 같은 주문이 다시 올 수 있습니다.',
  'The column order_id is UNIQUE, which makes the second INSERT do nothing.':
    'order_id 컬럼이 UNIQUE이므로 두 번째 INSERT는 아무 일도 하지 않습니다.',
  'longer than the slowest batch': '가장 느린 배치의 처리 시간보다 길게',
  'writes to orders-dlt': 'orders-dlt로 전송',
  'outlasts a database outage': 'DB 장애가 끝날 때까지 재시도',
  'Only an order that can never succeed becomes a dead letter.':
    '재시도해도 성공할 수 없는 주문만 데드 레터로 보냅니다.',
  'Spring MVC can take a closed database connection for a client that left, and respond with 200.':
    'Spring MVC는 DB 연결이 끊긴 것을 클라이언트가 떠난 것으로 오인해 200으로 응답할 수 있습니다.',
};
