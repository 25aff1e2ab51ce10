import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C43: {
      statement:
        'The coordinator logs every state change in __transaction_state, so it can recover after a crash.',
      short: 'The coordinator recovers from its log',
      note: 'If PrepareCommit is in the log, the restarted coordinator writes the markers again and completes the commit.',
    },
  },
  title: 'The coordinator is killed during a commit',
  intro:
    'A separate broker process is killed while one transaction is Ongoing and another is in PrepareCommit. It is then restarted.',
  steps: {
    life: 'A transaction commits normally on the broker (OS process {osPid}).',
    halfWay:
      'One transaction (o-2) stays open. Another (o-3) commits, but a tiny max.message.bytes blocks its marker.',
    kill: 'The broker is killed with kill -9 and its files are read.',
    restart: 'The broker restarts with the same data directory.',
    read: 'Another transaction commits, and the topic is consumed.',
  },
  checks: {
    life: 'States in __transaction_state',
    answered: 'Error from committing o-3',
    noMarker: 'Before the kill: records and markers',
    decidedOnDisk: 'After the kill: states logged for the producer of o-3',
    openOnDisk: 'After the kill: states logged for the producer of o-2',
    decidedAfter: 'After the restart: states logged for the producer of o-3',
    markerAfter: 'After the restart: records and markers',
    openAnswered: 'Error from committing o-2',
    openAfter: 'After its commit: states logged for the producer of o-2',
    next: 'Error in the next transaction',
    committed: 'Records consumed with read_committed',
  },
  question: {
    prompt:
      'The broker is killed after logging PrepareCommit but before writing the marker. What happens to the transaction?',
    options: {
      committed: {
        label: 'It is committed on restart',
        reason: 'The coordinator reads PrepareCommit from its log and writes the markers.',
      },
      aborted: {
        label: 'It is aborted on restart',
        reason: 'PrepareCommit is final, and the producer has already received a successful response.',
      },
      lost: {
        label: 'It waits for the producer to reconnect',
        reason: 'The coordinator completes it from the log, without the producer.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C43: {
      statement:
        '코디네이터는 모든 상태 변화를 __transaction_state에 기록하므로 장애 후에도 복구할 수 있습니다.',
      short: '코디네이터는 로그로 복구',
      note: '로그에 PrepareCommit이 있으면 재시작한 코디네이터가 마커를 다시 쓰고 커밋을 완료합니다.',
    },
  },
  title: '커밋 도중 코디네이터 강제 종료',
  intro:
    '한 트랜잭션은 Ongoing, 다른 하나는 PrepareCommit일 때 별도 프로세스의 브로커를 강제 종료하고 재시작합니다.',
  steps: {
    life: '브로커(OS 프로세스 {osPid})에서 트랜잭션 하나를 정상 커밋합니다.',
    halfWay:
      'o-2 트랜잭션은 진행 중으로 둡니다. o-3 트랜잭션은 커밋하되 max.message.bytes를 줄여 마커 기록을 막습니다.',
    kill: '브로커를 kill -9로 종료하고 파일을 확인합니다.',
    restart: '같은 데이터 디렉터리로 브로커를 재시작합니다.',
    read: '트랜잭션을 하나 더 커밋하고 토픽을 읽습니다.',
  },
  checks: {
    life: '__transaction_state에 기록된 상태',
    answered: 'o-3 커밋의 오류',
    noMarker: '강제 종료 전: 레코드와 마커',
    decidedOnDisk: '강제 종료 후: o-3 프로듀서의 상태 기록',
    openOnDisk: '강제 종료 후: o-2 프로듀서의 상태 기록',
    decidedAfter: '재시작 후: o-3 프로듀서의 상태 기록',
    markerAfter: '재시작 후: 레코드와 마커',
    openAnswered: 'o-2 커밋의 오류',
    openAfter: '커밋 후: o-2 프로듀서의 상태 기록',
    next: '다음 트랜잭션의 오류',
    committed: 'read_committed로 읽은 레코드',
  },
  question: {
    prompt: 'PrepareCommit을 기록하고 마커를 쓰기 전에 브로커가 종료되면 트랜잭션은 어떻게 될까요?',
    options: {
      committed: {
        label: '재시작할 때 커밋된다',
        reason: '코디네이터가 로그에서 PrepareCommit을 읽고 마커를 씁니다.',
      },
      aborted: {
        label: '재시작할 때 중단된다',
        reason: 'PrepareCommit으로 결과가 확정되었고 프로듀서도 이미 성공 응답을 받았습니다.',
      },
      lost: {
        label: '프로듀서의 재연결을 기다린다',
        reason: '코디네이터는 프로듀서 없이 로그만으로 커밋을 완료합니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
