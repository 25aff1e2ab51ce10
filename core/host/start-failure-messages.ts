import { defineMessages, type Translation } from '#core/base/message.ts';

/** Start-up failures. They occur before there is a window, so the host translates them itself. */
export const startMessage = defineMessages({
  'start.locked': '{reason}. Stop that process or use another directory.',
  'start.notALogDirectory': '{reason}. Use an empty directory.',
  'start.foreign': '{reason}. Nothing was changed. Use an empty directory, or open this one read-only.',
  'start.unreadable': '{reason}. Restore the file from a backup or use another directory.',
  'start.brokerCount':
    '{reason}. Start the cluster with its original number of brokers (--brokers) or use another directory.',
  'start.profile': '{reason}. Omit --profile or use another directory.',
  'start.unsafe': '{reason}.',
  'start.disk': 'Cannot use {path}: {reason}.',
  'start.temporaryDirectory': 'the temporary directory',
  'start.portInUse':
    'Port {port} is already in use. Stop the process that listens on it or use another port.',
  'start.portInUseBy':
    'Port {port} is already in use by {name} (OS process {pid}). Stop it or use another port.',
  'start.portDenied': 'Cannot listen on port {port}: permission denied. Use another port.',
});

/** Korean templates for `startMessage`. */
export const startMessagesKo: Translation<typeof startMessage> = {
  'start.locked': '{reason}. 해당 프로세스를 종료하거나 다른 디렉터리를 사용하세요.',
  'start.notALogDirectory': '{reason}. 빈 디렉터리를 사용하세요.',
  'start.foreign':
    '{reason}. 아무것도 변경하지 않았습니다. 빈 디렉터리를 사용하거나 이 디렉터리를 읽기 전용으로 여세요.',
  'start.unreadable': '{reason}. 백업에서 파일을 복원하거나 다른 디렉터리를 사용하세요.',
  'start.brokerCount':
    '{reason}. 처음 만들 때와 같은 브로커 수(--brokers)로 클러스터를 시작하거나 다른 디렉터리를 사용하세요.',
  'start.profile': '{reason}. --profile 옵션을 빼거나 다른 디렉터리를 사용하세요.',
  'start.unsafe': '{reason}.',
  'start.disk': '{path} 경로를 사용할 수 없습니다: {reason}',
  'start.temporaryDirectory': '임시 디렉터리',
  'start.portInUse': '{port}번 포트가 이미 사용 중입니다. 해당 프로세스를 종료하거나 다른 포트를 사용하세요.',
  'start.portInUseBy':
    '{port}번 포트를 {name}(OS 프로세스 {pid})에서 사용 중입니다. 해당 프로세스를 종료하거나 다른 포트를 사용하세요.',
  'start.portDenied': '{port}번 포트를 열 권한이 없습니다. 다른 포트를 사용하세요.',
};
