import type { Translation } from '#core/base/message.ts';
import type { pathMessage } from '#core/inspect/read/path-messages.ts';

/** Korean templates for `pathMessage`. */
export const pathMessagesKo: Translation<typeof pathMessage> = {
  'path.unreadable': '{path} 경로를 읽을 수 없습니다: {reason}',
  'path.brokenLink': '깨진 심볼릭 링크입니다. 대상을 복원하거나 링크를 삭제하세요.',
  'path.directory': '일반 파일이 아닌 디렉터리입니다. 다른 곳으로 옮기세요.',
  'path.nonUtf8Name': '이름이 UTF-8이 아닙니다. 이름을 변경하세요.',
  'path.missing': '{path} 경로가 없습니다. 로그 디렉터리, 파티션 디렉터리 또는 세그먼트 파일을 지정하세요.',
  'path.noPartitions':
    '{path}에 파티션이 없습니다. orders-0처럼 .log 세그먼트가 들어 있는 디렉터리가 필요합니다.',
  'path.severalLogDirectories':
    '{name}에 로그 디렉터리가 {count}개 있지만 {other}에는 클러스터 ID나 브로커 ID가 담긴 meta.properties가 없습니다. 브로커에서 이 파일을 복사해 오거나 디렉터리를 하나만 여세요.',
  'path.differentClusters':
    '서로 다른 클러스터의 디렉터리가 섞여 있습니다: {first}(클러스터 {firstId}), {other}(클러스터 {otherId}). 클러스터별로 폴더를 나눈 뒤 여세요.',
  'path.topicIdConflict':
    '{first}, {other} 디렉터리의 {topic} 토픽은 이름만 같은 서로 다른 토픽입니다(ID: {firstId}, {otherId}). 각각 {topic}@ID로 표시합니다.',
  'path.duplicateNodeId': '{first}, {other} 디렉터리의 노드 ID가 같습니다(노드 ID: {nodeId}).',
  'path.clusterAssumed':
    '{directory}에는 클러스터 ID가 없습니다. Kafka 2.4 이전에는 이 값을 기록하지 않았으므로, 모든 디렉터리가 한 클러스터에 속한다고 가정합니다.',
  'path.skippedFolders':
    '이름이 파티션 형식이 아닌 폴더는 읽지 않았습니다: {folders}. 내용을 보려면 해당 폴더를 orders-0 같은 파티션 이름으로 다른 곳에 복사한 뒤 그 사본을 여세요.',
  'path.unsupportedArchive': '{name} 파일은 바로 열 수 없는 압축 파일입니다. 압축을 푼 뒤 그 폴더를 여세요.',
  'path.notALog':
    '{name} 파일은 Kafka 로그 파일이 아닙니다. 이름이 20자리 오프셋인 .log, .index, .timeindex, .txnindex, .snapshot 파일이나 체크포인트 파일, partition.metadata를 지정하세요.',
  'path.offsetTooLarge':
    '{name} 파일은 Kafka 로그 파일이 아닙니다. 이름에 적힌 숫자가 최대 오프셋(9223372036854775807)보다 큽니다. 베이스 오프셋으로 이름을 변경하세요.',
};
