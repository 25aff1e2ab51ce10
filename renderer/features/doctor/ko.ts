import type { doctorEn } from './en.ts';

/** Korean text for the config doctor. */
export const doctorKo: Record<keyof typeof doctorEn, string> = {
  'doctor.title': '설정 진단',
  'doctor.subtitle': 'properties, Spring 설정 또는 클라이언트 시작 로그를 붙여 넣으세요',
  'doctor.client': '클라이언트',
  'doctor.client.producer': '프로듀서',
  'doctor.client.consumer': '컨슈머',
  'doctor.profile': '클라이언트 버전',
  'doctor.starts': 'kafka-clients {release:은/는} 이 설정으로 시작할 수 있습니다',
  'doctor.rejected': 'kafka-clients {release:은/는} 이 설정으로 시작할 수 없습니다',
  'doctor.onLine': '입력한 설정의 {line}번째 줄을 확인하세요.',
  'doctor.idempotent': '이 프로듀서는 멱등성을 사용합니다.',
  'doctor.notIdempotent': '이 프로듀서는 멱등성을 사용하지 않습니다.',
  'doctor.idempotence.given': '입력한 설정에 enable.idempotence 값이 명시되어 있습니다.',
  'doctor.idempotence.default': '멱등성이 기본으로 켜져 있습니다.',
  'doctor.idempotence.default-off': '멱등성이 기본으로 꺼져 있습니다.',
  'doctor.idempotence.given-off': 'enable.idempotence를 false로 지정했습니다.',
  'doctor.idempotence.transactional-id': 'transactional.id를 지정해 멱등성이 자동으로 켜졌습니다.',
  'doctor.idempotence.disabled': '{because} 설정과 충돌하므로 클라이언트가 오류 없이 멱등성을 끕니다.',
  'doctor.elsewhere.rejected': '클라이언트가 시작되지 않습니다.',
  'doctor.elsewhere.starts': '클라이언트가 정상적으로 시작됩니다.',
  'doctor.elsewhere.differs': '설정 {count}개가 다름',
  'doctor.findings': '진단 결과',
  'doctor.noFindings': '발견된 문제가 없습니다.',
  'doctor.loggedOnly': '클라이언트 로그에만 남는 메시지:',
  'doctor.unknown.later': '이후 버전에 추가된 설정입니다. 이 버전에서는 무시됩니다.',
  'doctor.unknown.earlier': '이전 버전에만 있던 설정입니다. 이 버전에서는 무시됩니다.',
  'doctor.unknown.producer': '프로듀서의 설정입니다. 컨슈머는 이 설정을 무시합니다.',
  'doctor.unknown.consumer': '컨슈머의 설정입니다. 프로듀서는 이 설정을 무시합니다.',
  'doctor.unknown.admin': 'Admin 클라이언트의 설정입니다. 이 클라이언트는 이 설정을 무시합니다.',
  'doctor.finding.order-at-risk':
    '멱등성 없이 요청을 최대 {inFlight}개까지 동시에 보내므로 재시도할 때 레코드 순서가 바뀔 수 있습니다.',
  'doctor.finding.duplicates-possible':
    '멱등성이 없으면 ACK 유실 후 재시도할 때 배치가 중복 기록될 수 있습니다.',
  'doctor.finding.acks-none':
    '브로커가 ACK를 보내지 않아 레코드가 유실되어도 알 수 없습니다. 오프셋은 −1로 반환됩니다.',
  'doctor.finding.acks-leader-only': '레코드가 복제되기 전에 리더에 장애가 나면 그 레코드는 유실됩니다.',
  'doctor.finding.idempotence-lost-silently': '기본으로 켜지는 멱등성이 {because} 때문에 꺼졌습니다.',
  'doctor.finding.retries-bounded-by-timeout':
    '재시도 {retries}번을 모두 쓰거나 그전에 전송 타임아웃({deliveryTimeoutMs} ms)이 만료되면 배치 전송이 실패합니다.',
  'doctor.finding.security-unchecked':
    'TLS와 SASL 설정은 형식만 검사합니다. 키스토어를 열거나 로그인해 보지는 않습니다.',
  'doctor.finding.batch-over-request-size':
    'batch.size({batchSize}바이트)가 max.request.size({maxRequestSize}바이트)보다 큽니다. 가득 찬 배치도 단독 요청으로 전송되지만, 브로커가 크기 초과로 거부할 수 있습니다.',
  'doctor.finding.buffer-under-batch-size':
    'buffer.memory({bufferMemory}바이트)가 batch.size({batchSize}바이트)보다 작아서 배치를 만들 수 없고 send()가 실패합니다.',
  'doctor.finding.batching-off': '배치 크기가 0이면 레코드를 묶어 보내지 않습니다.',
  'doctor.finding.transaction-timeout-over-broker-max':
    '트랜잭션 타임아웃({timeoutMs} ms)이 transaction.max.timeout.ms 기본값(900000 ms)보다 큽니다. 브로커에서 한도를 늘리지 않으면 initTransactions()가 INVALID_TRANSACTION_TIMEOUT (50) 오류로 실패합니다.',
  'doctor.finding.transaction-timeout-unused': 'transactional.id가 없으면 적용되지 않는 설정입니다.',
  'doctor.finding.no-group': 'group.id가 없으면 직접 지정한 파티션만 읽고, 오프셋을 커밋할 수 없습니다.',
  'doctor.finding.auto-commit':
    'poll()은 처리 완료 여부와 관계없이 이미 반환한 레코드의 오프셋을 {intervalMs} ms마다 커밋합니다. 장애 후에는 마지막 커밋 이후의 레코드를 다시 읽습니다.',
  'doctor.finding.begins-at-end':
    '그룹이 커밋한 오프셋이 없는 파티션은 로그 끝부터 읽습니다. 그전에 기록된 레코드는 읽지 않습니다. 토픽에 파티션을 새로 추가했을 때도 마찬가지입니다.',
  'doctor.finding.coordinator-decides':
    'group.protocol=consumer에서는 세션 타임아웃, 하트비트 간격, 할당 전략을 브로커에서 설정합니다. 4.0 이상의 브로커가 필요합니다(3.7부터는 시험용).',
  'doctor.finding.reads-uncommitted':
    '열려 있거나 중단된 트랜잭션의 레코드도 읽습니다. read_committed 컨슈머는 이를 제외합니다.',
  'doctor.finding.class-not-of-kafka':
    '{class:은/는} 이 Kafka 버전의 알려진 클래스가 아닙니다. 클래스패스에 없으면 다음 오류가 발생합니다: {sentence}',
  'doctor.finding.serializer-not-given':
    '{key:을/를} 설정이나 생성자에 지정해야 합니다. 그렇지 않으면 다음 오류가 발생합니다: {sentence}',
  'doctor.finding.hosts-unchecked':
    '{hosts}의 DNS 조회는 검사하지 않았습니다. Java 클라이언트는 일부 호스트의 조회에 실패하면 경고만 남기고, 모두 실패하면 ConfigException을 던집니다: "{sentence}".',
  'doctor.finding.jaas-elsewhere':
    'JAAS 로그인 설정이 없어 Java 클라이언트는 시스템 속성 java.security.auth.login.config에 지정된 파일을 읽습니다. 이 속성도 없으면 시작할 때 IllegalArgumentException이 발생합니다: "{sentence}".',
  'doctor.finding.jaas-untried':
    'JAAS 설정의 형식은 올바릅니다. {module} 클래스가 클래스패스에 있는지와 실제 로그인 성공 여부는 검사하지 않았습니다.',
  'doctor.finding.byte-order-mark':
    '텍스트가 바이트 순서 표시(BOM)로 시작합니다. Java는 BOM을 첫 번째 키의 일부로 읽으므로 "{key}" 설정이 무시됩니다. BOM 없는 UTF-8로 저장하세요.',
  'doctor.finding.given-twice':
    '같은 설정이 여러 번 지정되었습니다(줄 번호: {lines}). {line}번째 줄의 값만 적용됩니다.',
  'doctor.finding.spaces-at-end':
    '설정값 끝에 공백이 있습니다. Kafka 클라이언트는 이 공백을 제거하고 값을 사용합니다.',
  'doctor.finding.bootstrap-assumed':
    '입력한 내용을 전체 설정의 일부로 보고 검사했습니다. 다른 곳에서 bootstrap.servers를 지정해야 클라이언트가 시작됩니다.',
  'doctor.finding.spring-defaults': '입력한 내용에는 없지만 Spring이 지정하는 설정입니다.',
  'doctor.transactional': '트랜잭션을 사용합니다.',
  'doctor.notTransactional': '트랜잭션은 사용하지 않습니다.',
  'doctor.finding.shared-prefix':
    '이 접두사로 여러 인스턴스를 동시에 실행하면 transactional.id가 겹쳐 서로를 펜싱합니다.',
  'doctor.finding.placeholder-id':
    '{name} 값은 실행할 때 정해지므로 여기서는 이름으로 대신했습니다. 비어 있지 않은 올바른 ID라면 결과는 같습니다.',
  'doctor.finding.placeholder-default':
    '입력한 내용에 {name} 값이 없어 기본값("{value}")을 가정했습니다. 실행 환경에서는 달라질 수 있습니다.',
  'doctor.springProfile': 'Spring 프로파일',
  'doctor.springProfile.fromInput': '입력한 설정대로',
  'doctor.readAs':
    '입력한 내용을 {client, select, producer {프로듀서} other {컨슈머}}의 {format, select, properties {properties 설정으로} other {Spring Boot 설정으로}} 인식했습니다.',
  'doctor.readAsLog':
    '입력한 내용을 Kafka {profile} {client, select, producer {프로듀서} other {컨슈머}}가 시작할 때 출력한 로그로 인식했습니다.',
  'doctor.effective': '적용되는 설정',
  'doctor.showAll': '기본값도 보기',
  'doctor.key': '설정',
  'doctor.value': '값',
  'doctor.source': '값의 출처',
  'doctor.source.default': '기본값',
  'doctor.source.spring': 'Spring 기본값',
  'doctor.source.given': '직접 지정한 값',
  'doctor.source.changed': '클라이언트가 변경',
  'doctor.source.changedFrom': '클라이언트가 변경(입력값: {given})',
  'doctor.default': '{profile} 기본값',
  'doctor.unknown.custom':
    '클라이언트는 이 설정을 무시합니다. 직렬화기나 애플리케이션 코드가 읽을 수는 있습니다.',
  'doctor.springProfiles': '활성 Spring 프로파일: {profiles}.',
  'doctor.finding.spring-assumed':
    'Spring Boot가 이 파일로 자동 구성하는 클라이언트를 검사한 결과입니다. 코드, 다른 파일, 환경 변수가 설정을 덮어쓸 수 있습니다.',
  'doctor.undetermined': '해석하지 못한 내용이 있어 판정하지 않습니다',
  'doctor.getLog':
    'Java 클라이언트는 어떤 프레임워크에서든 실제 적용된 설정을 로그에 남깁니다. org.apache.kafka 로거를 INFO로 설정하고 애플리케이션을 시작한 뒤 한 번 전송하거나 poll하세요. 그런 다음 클라이언트 하나의 “ProducerConfig values:” 또는 “ConsumerConfig values:” 줄부터 “Kafka version:” 줄까지 붙여 넣으세요.',
  'doctor.form.compose':
    'Docker Compose 파일로 보이며, 이 형식은 검사하지 않습니다. 브로커를 진단하려면 실행한 뒤 연결하세요.',
  'doctor.form.environment': '환경 변수가 있습니다. 환경 변수는 검사하지 않습니다.',
  'doctor.form.binder': 'Spring Cloud Stream 바인더 설정이 있습니다. 이 설정은 검사하지 않습니다.',
  'doctor.form.quarkus': 'Quarkus 또는 MicroProfile 설정이 있습니다. 이 설정은 검사하지 않습니다.',
  'doctor.form.connect': 'Kafka Connect 설정이 있습니다. 이 설정은 검사하지 않습니다.',
  'doctor.form.streams': 'Kafka Streams 설정이 있습니다. 이 설정은 검사하지 않습니다.',
  'doctor.form.librdkafka':
    'librdkafka 설정이 있습니다. Java 클라이언트만 검사하며, 두 클라이언트는 기본값과 규칙이 다릅니다.',
  'doctor.form.broker': '브로커 설정이 있습니다. 이 설정은 검사하지 않습니다.',
  'doctor.form.code': '소스 코드가 있습니다. 코드는 검사하지 않습니다.',
  'doctor.finding.not-understood': '해석하지 못했습니다. 클라이언트 설정에 영향을 줄 수 있습니다.',
  'doctor.finding.misspelled': 'Java 클라이언트에 없는 설정입니다. {nearest}의 오타인가요?',
  'doctor.finding.unresolved-value':
    '값이 자리표시자이거나 표기가 모호합니다. 검사하려면 설정을 복사한 뒤, 클라이언트가 실제로 받는 값을 따옴표나 주석 없이 적어 주세요.',
  'doctor.finding.malformed-escape':
    '잘못된 유니코드 이스케이프가 있으면 Java가 properties 파일을 읽지 못합니다. 경로의 백슬래시는 두 번 쓰세요.',
  'doctor.finding.no-settings': '프로듀서나 컨슈머 설정을 찾지 못했습니다.',
  'doctor.finding.more-unread': '이 줄부터 나오는 문제 {count}개는 표시하지 않았습니다.',
  'doctor.finding.several-configs':
    '같은 종류의 다른 클라이언트 설정이 여기서 시작됩니다. 블록을 하나만 남기세요.',
  'doctor.finding.log-incomplete':
    '블록에 {key} 등 설정 {count}개가 없습니다. 블록 전체와 “Kafka version:” 줄을 포함하세요. 2.7 이전 클라이언트는 검사하지 않습니다.',
  'doctor.finding.log-unreliable':
    '3.0.0과 3.1.0 클라이언트는 멱등성이 꺼져 있어도 true로 기록합니다(KAFKA-13598). “Kafka version:” 줄을 포함하고, 해당 버전이면 업그레이드하세요.',
  'doctor.finding.logged-failure':
    '클라이언트가 시작되지 못했습니다. 뒤에 나오는 “Caused by” 줄에서 원인을 확인하세요.',
  'doctor.finding.spring-ignores':
    'Spring Boot에 없는 속성이어서 코드에서 직접 읽을 때만 적용됩니다. Kafka 설정은 {prefix}properties 아래에 지정하세요.',
  'doctor.finding.spring-profile-unresolved':
    '입력한 내용만으로는 활성 프로파일을 알 수 없습니다. 프로파일을 선택하세요.',
  'doctor.finding.spring-profile-absent':
    '{profile} 프로파일의 설정은 다른 파일에 있을 수 있습니다. 입력한 내용만 검사하려면 default 프로파일을 선택하세요.',
  'doctor.finding.documents-disagree':
    '{earlier}번째 줄과 값이 다르고, 두 문서 모두 프로파일이 지정되지 않았습니다.',
  'doctor.line': '{line}번째 줄',
};
