import { defineMessages, type Translation } from '#core/base/message.ts';

/** Reasons why the broker cannot open a data directory. */
export const directoryMessage = defineMessages({
  'directory.invalidJson': '{path} is corrupt: it is not JSON',
  'directory.unknownFormat': '{path} has an unsupported format',
  'directory.unsafeTopic': '{path} lists the topic {topic}, whose name could lead outside the data directory',
  'directory.unreadable': '{path} cannot be read: {reason}',
  'directory.notADirectory': '{directory} is not a directory',
  'directory.notKafka':
    '{directory} is not a Kafka log directory: it has no meta.properties and is not empty',
  'directory.foreign':
    '{directory} holds Kafka logs that Fencepost did not create there, and a broker would modify or delete them',
  'directory.foreignPartition':
    '{directory} holds the partition {partition}, which Fencepost did not create there, and a broker would modify or delete it',
  'directory.symbolicLink':
    '{path} is a symbolic link, through which Fencepost could change files outside the data directory. Remove the link or use another directory. If you created the link yourself, replace it with a copy of its target',
  'directory.hardLink':
    '{path} is a hard link, so writing to it would also change another file. Use an ordinary copy of the whole directory, or use another directory',
  'directory.specialFile':
    '{path} is a pipe, socket or device, not a regular file. Remove it or use another directory',
  'directory.locked': '{directory} is in use',
  'directory.lockedBy': '{directory} is in use by process {holder}',
  'directory.invalidMetadata': '{path} cannot be used: {reason}',
  'directory.brokerCount':
    '{directory} was created with a broker count of {stored} and cannot be opened with {requested}',
  'directory.profile': '{directory} holds data of the profile {stored} and cannot be opened with {requested}',
  'directory.clusterMember':
    '{directory} holds one replica of the cluster in {parent} and cannot be opened alone',
  'directory.otherBroker':
    '{directory} does not belong to broker {nodeId} of this cluster: its meta.properties has other IDs',
  'directory.batchBeforeSegment':
    "{path}: the batch at byte {position} ends at offset {offset}, below the segment's base offset. Kafka also fails to start: Split operation is only permitted for segments with overflow",
});

/** Korean templates for `directoryMessage`. */
export const directoryMessagesKo: Translation<typeof directoryMessage> = {
  'directory.invalidJson': '{path} 파일이 손상되었습니다. 올바른 JSON이 아닙니다',
  'directory.unknownFormat': '{path} 파일은 지원하지 않는 형식입니다',
  'directory.unsafeTopic': '{path} 파일에 데이터 디렉터리 밖을 가리킬 수 있는 토픽 이름({topic})이 있습니다',
  'directory.unreadable': '{path} 경로를 읽을 수 없습니다: {reason}',
  'directory.notADirectory': '{directory} 경로는 디렉터리가 아닙니다',
  'directory.notKafka':
    '{directory} 경로는 Kafka 로그 디렉터리가 아닙니다. meta.properties가 없고 비어 있지도 않습니다',
  'directory.foreign':
    '{directory} 디렉터리에는 Fencepost가 그곳에 만들지 않은 Kafka 로그가 있어, 브로커를 실행하면 로그가 변경되거나 삭제될 수 있습니다',
  'directory.foreignPartition':
    '{directory} 디렉터리에는 Fencepost가 그곳에 만들지 않은 파티션({partition})이 있어, 브로커를 실행하면 그 파티션이 변경되거나 삭제될 수 있습니다',
  'directory.symbolicLink':
    '{path} 경로는 심볼릭 링크여서 데이터 디렉터리 밖의 파일이 변경될 수 있습니다. 링크를 삭제하거나 다른 디렉터리를 사용하세요. 직접 만든 링크라면 링크 대상의 복사본으로 바꾸세요',
  'directory.hardLink':
    '{path} 파일은 하드 링크여서 여기에 쓰면 다른 파일도 함께 바뀝니다. 디렉터리 전체를 일반적인 방법으로 복사해서 쓰거나 다른 디렉터리를 사용하세요',
  'directory.specialFile':
    '{path} 경로는 일반 파일이 아닌 파이프, 소켓 또는 장치입니다. 삭제하거나 다른 디렉터리를 사용하세요',
  'directory.locked': '다른 프로세스에서 {directory} 디렉터리를 사용 중입니다',
  'directory.lockedBy': 'OS 프로세스 {holder}에서 {directory} 디렉터리를 사용 중입니다',
  'directory.invalidMetadata': '{path} 파일을 사용할 수 없습니다: {reason}',
  'directory.brokerCount':
    '{directory} 디렉터리는 브로커 {stored}대로 만들어졌으므로 브로커 {requested}대로 열 수 없습니다',
  'directory.profile':
    '{directory} 디렉터리에는 {stored} 프로필의 데이터가 있어 {requested} 프로필로 열 수 없습니다',
  'directory.clusterMember':
    '{directory} 디렉터리는 {parent} 클러스터에 속한 브로커의 것이므로 단독으로 열 수 없습니다',
  'directory.otherBroker':
    '{directory} 디렉터리는 이 클러스터의 {nodeId}번 브로커 것이 아닙니다. meta.properties의 ID가 다릅니다',
  'directory.batchBeforeSegment':
    '{path}: {position}번 바이트에 있는 배치의 마지막 오프셋({offset})이 세그먼트의 베이스 오프셋보다 작습니다. Kafka도 시작에 실패합니다: Split operation is only permitted for segments with overflow',
};
