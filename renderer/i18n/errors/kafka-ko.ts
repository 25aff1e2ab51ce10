import type { ERROR_TEXTS, ErrorName } from '#core/protocol/errors.ts';

const MAY_BE_STORED =
  '이 오류가 나도 레코드는 저장되었을 수 있으므로, 애플리케이션이 다시 보내면 멱등성을 켜도 중복될 수 있습니다.';

type Hint<Name extends ErrorName> = (typeof ERROR_TEXTS)[Name]['hint'] extends null ? null : string;

const ERRORS_KO: { readonly [Name in ErrorName]: readonly [description: string, hint: Hint<Name>] } = {
  UNKNOWN_SERVER_ERROR: ['브로커에서 예기치 않은 오류가 발생했습니다.', '브로커 로그를 확인하세요.'],
  NONE: ['오류가 없습니다.', '조치가 필요하지 않습니다.'],
  OFFSET_OUT_OF_RANGE: [
    '요청한 오프셋이 로그 시작 오프셋보다 앞이거나 로그 끝 오프셋보다 뒤입니다.',
    '로그에 존재하는 오프셋으로 seek하세요. 가장 최근 오프셋으로 재설정하면 로그에 남은 레코드를 모두 건너뜁니다.',
  ],
  CORRUPT_MESSAGE: [
    '배치의 CRC나 크기가 올바르지 않거나 그 밖의 손상이 있습니다. 오래된 브로커는 컴팩션 토픽에 키 없는 레코드를 보낼 때도 이 오류를 반환합니다.',
    null,
  ],
  UNKNOWN_TOPIC_OR_PARTITION: [
    '브로커에 해당 토픽이나 파티션이 없습니다.',
    '토픽 이름과 파티션 수를 확인하세요. 새 토픽은 메타데이터 전파에 시간이 걸립니다.',
  ],
  INVALID_FETCH_SIZE: [
    '요청한 fetch 크기가 올바르지 않습니다.',
    '컨슈머의 fetch 크기 제한을 양수로 설정하세요.',
  ],
  LEADER_NOT_AVAILABLE: [
    '리더를 선출하는 중이거나 리더가 될 수 있는 레플리카가 모두 중지되어 파티션에 리더가 없습니다.',
    null,
  ],
  NOT_LEADER_OR_FOLLOWER: [
    '요청을 받은 브로커가 파티션의 리더가 아니거나, 그 브로커에 레플리카가 없습니다.',
    MAY_BE_STORED,
  ],
  REQUEST_TIMED_OUT: ['요청이 제한 시간 안에 끝나지 않았습니다.', MAY_BE_STORED],
  BROKER_NOT_AVAILABLE: ['브로커를 쓸 수 없습니다.', null],
  REPLICA_NOT_AVAILABLE: ['요청한 레플리카를 쓸 수 없습니다.', null],
  MESSAGE_TOO_LARGE: [
    '배치 또는 레코드가 브로커나 프로듀서의 최대 허용 크기를 초과합니다.',
    '프로듀서의 배치 크기를 토픽의 max.message.bytes보다 작게 설정하세요. 레코드 하나가 너무 크다면 그 값과 프로듀서의 크기 제한을 올리세요.',
  ],
  STALE_CONTROLLER_EPOCH: [
    '이전 컨트롤러가 보낸 요청입니다.',
    '클라이언트에서 조치할 필요는 없습니다. 브로커끼리 해결합니다.',
  ],
  OFFSET_METADATA_TOO_LARGE: [
    '오프셋 커밋의 메타데이터가 너무 큽니다.',
    'offset.metadata.max.bytes 이하로 줄이세요.',
  ],
  NETWORK_EXCEPTION: [
    '응답이 오기 전에 연결이 끊겼습니다. 요청이 처리되었는지 알 수 없습니다.',
    MAY_BE_STORED,
  ],
  COORDINATOR_LOAD_IN_PROGRESS: [
    '코디네이터가 상태를 불러오는 중이거나 같은 transactional.id의 다른 요청을 처리하는 중입니다.',
    null,
  ],
  COORDINATOR_NOT_AVAILABLE: ['이 그룹이나 transactional.id의 코디네이터를 지금 사용할 수 없습니다.', null],
  NOT_COORDINATOR: ['요청을 받은 브로커가 이 그룹이나 transactional.id의 코디네이터가 아닙니다.', null],
  INVALID_TOPIC_EXCEPTION: [
    '토픽 이름이 올바르지 않거나, 쓸 수 없는 내부 토픽입니다.',
    '영문자, 숫자, 점, 밑줄, 하이픈으로 1~249자를 입력하세요. 기존 토픽 이름에서 점(.)과 밑줄(_)만 서로 바꾸거나 대소문자만 바꾼 이름은 충돌할 수 있습니다.',
  ],
  RECORD_LIST_TOO_LARGE: [
    '배치가 로그 세그먼트보다 큽니다.',
    '더 작은 배치를 보내거나 토픽의 segment.bytes를 올리세요.',
  ],
  NOT_ENOUGH_REPLICAS: [
    '동기화된 레플리카가 min.insync.replicas보다 적어 이번 시도에서는 아무것도 쓰지 않았습니다.',
    '레플리카를 복구하거나 동기화가 끝날 때까지 기다리세요. 또한 min.insync.replicas가 복제 팩터보다 크지 않은지 확인하세요.',
  ],
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: [
    '배치는 기록되었지만 그 뒤에 동기화된 레플리카가 min.insync.replicas보다 적어졌습니다.',
    MAY_BE_STORED,
  ],
  INVALID_REQUIRED_ACKS: [
    'acks가 -1, 0, 1 가운데 하나가 아닙니다.',
    'acks를 all, 1, 0 가운데 하나로 설정하세요.',
  ],
  ILLEGAL_GENERATION: [
    '멤버의 세대 ID가 그룹의 현재 세대와 다릅니다.',
    '그룹에 다시 참여하세요. 파티션이 재할당되었을 수 있습니다.',
  ],
  INCONSISTENT_GROUP_PROTOCOL: [
    '멤버의 프로토콜 유형이나 프로토콜 목록이 비어 있거나 그룹과 호환되지 않습니다.',
    null,
  ],
  INVALID_GROUP_ID: ['그룹 ID가 비어 있거나 올바르지 않습니다.', 'group.id를 설정하세요.'],
  UNKNOWN_MEMBER_ID: [
    '코디네이터에 등록되지 않은 멤버 ID입니다.',
    '그룹에 다시 참여하세요. 세션 타임아웃과 최대 poll 간격을 확인하세요.',
  ],
  INVALID_SESSION_TIMEOUT: [
    '세션 타임아웃이 브로커의 허용 범위를 벗어났습니다.',
    '세션 타임아웃을 브로커의 group.min.session.timeout.ms와 group.max.session.timeout.ms 사이로 설정하세요.',
  ],
  REBALANCE_IN_PROGRESS: ['그룹이 리밸런스 중입니다.', 'poll을 호출해 다시 참여하세요.'],
  INVALID_COMMIT_OFFSET_SIZE: [
    '오프셋 커밋이 최대 배치 크기를 초과합니다.',
    '한 번에 더 적은 파티션을 커밋하거나 메타데이터를 줄이세요.',
  ],
  TOPIC_AUTHORIZATION_FAILED: ['토픽에 접근할 권한이 없습니다.', '토픽에 대한 권한을 부여하세요.'],
  GROUP_AUTHORIZATION_FAILED: [
    '그룹에 접근할 권한이 없습니다.',
    '그룹에 대한 권한을 부여하세요. 컨슈머에는 READ 권한이 필요합니다.',
  ],
  CLUSTER_AUTHORIZATION_FAILED: [
    '이 클러스터 작업을 수행할 권한이 없습니다.',
    '클러스터에 대한 권한을 부여하세요. 멱등성 프로듀서(Kafka 3.0부터 기본값)에는 토픽의 WRITE 권한이 필요하고, 2.8 이전 브로커에서는 IDEMPOTENT_WRITE 권한이 필요합니다.',
  ],
  INVALID_TIMESTAMP: [
    '레코드의 타임스탬프가 토픽의 허용 범위를 벗어났습니다.',
    '레코드의 타임스탬프(밀리초)가 message.timestamp.before.max.ms와 message.timestamp.after.max.ms의 범위 안인지 확인하세요.',
  ],
  UNSUPPORTED_SASL_MECHANISM: [
    '브로커가 제공하지 않는 SASL 메커니즘입니다.',
    'sasl.enabled.mechanisms에 있는 메커니즘을 사용하세요.',
  ],
  ILLEGAL_SASL_STATE: [
    '현재 SASL 상태에서 허용되지 않는 요청입니다.',
    '클라이언트와 리스너의 보안 프로토콜이 같은지 확인하세요.',
  ],
  UNSUPPORTED_VERSION: [
    '브로커가 지원하지 않는 API 버전입니다.',
    '호환되는 버전의 클라이언트와 브로커를 사용하세요.',
  ],
  TOPIC_ALREADY_EXISTS: ['이 이름의 토픽이 이미 있습니다.', '다른 이름을 입력하거나 기존 토픽을 사용하세요.'],
  INVALID_PARTITIONS: [
    '파티션 수가 올바르지 않습니다.',
    '1 이상을 지정하세요. 기존 토픽의 파티션 수는 늘릴 수만 있습니다.',
  ],
  INVALID_REPLICATION_FACTOR: [
    '복제 팩터가 1보다 작거나 사용 가능한 브로커 수보다 큽니다.',
    '복제 팩터를 1에서 브로커 수 사이로 설정하세요.',
  ],
  INVALID_REPLICA_ASSIGNMENT: [
    '레플리카 할당이 올바르지 않습니다.',
    '파티션마다 실제로 존재하는 브로커의 ID를 중복 없이 지정하세요.',
  ],
  INVALID_CONFIG: ['설정 값이 올바르지 않습니다.', '오류 메시지에 표시된 값을 수정하세요.'],
  NOT_CONTROLLER: ['요청을 받은 브로커가 컨트롤러가 아닙니다.', null],
  INVALID_REQUEST: [
    '요청 형식이 잘못되었거나 호환되지 않는 브로커에 보낸 요청입니다.',
    '오류 메시지와 브로커 로그를 확인하세요.',
  ],
  UNSUPPORTED_FOR_MESSAGE_FORMAT: [
    '로그의 레코드 포맷 버전이 이 요청을 지원하지 않습니다.',
    '토픽의 레코드 포맷 버전을 올리세요.',
  ],
  POLICY_VIOLATION: ['요청이 클러스터 정책을 위반합니다.', '오류 메시지에서 정책을 확인하세요.'],
  OUT_OF_ORDER_SEQUENCE_NUMBER: [
    '배치의 시퀀스 번호가 이 파티션에서 예상한 다음 번호와 다릅니다.',
    '앞선 레코드가 유실되었을 수 있습니다. 트랜잭션 프로듀서라면 닫으세요. 그 밖의 프로듀서는 계속 쓸 수 있지만 레코드 순서가 바뀔 수 있습니다.',
  ],
  DUPLICATE_SEQUENCE_NUMBER: [
    '이미 기록된 배치와 중복됩니다.',
    '조치가 필요하지 않습니다. 레코드는 이미 로그에 저장되어 있습니다.',
  ],
  INVALID_PRODUCER_EPOCH: [
    '프로듀서의 에포크가 파티션 또는 코디네이터에 기록된 현재 에포크와 다릅니다.',
    '트랜잭션을 중단하세요. 중단도 거부되면 프로듀서를 닫으세요.',
  ],
  INVALID_TXN_STATE: [
    '트랜잭션이 이 작업을 할 수 있는 상태가 아닙니다.',
    '트랜잭션의 전부나 일부가 이미 커밋되었을 수 있으므로, 레코드를 다시 보내면 중복될 수 있습니다.',
  ],
  INVALID_PRODUCER_ID_MAPPING: [
    '이 transactional.id에 현재 할당된 프로듀서 ID가 아닙니다.',
    '이 프로듀서를 닫으세요. transactional.id가 만료되었거나 새 프로듀서 ID가 발급되었습니다.',
  ],
  INVALID_TRANSACTION_TIMEOUT: [
    '트랜잭션 타임아웃이 브로커가 허용하는 범위를 벗어났습니다.',
    '트랜잭션 타임아웃을 1 ms 이상, 브로커의 transaction.max.timeout.ms 이하로 설정하세요.',
  ],
  CONCURRENT_TRANSACTIONS: [
    '앞선 트랜잭션의 마무리 등 이 transactional.id의 다른 작업이 진행 중입니다.',
    null,
  ],
  TRANSACTION_COORDINATOR_FENCED: [
    '이전 에포크의 코디네이터가 보낸 마커입니다.',
    '클라이언트에서 조치할 필요는 없습니다.',
  ],
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: [
    '클라이언트가 이 transactional.id를 쓸 수 없거나, 트랜잭션 배치를 transactional.id 없이 보냈습니다.',
    'transactional.id에 대한 WRITE 권한을 부여하고, 트랜잭션 배치는 항상 이 ID와 함께 보내세요.',
  ],
  SECURITY_DISABLED: ['접근 제어가 꺼져 있습니다.', '브로커에 authorizer를 설정하세요.'],
  OPERATION_NOT_ATTEMPTED: [
    '요청의 다른 부분이 실패해서 이 부분은 시도하지 않았습니다.',
    '실패한 부분의 오류를 확인하세요.',
  ],
  KAFKA_STORAGE_ERROR: ['브로커가 디스크의 로그를 읽거나 쓰지 못했습니다.', '브로커의 디스크를 확인하세요.'],
  LOG_DIR_NOT_FOUND: ['브로커에 설정되지 않은 로그 디렉터리입니다.', 'log.dirs 가운데 하나를 쓰세요.'],
  SASL_AUTHENTICATION_FAILED: [
    '인증 정보가 틀렸거나 메커니즘 고유의 오류가 발생해 SASL 인증에 실패했습니다.',
    '오류 메시지에서 원인을 확인하세요.',
  ],
  UNKNOWN_PRODUCER_ID: [
    '파티션에 이 프로듀서 ID의 상태가 없습니다(예: 보존 기간이 지나 레코드가 삭제된 경우).',
    null,
  ],
  REASSIGNMENT_IN_PROGRESS: ['파티션의 레플리카를 옮기는 중입니다.', '재할당이 끝날 때까지 기다리세요.'],
  DELEGATION_TOKEN_AUTH_DISABLED: [
    '위임 토큰이 꺼져 있습니다.',
    '브로커에 delegation.token.secret.key를 설정하세요.',
  ],
  DELEGATION_TOKEN_NOT_FOUND: ['해당 위임 토큰이 없습니다.', '위임 토큰을 생성하세요.'],
  DELEGATION_TOKEN_OWNER_MISMATCH: [
    '이 principal은 토큰의 소유자도 갱신자도 아닙니다.',
    '토큰을 만들 때 정한 principal을 쓰세요.',
  ],
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: [
    '이 연결로는 위임 토큰을 요청할 수 없습니다.',
    '토큰이 아니라 상호 TLS나 SASL로 인증하세요.',
  ],
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: ['클라이언트가 위임 토큰을 쓸 수 없습니다.', null],
  DELEGATION_TOKEN_EXPIRED: ['위임 토큰이 만료되었습니다.', '위임 토큰을 새로 발급하세요.'],
  INVALID_PRINCIPAL_TYPE: [
    '지원하지 않는 principal 유형입니다.',
    '브로커가 지원하는 principal 유형을 쓰세요.',
  ],
  NON_EMPTY_GROUP: ['그룹에 멤버가 있습니다.', '먼저 그 컨슈머들을 멈추세요.'],
  GROUP_ID_NOT_FOUND: ['해당 그룹이 없습니다.', '그룹 ID를 확인하세요.'],
  FETCH_SESSION_ID_NOT_FOUND: [
    'fetch 세션을 찾을 수 없습니다.',
    '전체 fetch로 새 세션을 시작하세요. 클라이언트가 자동으로 처리합니다.',
  ],
  INVALID_FETCH_SESSION_EPOCH: [
    'fetch 세션 에포크가 올바르지 않습니다.',
    '전체 fetch로 새 세션을 시작하세요. 클라이언트가 자동으로 처리합니다.',
  ],
  LISTENER_NOT_FOUND: ['메타데이터 요청을 받은 리스너와 일치하는 리스너가 리더에 없습니다.', null],
  TOPIC_DELETION_DISABLED: [
    '이 클러스터에서는 토픽을 지울 수 없습니다.',
    '브로커에서 delete.topic.enable을 켜세요.',
  ],
  FENCED_LEADER_EPOCH: [
    '클라이언트의 리더 에포크가 브로커의 리더 에포크보다 낮습니다.',
    '메타데이터를 갱신하세요.',
  ],
  UNKNOWN_LEADER_EPOCH: ['클라이언트의 리더 에포크가 브로커의 리더 에포크보다 높습니다.', null],
  UNSUPPORTED_COMPRESSION_TYPE: [
    '클라이언트가 배치의 압축 방식을 지원하지 않습니다.',
    '클라이언트를 업그레이드하거나 다른 compression.type을 쓰세요.',
  ],
  STALE_BROKER_EPOCH: ['브로커 에포크가 변경되었습니다.', '클라이언트에서 조치할 필요는 없습니다.'],
  OFFSET_NOT_AVAILABLE: ['새 리더의 하이 워터마크가 아직 갱신되지 않았습니다.', null],
  MEMBER_ID_REQUIRED: [
    '그룹에 참여하려면 멤버 ID가 필요합니다.',
    '응답에 담긴 ID로 그룹에 다시 참여하세요. 클라이언트가 자동으로 처리합니다.',
  ],
  PREFERRED_LEADER_NOT_AVAILABLE: ['우선 레플리카가 리더가 될 수 없습니다.', '먼저 그 브로커를 복구하세요.'],
  GROUP_MAX_SIZE_REACHED: ['그룹의 멤버 수가 한도에 도달했습니다.', null],
  FENCED_INSTANCE_ID: [
    '다른 멤버가 이 group.instance.id를 넘겨받았습니다.',
    '이 컨슈머를 닫고, 인스턴스마다 group.instance.id를 다르게 지정하세요.',
  ],
  ELIGIBLE_LEADERS_NOT_AVAILABLE: [
    '리더가 될 수 있는 레플리카가 하나도 살아 있지 않습니다.',
    '동기화된 레플리카 하나를 복구하세요.',
  ],
  ELECTION_NOT_NEEDED: ['리더 선출이 필요하지 않은 파티션입니다.', '조치가 필요하지 않습니다.'],
  NO_REASSIGNMENT_IN_PROGRESS: ['파티션의 레플리카를 옮기는 중이 아닙니다.', '취소할 것이 없습니다.'],
  GROUP_SUBSCRIBED_TO_TOPIC: [
    '오프셋을 지우려는 토픽을 그룹이 구독하고 있습니다.',
    '먼저 구독을 해제하거나 컨슈머를 멈추세요.',
  ],
  INVALID_RECORD: [
    '레코드 검증에 실패했습니다(예: 컴팩션 토픽에 키 없는 레코드 전송).',
    '오류 메시지에 표시된 레코드를 수정하세요.',
  ],
  UNSTABLE_OFFSET_COMMIT: [
    '열린 트랜잭션에 포함된 오프셋처럼 아직 확정되지 않은 오프셋 커밋이 있습니다.',
    null,
  ],
  THROTTLING_QUOTA_EXCEEDED: ['클라이언트가 할당량을 다 썼습니다.', null],
  PRODUCER_FENCED: [
    '프로듀서의 에포크가 더 이상 유효하지 않습니다. 대개 새 프로듀서가 transactional.id를 넘겨받았거나 트랜잭션이 타임아웃된 경우입니다.',
    '이 프로듀서를 닫거나 프로세스를 강제 종료하세요. 그 에포크는 다시 쓸 수 없습니다.',
  ],
  RESOURCE_NOT_FOUND: ['해당 리소스가 없습니다.', '이름을 확인하세요.'],
  DUPLICATE_RESOURCE: ['요청에 같은 리소스가 중복되었습니다.', '중복된 리소스를 요청에서 제거하세요.'],
  UNACCEPTABLE_CREDENTIAL: [
    '인증 정보가 요구 조건에 맞지 않습니다.',
    '오류 메시지에 표시된 조건에 맞게 인증 정보를 수정하세요.',
  ],
  INCONSISTENT_VOTER_SET: ['요청을 보낸 노드나 받은 노드가 KRaft 쿼럼의 투표자(voter)가 아닙니다.', null],
  INVALID_UPDATE_VERSION: ['업데이트 버전이 올바르지 않습니다.', null],
  FEATURE_UPDATE_FAILED: [
    '예기치 않은 서버 오류로 클러스터의 기능 버전(feature level)을 변경하지 못했습니다.',
    null,
  ],
  PRINCIPAL_DESERIALIZATION_FAILURE: ['전달된 요청의 principal을 읽을 수 없습니다.', null],
  SNAPSHOT_NOT_FOUND: ['해당 스냅샷이 없습니다.', '최신 스냅샷을 요청하세요.'],
  POSITION_OUT_OF_RANGE: ['요청한 위치가 스냅샷의 범위를 벗어났습니다.', '처음부터 읽으세요.'],
  UNKNOWN_TOPIC_ID: ['이 브로커에는 해당 ID의 토픽이 없습니다.', null],
  DUPLICATE_BROKER_REGISTRATION: ['이미 사용 중인 브로커 ID입니다.', null],
  BROKER_ID_NOT_REGISTERED: ['이 ID로 등록된 브로커가 없습니다.', '브로커 ID를 확인하세요.'],
  INCONSISTENT_TOPIC_ID: ['로그에 있는 토픽 ID가 요청의 토픽 ID와 다릅니다.', null],
  INCONSISTENT_CLUSTER_ID: ['다른 클러스터에 보내는 요청입니다.', null],
  TRANSACTIONAL_ID_NOT_FOUND: [
    'transactional.id를 찾을 수 없습니다.',
    '이 ID는 사용된 적이 없거나 만료되었습니다.',
  ],
  FETCH_SESSION_TOPIC_ID_ERROR: [
    '한 fetch 세션에서 토픽 이름과 토픽 ID를 혼용할 수 없습니다.',
    '전체 fetch로 새 세션을 시작하세요. 클라이언트가 자동으로 처리합니다.',
  ],
  INELIGIBLE_REPLICA: ['이 레플리카는 ISR에 추가할 수 없습니다.', null],
  NEW_LEADER_ELECTED: [
    '요청한 변경의 결과로 다른 브로커가 리더가 되었습니다.',
    '클라이언트에서 조치할 필요는 없습니다.',
  ],
  OFFSET_MOVED_TO_TIERED_STORAGE: ['해당 오프셋의 레코드가 계층형 저장소에만 있습니다.', null],
  FENCED_MEMBER_EPOCH: [
    '그룹 코디네이터가 이 멤버 에포크를 펜싱했습니다.',
    '모든 파티션의 할당을 해제하고 다시 참여하세요.',
  ],
  UNRELEASED_INSTANCE_ID: [
    '다른 멤버가 아직 이 group.instance.id를 사용 중입니다.',
    '해당 멤버가 그룹에서 나갈 때까지 기다리거나 다른 ID를 사용하세요.',
  ],
  UNSUPPORTED_ASSIGNOR: [
    '그룹이 이 할당기 또는 해당 버전을 지원하지 않습니다.',
    'group.consumer.assignors 가운데 하나를 고르세요.',
  ],
  STALE_MEMBER_EPOCH: ['멤버 에포크가 최신이 아닙니다.', null],
  MISMATCHED_ENDPOINT_TYPE: [
    '컨트롤러에 보낼 요청을 브로커에 보냈거나 그 반대입니다.',
    '올바른 부트스트랩 주소를 쓰세요.',
  ],
  UNSUPPORTED_ENDPOINT_TYPE: ['지원하지 않는 엔드포인트 유형입니다.', '브로커를 업그레이드하세요.'],
  UNKNOWN_CONTROLLER_ID: ['이 ID의 컨트롤러가 없습니다.', 'ID를 확인하세요.'],
  UNKNOWN_SUBSCRIPTION_ID: ['텔레메트리 구독 ID가 올바르지 않거나 오래되었습니다.', null],
  TELEMETRY_TOO_LARGE: [
    '텔레메트리 데이터가 브로커의 최대 허용 크기를 초과합니다.',
    '전송하는 메트릭을 줄이거나 telemetry.max.bytes를 늘리세요.',
  ],
  INVALID_REGISTRATION: ['브로커 등록이 올바르지 않습니다.', '컨트롤러의 로그를 확인하세요.'],
  TRANSACTION_ABORTABLE: [
    '브로커에서 트랜잭션을 처리하다가 오류가 발생했습니다.',
    '트랜잭션을 중단하세요. 중단도 거부되면 프로듀서를 닫으세요.',
  ],
  INVALID_RECORD_STATE: ['레코드가 확인 응답(acknowledge)을 보낼 수 있는 상태가 아닙니다.', null],
  SHARE_SESSION_NOT_FOUND: ['share 세션을 찾을 수 없습니다.', '새 세션을 시작하세요.'],
  INVALID_SHARE_SESSION_EPOCH: ['share 세션 에포크가 올바르지 않습니다.', '새 세션을 시작하세요.'],
  FENCED_STATE_EPOCH: [
    'share 파티션의 상태에 더 높은 에포크가 기록되어 있습니다.',
    '클라이언트에서 조치할 필요는 없습니다.',
  ],
  INVALID_VOTER_KEY: [
    '투표자의 ID와 디렉터리 ID가 요청을 받은 노드의 ID와 다릅니다.',
    '노드 ID와 디렉터리 ID를 확인하세요.',
  ],
  DUPLICATE_VOTER: ['이미 등록된 투표자입니다.', '다시 추가할 필요가 없습니다.'],
  VOTER_NOT_FOUND: [
    '해당 노드가 KRaft 쿼럼의 투표자 집합에 없습니다.',
    '제거하려는 투표자의 ID를 확인하세요.',
  ],
  INVALID_REGULAR_EXPRESSION: ['패턴이 올바른 정규식이 아닙니다.', '패턴을 수정하세요.'],
  REBOOTSTRAP_REQUIRED: [
    '클라이언트가 부트스트랩 주소로 다시 접속해야 합니다.',
    '조치가 필요하지 않습니다. 클라이언트가 자동으로 처리합니다.',
  ],
  STREAMS_INVALID_TOPOLOGY: [
    'Streams 애플리케이션의 토폴로지가 올바르지 않습니다.',
    '토폴로지를 수정하세요.',
  ],
  STREAMS_INVALID_TOPOLOGY_EPOCH: ['토폴로지의 에포크가 올바르지 않습니다.', null],
  STREAMS_TOPOLOGY_FENCED: [
    '토폴로지의 에포크가 오래되었습니다.',
    '새 토폴로지로 애플리케이션을 다시 시작하세요.',
  ],
  SHARE_SESSION_LIMIT_REACHED: ['브로커의 share 세션 수가 한도에 도달했습니다.', null],
  GROUP_DELETION_FAILED: ['그룹을 지우지 못했습니다.', null],
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: ['토폴로지의 설명을 저장하지 못했습니다.', null],
  CONTROLLER_ID_NOT_REGISTERED: ['이 ID로 등록된 컨트롤러가 없습니다.', 'ID를 확인하세요.'],
};

/** Korean templates for `getErrorDescription` and `findErrorHint`. */
export const kafkaMessagesKo: { readonly [key: string]: string } = Object.fromEntries(
  Object.entries(ERRORS_KO).flatMap(([name, [description, hint]]) => [
    [`kafka.${name}.description`, description],
    ...(hint === null ? [] : [[`kafka.${name}.hint`, hint]]),
  ]),
);
