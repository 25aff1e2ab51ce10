import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C28: {
      statement: 'A producer receives a new producer ID (PID) each time it starts.',
      short: 'A new producer ID on each start',
      note: 'True without a transactional.id. With one, the producer ID stays the same and the epoch increases.',
    },
  },
  title: 'The producer ID after a restart',
  intro: 'A producer is closed cleanly and restarted, first without a transactional.id and then with one.',
  result: 'A restart changes the PID, unless the producer has a transactional.id.',
  cause: 'The coordinator stores the PID of each transactional.id and returns it with the next epoch.',
  keywords: ['producer ID', 'PID', 'InitProducerId', 'restart', 'epoch', 'transactional.id'],
  panels: { plain: { title: 'Without transactional.id' }, transactional: { title: 'With transactional.id' } },
  parameters: { restarts: 'Restarts' },
  observation:
    'The PID went from {firstId} to {secondId}. With a transactional.id, it is {sameId} with epoch {epoch}.',
  stepLabels: { start: 'Start producers', plain: 'Restart without ID', transactional: 'Restart with ID' },
  steps: {
    start: 'Two producers start, and each receives a PID.',
    plain: 'Without a transactional.id, the PID changes from {firstId} to {secondId}.',
    transactional: 'With a transactional.id, the PID stays {sameId} and the epoch increases.',
  },
  checks: {
    newId: 'Without transactional.id: producer ID after the restart',
    onDisk: 'Producer ID of each batch',
    sameId: 'With transactional.id: producer ID after the restart',
    nextEpoch: 'With transactional.id: epoch after the restart',
  },
  question: {
    prompt: 'A producer with a transactional.id restarts. What does it receive?',
    options: {
      newId: {
        label: 'A new producer ID',
        reason: 'The coordinator stores the producer ID of each transactional.id.',
      },
      sameEpoch: {
        label: 'The same producer ID and epoch',
        reason: 'The broker could then not distinguish the old instance from the new one.',
      },
      nextEpoch: {
        label: 'The same producer ID and the next epoch',
        reason: 'The higher epoch lets the broker reject requests from the old instance.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C28: {
      statement: '프로듀서는 시작할 때마다 새 프로듀서 ID(PID)를 받습니다.',
      short: '시작할 때마다 새 프로듀서 ID',
      note: 'transactional.id가 없을 때의 동작입니다. 있으면 프로듀서 ID는 유지되고 에포크가 올라갑니다.',
    },
  },
  title: '재시작 후의 프로듀서 ID',
  intro: '프로듀서를 정상 종료하고 재시작합니다. transactional.id가 없을 때와 있을 때를 비교합니다.',
  result: '재시작하면 PID가 바뀌지만, transactional.id가 있으면 유지됩니다.',
  cause: '코디네이터가 transactional.id별로 PID를 저장해 두었다가 에포크만 올려서 반환합니다.',
  keywords: ['프로듀서 ID', '프로듀서 아이디', '재시작', '재기동', '에포크'],
  panels: { plain: { title: 'transactional.id 없음' }, transactional: { title: 'transactional.id 있음' } },
  parameters: { restarts: '재시작 횟수' },
  observation:
    'PID가 {firstId} → {secondId} 순으로 바뀌었습니다. transactional.id가 있으면 PID {sameId}, 에포크 {epoch}입니다.',
  stepLabels: { start: '프로듀서 시작', plain: 'ID 없이 재시작', transactional: '같은 ID로 재시작' },
  steps: {
    start: '프로듀서 2개가 시작하면서 각각 PID를 받습니다.',
    plain: 'transactional.id 없이 재시작하면 PID가 바뀝니다({firstId} → {secondId}).',
    transactional: 'transactional.id가 있으면 PID({sameId})는 그대로이고 에포크가 올라갑니다.',
  },
  checks: {
    newId: 'transactional.id 없음: 재시작 후 프로듀서 ID',
    onDisk: '배치별 프로듀서 ID',
    sameId: 'transactional.id 있음: 재시작 후 프로듀서 ID',
    nextEpoch: 'transactional.id 있음: 재시작 후 에포크',
  },
  question: {
    prompt: 'transactional.id가 있는 프로듀서는 재시작하면 무엇을 받을까요?',
    options: {
      newId: {
        label: '새 프로듀서 ID',
        reason: '코디네이터가 transactional.id별로 프로듀서 ID를 저장해 둡니다.',
      },
      sameEpoch: {
        label: '같은 프로듀서 ID와 같은 에포크',
        reason: '그러면 브로커가 이전 프로듀서와 새 프로듀서를 구분할 수 없습니다.',
      },
      nextEpoch: {
        label: '같은 프로듀서 ID와 다음 에포크',
        reason: '에포크가 올라가므로 이전 프로듀서의 요청을 거부할 수 있습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
