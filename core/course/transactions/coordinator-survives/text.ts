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
    'The broker is killed while one transaction is Ongoing and another is in PrepareCommit. It is then restarted.',
  result: 'Both transactions survive the broker crash.',
  cause:
    'The coordinator reloads __transaction_state, completes the prepared commit and keeps the other transaction open.',
  keywords: ['__transaction_state', 'transaction log', 'coordinator recovery', 'broker crash', 'kill -9'],
  panels: { broker: { title: 'Two producers and their coordinator' } },
  parameters: { marker: 'Blocked marker' },
  observation: 'After the restart, the log contains {log}.',
  stepLabels: {
    life: 'Normal commit',
    open: 'Leave open',
    halfWay: 'Block the marker',
    kill: 'Kill broker',
    restart: 'Restart',
    resume: 'Commit o-2',
    read: 'Continue',
  },
  steps: {
    life: 'A normal commit logs Ongoing, PrepareCommit and CompleteCommit.',
    open: 'Another producer writes o-2 and leaves its transaction open.',
    halfWay: 'The commit of o-3 is prepared, but max.message.bytes=1 blocks its marker.',
    kill: 'The broker is killed without a shutdown. Only its files remain.',
    restart: 'The restarted coordinator reads PrepareCommit and writes the missing marker.',
    resume: 'The open transaction was recovered too, so its producer can commit.',
    read: 'o-4 commits normally, and read_committed receives all four records.',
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
  intro: '한 트랜잭션은 Ongoing, 다른 하나는 PrepareCommit일 때 브로커를 강제 종료하고 재시작합니다.',
  result: '브로커가 강제 종료되어도 두 트랜잭션 모두 복구됩니다.',
  cause:
    '코디네이터가 __transaction_state를 다시 읽어, PrepareCommit은 완료하고 Ongoing은 그대로 유지합니다.',
  keywords: ['트랜잭션 로그', '코디네이터 복구', '브로커 장애', '강제 종료'],
  panels: { broker: { title: '두 프로듀서와 코디네이터' } },
  parameters: { marker: '차단할 마커' },
  observation: '재시작 후 로그의 내용은 {log}입니다.',
  stepLabels: {
    life: '정상 커밋',
    open: '진행 중',
    halfWay: '마커 차단',
    kill: '브로커 종료',
    restart: '재시작',
    resume: 'o-2 커밋',
    read: '이후 동작',
  },
  steps: {
    life: '정상 커밋에서는 Ongoing, PrepareCommit, CompleteCommit이 차례로 기록됩니다.',
    open: '다른 프로듀서가 o-2를 쓰고 트랜잭션을 끝내지 않습니다.',
    halfWay: 'o-3은 PrepareCommit까지 기록하고, max.message.bytes를 줄여 마커를 막습니다.',
    kill: '브로커를 종료 절차 없이 강제 종료합니다. 파일에 기록된 내용만 남습니다.',
    restart: '재시작한 코디네이터가 PrepareCommit을 읽고 빠진 마커를 씁니다.',
    resume: '진행 중이던 트랜잭션도 복구되었으므로 프로듀서가 커밋할 수 있습니다.',
    read: 'o-4도 정상 커밋되고, read_committed는 레코드 4개를 모두 받습니다.',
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
