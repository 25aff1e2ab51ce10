import { defineMessages, type Translation } from '#core/base/message.ts';

/** The reasons why a text is not a list of records. */
export const recordMessage = defineMessages({
  'records.atLine': 'Line {line}: {reason}',
  'records.none': 'There are no records.',
  'records.tooMany': 'There are more than {max} records. Use a part of them.',
  'records.tooLarge': 'The records are larger than {max} MiB. Use a part of them.',
  'records.corrupt': 'The list of records is missing or damaged. Give the producer its records again.',
  'records.tooManyTopics': 'The records name {count} topics, but a list can write to at most {max}.',
  'records.noPartition':
    'A record is for partition {partition} of {topic}, whose last partition is {last}. Change the record, or give the topic more partitions.',
  'records.atEnd': 'Producer {process} is at the end of its list. Rewind the list, or give it other records.',
  'records.sentChanged':
    'The edit changes record {number}, which was already sent. In the editor, choose how to continue.',
  'records.invalidJson': 'The JSON that starts here is not valid ({reason}).',
  'records.textAfterJson':
    'More text follows the JSON value. Put each value on its own line, or give a key separator.',
  'records.openArray': 'The JSON array is not closed. The text may be incomplete.',
  'records.unknownField':
    'A record has no field "{name}". It has a value, and optionally a key, headers, a topic and a partition. To send each element whole, read the file as values.',
  'records.noValue': 'The field "value" is missing. Expected a record such as {example}.',
  'records.dump.changed':
    'The file cannot be relied on for the original bytes of {what}{place}: {cause}. Connect Fencepost to the cluster, and save the partition as JSON in Logs. In Redpanda Console, JSON with "Include raw data" also has the bytes of keys and values.',
  'records.dump.key': 'the key',
  'records.dump.value': 'the value',
  'records.dump.header': 'the header {name}',
  'records.dump.place': ' at offset {offset} of partition {partition}',
  'records.dump.size': 'its size in bytes is {size}, but the file has {count}',
  'records.dump.schema': 'it was decoded with schema ID {schemaId}',
  'records.dump.encoding': 'it was decoded as {encoding} for display',
  'records.dump.rewritten':
    'it has {text}, and Redpanda Console quotes long numbers and sorts numbered fields',
  'records.dump.binary': 'it has the character U+FFFD, which replaces bytes that are not text',
  'records.dump.commas': 'it has semicolons, which Redpanda Console writes for commas in a CSV file',
  'records.unclearHeader':
    'This row can be a record rather than the names of the columns, because it has the cell {cell}. Choose whether the table has a header.',
  'records.workbook': 'This is a spreadsheet workbook. Save its sheet as CSV UTF-8.',
  'records.archive': 'This file is compressed. Extract it first.',
  'records.rowsTooLarge':
    'Each row becomes a JSON object that repeats the names of the columns, and together they exceed {max} MiB. Use fewer rows or columns.',
  'records.invalid.key': 'The key is not valid base64.',
  'records.invalid.value': 'The value is not valid base64.',
  'records.invalid.headers': 'Expected headers such as {example}.',
  'records.invalid.topic': 'The topic is not a legal topic name.',
  'records.invalid.partition': 'The partition is not a whole number of 0 or more.',
  'records.invalid.offset': 'The offset is not a whole number, so the order of the records is unknown.',
  'records.noKeyField': 'There is no field "{name}" for the key.',
  'records.ambiguousKeyField':
    'The name of the key field matches both "{first}" and "{second}". Give its exact name.',
  'records.noKeySeparator': 'The key separator "{separator}" is missing.',
  'records.inFile': '{name}: {reason}',
  'records.field.count': 'Enter from 1 to {max} records per Send.',
  'records.field.headers': 'Enter headers as key=value, separated by commas.',
  'records.field.partition': 'Enter the number of a partition, or leave the field empty.',
  'records.invalidQuotes': 'A cell has a quotation mark that is not closed or not doubled.',
  'records.title':
    'This row has one cell, like a title, but others have several. Remove any lines above the names of the columns.',
  'records.repeatedColumn': 'Two columns are named "{name}". Give each column its own name.',
  'records.cellCount': 'The number of cells is {count}, but the header on line {header} has {expected}.',
});

