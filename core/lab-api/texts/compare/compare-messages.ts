import { defineMessages, type Translation } from '#core/base/message.ts';

/** The reasons why a comparison cannot start. */
export const compareMessage = defineMessages({
  'compare.notProducer': '{process} has no records of its own. Select a producer.',
  'compare.unknownSetting': '{setting} is not a producer setting.',
  'compare.misspeltSetting': '{setting} is not a producer setting. Did you mean {nearest}?',
  'compare.laterSetting':
    '{setting} requires a newer client. The built-in producer follows kafka-clients {release}, so every row would be the same.',
  'compare.unimplemented':
    'The built-in client does not implement {setting}, so every row would be the same.',
  'compare.reserved':
    '{setting} cannot be set, because a comparison runs on its own cluster and without transactions.',
  'compare.needsCodec': '{setting} has no effect unless compression.type is {codec}.',
  'compare.needsPartitions': '{setting} has no effect with one partition. Choose more partitions.',
  'compare.invalid': 'The producer cannot start with {setting}={value}. {reason}',
});

/** Korean templates for `compareMessage`. */
export const compareMessagesKo: Translation<typeof compareMessage> = {
  'compare.notProducer': '{process}에는 직접 보내는 레코드가 없습니다. 프로듀서를 선택하세요.',
  'compare.unknownSetting': '프로듀서에는 {setting} 설정이 없습니다.',
  'compare.misspeltSetting': '프로듀서에는 {setting} 설정이 없습니다. {nearest} 설정을 찾으시나요?',
  'compare.laterSetting':
    '{setting} 설정은 이후 버전에 추가되었습니다. 내장 프로듀서는 kafka-clients {release} 기준이므로 모든 행이 같게 나옵니다.',
  'compare.unimplemented': '내장 클라이언트는 {setting} 설정을 구현하지 않아서 모든 행이 같게 나옵니다.',
  'compare.reserved':
    '비교는 별도 클러스터에서 트랜잭션 없이 실행하므로 {setting} 설정은 지정할 수 없습니다.',
  'compare.needsCodec': '{setting} 설정은 compression.type이 {codec}일 때만 효과가 있습니다.',
  'compare.needsPartitions': '파티션이 하나이면 {setting} 설정은 효과가 없습니다. 파티션 수를 늘리세요.',
  'compare.invalid': '{setting}={value} 설정으로는 프로듀서를 시작할 수 없습니다. {reason}',
};
