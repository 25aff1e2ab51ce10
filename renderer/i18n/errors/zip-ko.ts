import type { Translation } from '#core/base/message.ts';
import type { zipMessage } from '#core/snapshot/zip/zip-messages.ts';

/** Korean templates for `zipMessage`. */
export const zipMessagesKo: Translation<typeof zipMessage> = {
  'zip.notZip': 'ZIP 파일이 아니거나 끝부분이 잘렸습니다.',
  'zip.malformed': 'ZIP 구조가 손상되었거나 모호합니다({reason}).',
  'zip.malformedTar': 'tar 파일이 아니거나, 손상되었거나, 끝부분이 잘렸습니다({reason}).',
  'zip.headersTooLarge': 'ZIP 헤더가 너무 큽니다.',
  'zip.tooManyEntries': '항목이 {max}개를 넘습니다. 토픽 수를 줄여 내보내세요.',
  'zip.tooLarge': '압축을 푼 크기가 한도인 {max}바이트를 넘습니다.',
  'zip.sizeMismatch': '{name} 항목의 크기가 헤더에 기록된 값과 다릅니다.',
  'zip.crcMismatch': '{name} 항목의 CRC-32 체크섬이 일치하지 않습니다.',
  'zip.corruptData': '{name} 항목의 압축을 풀 수 없습니다({reason}).',
  'zip.extraField': '{name} 항목의 확장 필드가 중복되었거나 잘못되었습니다.',
  'zip.link': '{name} 항목은 링크입니다.',
  'zip.specialFile': '{name} 항목은 일반 파일이 아닙니다.',
  'zip.specialTarEntry':
    '{name} 항목은 스파스 파일로 저장되었거나 일반 파일이 아닙니다. 압축을 푼 다음 그 폴더를 여세요.',
  'zip.encrypted': '{name} 항목이 암호화되어 있습니다.',
  'zip.unsupportedMethod':
    '{name} 항목의 압축 방식({method})은 지원하지 않습니다. store와 deflate만 지원합니다.',
  'zip.duplicate': '{name} 항목이 중복되었습니다.',
  'zip.collision': '{other} 항목과 {name} 항목은 일부 파일 시스템에서 이름이 충돌합니다.',
  'zip.fileAndDirectory': '{name} 경로가 파일과 디렉터리에 모두 쓰였습니다.',
  'zip.nameTooLong': '{name} 경로가 너무 깁니다.',
  'zip.nameUnprintable': '{name} 경로에 표시할 수 없는 문자가 있습니다.',
  'zip.nameEscapes': '{name} 경로가 압축 파일 외부를 가리킵니다.',
  'zip.nameEmpty': '{name} 경로에 빈 구성 요소가 있습니다.',
  'zip.nameNotPortable': '{name} 경로는 Windows에서 사용할 수 없습니다.',
};