/** Korean templates for `recordMessage`. */
export const recordMessagesKo: Translation<typeof recordMessage> = {
  'records.atLine': '{line}번째 줄: {reason}',
  'records.none': '레코드가 없습니다.',
  'records.tooMany': '레코드가 {max}개를 넘습니다. 일부만 사용하세요.',
  'records.tooLarge': '레코드가 {max} MiB를 넘습니다. 일부만 사용하세요.',
  'records.corrupt': '레코드 목록이 없거나 손상되었습니다. 프로듀서의 레코드를 다시 지정하세요.',
  'records.tooManyTopics':
    '레코드에 지정된 토픽이 {count}개입니다. 목록 하나로는 토픽 {max}개까지만 쓸 수 있습니다.',
  'records.noPartition':
    '{topic} 토픽의 파티션은 {last}번까지인데 {partition}번으로 보내는 레코드가 있습니다. 레코드를 고치거나 파티션을 늘리세요.',
  'records.atEnd': '프로듀서 {process}의 목록이 끝났습니다. 목록을 되감거나 다른 레코드를 지정하세요.',
  'records.sentChanged':
    '이미 보낸 {number}번째 레코드가 바뀌었습니다. 어떻게 이어서 보낼지 편집기에서 선택하세요.',
  'records.invalidJson': '여기서 시작하는 JSON이 올바르지 않습니다({reason}).',
  'records.textAfterJson':
    'JSON 값 뒤에 다른 내용이 있습니다. 한 줄에 값을 하나씩 쓰거나 키 구분자를 지정하세요.',
  'records.openArray': 'JSON 배열이 닫히지 않았습니다. 내용이 잘렸을 수 있습니다.',
  'records.unknownField':
    '레코드에는 "{name}" 필드가 없습니다. value 필드가 필요하고 key, headers, topic, partition 필드는 선택입니다. 각 요소를 통째로 보내려면 파일을 값으로 읽으세요.',
  'records.noValue': '"value" 필드가 없습니다. {example} 같은 레코드가 필요합니다.',
  'records.dump.changed':
    '{place}{what}의 원본 바이트를 이 파일에서 확인할 수 없습니다. {cause}. Fencepost를 클러스터에 연결하고 로그 탭에서 파티션을 JSON으로 저장하세요. Redpanda Console에서는 "Include raw data"를 선택해 JSON으로 저장해도 키와 값의 바이트가 남습니다.',
  'records.dump.key': '키',
  'records.dump.value': '값',
  'records.dump.header': '{name} 헤더',
  'records.dump.place': '파티션 {partition}의 오프셋 {offset}에 있던 ',
  'records.dump.size': '원래 크기는 {size}바이트인데 파일에는 {count}바이트가 있습니다',
  'records.dump.schema': 'ID가 {schemaId}인 스키마로 디코딩된 내용입니다',
  'records.dump.encoding': '화면에 표시하려고 {encoding} 형식으로 디코딩한 내용입니다',
  'records.dump.rewritten':
    'Redpanda Console은 긴 숫자에 따옴표를 붙이고 이름이 숫자인 필드를 정렬합니다(해당 부분: {text})',
  'records.dump.binary': '텍스트가 아닌 바이트를 대신하는 U+FFFD 문자가 들어 있습니다',
  'records.dump.commas': 'Redpanda Console이 CSV에서 쉼표 대신 쓰는 세미콜론이 들어 있습니다',
  'records.unclearHeader':
    '{cell} 셀이 있어 이 행은 열 이름이 아니라 레코드일 수 있습니다. 표에 머리글 행이 있는지 선택하세요.',
  'records.workbook': '스프레드시트 통합 문서입니다. 시트를 CSV UTF-8 형식으로 저장하세요.',
  'records.archive': '압축 파일입니다. 먼저 압축을 푸세요.',
  'records.rowsTooLarge':
    '행마다 열 이름이 반복되는 JSON 객체가 되어 전체 크기가 {max} MiB를 넘습니다. 행이나 열을 줄이세요.',
  'records.invalid.key': '키가 올바른 base64가 아닙니다.',
  'records.invalid.value': '값이 올바른 base64가 아닙니다.',
  'records.invalid.headers': '헤더의 형식이 올바르지 않습니다. 예: {example}',
  'records.invalid.topic': '토픽 이름으로 쓸 수 없는 값입니다.',
  'records.invalid.partition': '파티션은 0 이상의 정수여야 합니다.',
  'records.invalid.offset': '오프셋이 정수가 아니어서 레코드의 순서를 알 수 없습니다.',
  'records.noKeyField': '키로 쓸 "{name}" 필드가 없습니다.',
  'records.ambiguousKeyField':
    '키 필드의 이름이 "{first}", "{second}" 둘 다와 일치합니다. 정확한 이름을 지정하세요.',
  'records.noKeySeparator': '키 구분자("{separator}")가 없습니다.',
  'records.inFile': '{name}: {reason}',
  'records.field.count': '한 번에 보낼 레코드 수를 1~{max} 사이로 입력하세요.',
  'records.field.headers': '헤더는 key=value 형식으로 쓰고 쉼표로 구분하세요.',
  'records.field.partition': '파티션 번호를 입력하거나 칸을 비워 두세요.',
  'records.invalidQuotes': '셀의 큰따옴표가 닫히지 않았거나 두 번 겹쳐 쓰이지 않았습니다.',
  'records.title': '이 행은 제목처럼 셀이 하나인데 다른 행은 여러 개입니다. 열 이름 위에 있는 줄을 지우세요.',
  'records.repeatedColumn': '이름이 "{name}"인 열이 두 개입니다. 열마다 다른 이름을 붙이세요.',
  'records.cellCount': '셀이 {count}개인데, {header}번째 줄의 머리글은 {expected}개입니다.',
};
