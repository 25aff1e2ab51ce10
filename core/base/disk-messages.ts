import { defineMessages, type Translation } from './message.ts';

/**
 * Causes of file system errors, each with a remedy. Each is appended to a message that names the failed operation and
 * its path.
 */
export const diskMessage = defineMessages({
  'disk.denied': 'permission denied; check the owner and permissions',
  'disk.full': 'the disk is full; free up space or use another disk',
  'disk.quota': 'the disk quota is exceeded; free up space or use another disk',
  'disk.readOnly': 'the volume is read-only; make it writable or use another volume',
  'disk.notFound': 'no such file or directory; check the path',
  'disk.cannotCreate': 'the directory cannot be created; check that the volume is writable',
  'disk.isDirectory': 'it is a directory; specify a file',
  'disk.exists': 'the path is taken by a file that cannot be replaced; use another path',
  'disk.linkLoop': 'it is a circular symbolic link; fix or remove the link',
  'disk.tooManyFiles': 'too many open files; raise the limit (ulimit -n)',
  'disk.io': 'the device reported an I/O error; check the disk',
  'disk.link':
    'it is a symbolic link, which could lead to private files; if you trust its target, open the link by its own path or replace it with a copy',
  'disk.specialFile': 'it is a pipe, socket or device, not a regular file; move it elsewhere',
  'disk.tooLarge': 'it is far larger than Kafka would make it; move it elsewhere',
  'disk.utf16': 'it is UTF-16 or not text, so Java would find no setting in it; save it as UTF-8',
  'disk.notUtf8':
    'it is not UTF-8 text; in Notepad, choose File > Save as and the encoding UTF-8 (in Excel, the file type CSV UTF-8)',
  // This message is complete without a prefix.
  'disk.newerRevision':
    '{path} was written by a newer release of Fencepost (format revision {revision}; this release reads up to {supported}). Update Fencepost to open it.',
});

/** Korean templates for `diskMessage`. */
export const diskMessagesKo: Translation<typeof diskMessage> = {
  'disk.denied': '접근 권한이 없습니다. 소유자와 권한을 확인하세요.',
  'disk.full': '디스크가 가득 찼습니다. 공간을 확보하거나 다른 디스크를 사용하세요.',
  'disk.quota': '디스크 할당량을 초과했습니다. 공간을 확보하거나 다른 디스크를 사용하세요.',
  'disk.readOnly': '읽기 전용 볼륨입니다. 쓰기를 허용하거나 다른 볼륨을 사용하세요.',
  'disk.notFound': '파일이나 디렉터리가 없습니다. 경로를 확인하세요.',
  'disk.cannotCreate': '디렉터리를 만들 수 없습니다. 쓰기 가능한 볼륨인지 확인하세요.',
  'disk.isDirectory': '디렉터리입니다. 파일을 지정하세요.',
  'disk.exists': '덮어쓸 수 없는 파일이 이미 있습니다. 다른 경로를 사용하세요.',
  'disk.linkLoop': '순환하는 심볼릭 링크입니다. 링크를 수정하거나 삭제하세요.',
  'disk.tooManyFiles': '열린 파일이 너무 많습니다. 한도(ulimit -n)를 늘리세요.',
  'disk.io': '장치에서 I/O 오류가 발생했습니다. 디스크를 점검하세요.',
  'disk.link':
    '개인 파일을 가리킬 수 있는 심볼릭 링크입니다. 링크 대상을 신뢰한다면 그 경로를 직접 열거나 링크를 복사본으로 바꾸세요.',
  'disk.specialFile': '일반 파일이 아닌 파이프, 소켓 또는 장치입니다. 다른 곳으로 옮기세요.',
  'disk.tooLarge': 'Kafka가 만드는 파일보다 훨씬 큽니다. 다른 곳으로 옮기세요.',
  'disk.utf16': 'UTF-16이거나 텍스트가 아니어서 Java가 설정을 읽지 못합니다. UTF-8로 저장하세요.',
  'disk.notUtf8':
    'UTF-8 텍스트가 아닙니다. 메모장에서 파일 > 다른 이름으로 저장을 열고 인코딩을 UTF-8로 선택하세요(Excel에서는 파일 형식을 CSV UTF-8로 선택).',
  'disk.newerRevision':
    '{path} 파일은 더 새로운 버전의 Fencepost에서 저장했습니다(포맷 리비전 {revision}, 이 버전은 {supported}까지 지원). 파일을 열려면 Fencepost를 업데이트하세요.',
};
