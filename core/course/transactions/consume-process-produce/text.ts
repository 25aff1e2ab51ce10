import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C42: {
      statement:
        'Consume, process, produce: committing the consumer offsets in the transaction produces each output exactly once.',
      short: 'Consume, process, produce',
      note: 'The guarantee covers only data and offsets in Kafka. Until the marker is written, OffsetFetch with requireStable returns UNSTABLE_OFFSET_COMMIT (88). Since 2.5 (KIP-447), one transactional.id per process is enough; earlier, each input partition needed one.',
    },
  },
  title: 'Consume, process, produce',
  intro:
    'Two applications consume two records at a time, write the outputs and commit their offsets. Only one uses transactions. Both are killed between producing and committing.',
  result: 'With transactions, each output is delivered once despite the crash.',
  cause:
    'Outputs and offsets commit or abort together. Without transactions, read_committed receives o-3 and o-4 twice.',
  keywords: [
    'consume-transform-produce',
    'read-process-write',
    'exactly once',
    'EOS',
    'sendOffsetsToTransaction',
  ],
  panels: { transactional: { title: 'With transactions' }, plain: { title: 'Without transactions' } },
  parameters: { recordsPerRound: 'max.poll.records' },
  stepLabels: { firstRound: 'Process', crash: 'Crash', restart: 'Restart', without: 'Compare' },
  steps: {
    firstRound: 'Both applications process o-1 and o-2 and commit input offset 2.',
    crash: 'Both write o-3 and o-4 and are killed. The committed input offset stays 2.',
    restart: 'With transactions, the restart aborts o-3 and o-4 and writes them again.',
    without: 'Without transactions, both copies of o-3 and o-4 are delivered.',
  },
  checks: {
    firstOutput: 'First transaction: outputs in the log',
    firstRead: 'First transaction: inputs consumed',
    firstOffset: 'First transaction: committed group offset',
    written: 'After the kill: outputs in the log',
    offsetSent: 'After the kill: offset pending in the transaction',
    offsetKept: 'After the kill: committed group offset',
    unstable: 'OffsetFetch error code with requireStable',
    aborted: 'After the restart: marker of the open transaction',
    readAgain: 'After the restart: first inputs consumed',
    exactlyOnce: 'Records consumed with read_committed',
    attempts: 'Records consumed with read_uncommitted',
    offsetMoved: 'Final committed group offset',
    duplicates: 'Without transactions: records consumed with read_committed',
  },
  question: {
    prompt: 'The transactional application restarts. How many times does read_committed receive o-3 and o-4?',
    options: {
      once: {
        label: 'Once',
        reason: 'The first outputs and offsets are aborted together, and only the second attempt commits.',
      },
      twice: {
        label: 'Twice',
        reason: 'That happens without transactions. Here the first attempt is aborted.',
      },
      never: {
        label: 'Never',
        reason: 'The offset was not committed either, so the inputs are processed again.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C42: {
      statement:
        '컨슘-처리-프로듀스: 컨슈머 오프셋을 트랜잭션으로 함께 커밋하면 결과가 정확히 한 번 기록됩니다.',
      short: '컨슘-처리-프로듀스',
      note: 'Kafka 안의 데이터와 오프셋만 보장합니다. 마커가 기록되기 전에는 OffsetFetch(requireStable)가 UNSTABLE_OFFSET_COMMIT(88)을 반환합니다. transactional.id는 2.5(KIP-447)부터 프로세스당 하나면 되고, 그 전에는 입력 파티션마다 필요했습니다.',
    },
  },
  title: '컨슘-처리-프로듀스',
  intro:
    '애플리케이션 2개가 레코드를 2개씩 읽어 출력하고 오프셋을 커밋합니다. 하나만 트랜잭션을 쓰며, 둘 다 출력 후 커밋 전에 강제 종료됩니다.',
  result: '트랜잭션을 쓰면 장애가 나도 출력이 한 번씩만 전달됩니다.',
  cause:
    '출력과 오프셋이 함께 커밋되거나 중단되기 때문입니다. 트랜잭션이 없으면 read_committed도 o-3, o-4를 두 번 받습니다.',
  keywords: ['컨슘-처리-프로듀스', '정확히 한 번 처리', '오프셋 커밋', '원자적 처리'],
  panels: { transactional: { title: '트랜잭션 사용' }, plain: { title: '트랜잭션 미사용' } },
  parameters: { recordsPerRound: 'max.poll.records' },
  stepLabels: { firstRound: '처리', crash: '강제 종료', restart: '재시작', without: '비교' },
  steps: {
    firstRound: '두 애플리케이션이 o-1과 o-2를 처리하고 입력 오프셋 2를 커밋합니다.',
    crash: '둘 다 o-3과 o-4를 출력한 뒤 강제 종료됩니다. 커밋된 입력 오프셋은 2 그대로입니다.',
    restart: '트랜잭션을 쓰면 재시작할 때 o-3과 o-4를 중단하고 다시 출력합니다.',
    without: '트랜잭션이 없으면 o-3과 o-4가 두 번씩 전달됩니다.',
  },
  checks: {
    firstOutput: '첫 트랜잭션: 로그의 출력',
    firstRead: '첫 트랜잭션: 읽은 입력',
    firstOffset: '첫 트랜잭션: 커밋된 그룹 오프셋',
    written: '강제 종료 후: 로그의 출력',
    offsetSent: '강제 종료 후: 커밋 대기 중인 오프셋',
    offsetKept: '강제 종료 후: 커밋된 그룹 오프셋',
    unstable: 'OffsetFetch(requireStable) 오류 코드',
    aborted: '재시작 후: 진행 중이던 트랜잭션의 마커',
    readAgain: '재시작 후: 처음 읽은 입력',
    exactlyOnce: 'read_committed로 읽은 레코드',
    attempts: 'read_uncommitted로 읽은 레코드',
    offsetMoved: '최종 커밋된 그룹 오프셋',
    duplicates: '트랜잭션 미사용: read_committed로 읽은 레코드',
  },
  question: {
    prompt: '트랜잭션을 쓰는 쪽을 재시작하면 read_committed 컨슈머는 o-3과 o-4를 몇 번 받을까요?',
    options: {
      once: { label: '한 번', reason: '첫 시도의 출력과 오프셋은 함께 중단되고, 두 번째 시도만 커밋됩니다.' },
      twice: { label: '두 번', reason: '트랜잭션이 없을 때의 결과입니다. 여기서는 첫 시도가 중단됩니다.' },
      never: { label: '받지 못한다', reason: '오프셋도 커밋되지 않았으므로 입력을 다시 처리합니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
