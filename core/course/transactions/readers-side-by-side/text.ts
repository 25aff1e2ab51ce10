import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C38: {
      statement:
        'A read_committed consumer receives only committed records, as determined by the markers, up to the last stable offset (LSO).',
      short: 'read_committed stops at the LSO',
      note: 'It also receives non-transactional records. The LSO is the first offset of the oldest open transaction. Aborted records stay in the log; the client filters them out using a list in the Fetch response.',
    },
  },
  title: 'read_committed versus read_uncommitted',
  intro:
    'One partition contains committed (c), aborted (a), non-transactional (p) and open (o) records. It is consumed at both isolation levels.',
  result: 'read_committed skips aborted records and waits at an open transaction.',
  cause:
    'The LSO stayed at offset {heldAt} until that transaction ended. read_uncommitted received every record at once.',
  keywords: [
    'isolation.level',
    'read_committed',
    'read_uncommitted',
    'LSO',
    'last stable offset',
    'high watermark',
  ],
  panels: { partition: { title: 'One partition, two isolation levels' } },
  parameters: { end: 'End of the open transaction' },
  stepLabels: {
    commit: 'Commit',
    abort: 'Abort',
    decided: 'No transaction',
    begin: 'Leave open',
    open: 'More records',
    end: 'End transaction',
  },
  steps: {
    commit: 'A transaction commits. Both consumers receive its records.',
    abort: 'A transaction is aborted. Only read_uncommitted receives its records.',
    decided: 'Both consumers receive a non-transactional record.',
    begin: 'A transaction writes offset {heldAt} and stays open.',
    open: 'Later records, even committed ones, are held back by the LSO.',
    end: 'The open transaction commits, and read_committed catches up.',
  },
  checks: {
    decidedUncommitted: 'Records consumed with read_uncommitted',
    decidedCommitted: 'Records consumed with read_committed',
    aborted: 'Aborted transactions in the Fetch response',
    openUncommitted: 'While open: records consumed with read_uncommitted',
    openCommitted: 'While open: records consumed with read_committed',
    lso: 'While open: last stable offset (LSO)',
    highWatermark: 'While open: high watermark (HW)',
    endUncommitted: 'After the commit: records consumed with read_uncommitted',
    endCommitted: 'After the commit: records consumed with read_committed',
    lsoEnd: 'After the commit: last stable offset (LSO)',
  },
  question: {
    prompt:
      "Next, a committed record follows another producer's open transaction. What does read_committed do?",
    options: {
      waits: {
        label: 'It waits at the open transaction',
        reason:
          'The broker returns only records below the last stable offset (LSO), where the open transaction starts.',
      },
      skips: {
        label: 'It skips ahead to the committed record',
        reason: "Delivering the skipped records later would break the partition's order.",
      },
      delivers: {
        label: 'It delivers everything and retracts aborted records',
        reason: 'A delivered record cannot be retracted.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C38: {
      statement:
        'read_committed 컨슈머는 LSO(마지막 안정 오프셋) 앞에서 마커로 커밋이 확인된 레코드만 받습니다.',
      short: 'read_committed는 LSO 앞까지만 읽음',
      note: '트랜잭션 없이 쓴 레코드도 받습니다. LSO는 진행 중인 가장 오래된 트랜잭션의 첫 오프셋입니다. 중단된 레코드는 로그에 남고, 클라이언트가 Fetch 응답의 목록으로 걸러 냅니다.',
    },
  },
  title: 'read_committed와 read_uncommitted 비교',
  intro:
    '커밋된 레코드(c), 중단된 레코드(a), 트랜잭션 없는 레코드(p), 진행 중인 레코드(o)가 섞인 파티션을 두 격리 수준으로 읽습니다.',
  result: 'read_committed는 중단된 레코드를 건너뛰고 LSO에서 기다립니다.',
  cause:
    '트랜잭션이 끝날 때까지 LSO는 {heldAt}번 오프셋에 머물렀습니다. read_uncommitted는 모든 레코드를 바로 받았습니다.',
  keywords: ['격리 수준', '트랜잭션 컨슈머', '마지막 안정 오프셋', '하이 워터마크'],
  panels: { partition: { title: '같은 파티션, 두 격리 수준' } },
  parameters: { end: '열린 트랜잭션의 종료 방식' },
  stepLabels: {
    commit: '커밋',
    abort: '중단',
    decided: '트랜잭션 없음',
    begin: '진행 중',
    open: '레코드 추가',
    end: '트랜잭션 종료',
  },
  steps: {
    commit: '트랜잭션을 커밋합니다. 두 컨슈머 모두 레코드를 받습니다.',
    abort: '트랜잭션을 중단합니다. read_uncommitted만 레코드를 받습니다.',
    decided: '트랜잭션 없이 쓴 레코드는 두 컨슈머 모두 받습니다.',
    begin: '{heldAt}번 오프셋에 쓴 트랜잭션을 끝내지 않고 둡니다.',
    open: '그 뒤의 레코드는 커밋되었더라도 LSO에 막혀 대기합니다.',
    end: '진행 중이던 트랜잭션을 커밋하면 read_committed가 나머지를 받습니다.',
  },
  checks: {
    decidedUncommitted: 'read_uncommitted로 읽은 레코드',
    decidedCommitted: 'read_committed로 읽은 레코드',
    aborted: 'Fetch 응답의 중단된 트랜잭션 목록',
    openUncommitted: '진행 중: read_uncommitted로 읽은 레코드',
    openCommitted: '진행 중: read_committed로 읽은 레코드',
    lso: '진행 중: 마지막 안정 오프셋(LSO)',
    highWatermark: '진행 중: 하이 워터마크(HW)',
    endUncommitted: '커밋 후: read_uncommitted로 읽은 레코드',
    endCommitted: '커밋 후: read_committed로 읽은 레코드',
    lsoEnd: '커밋 후: 마지막 안정 오프셋(LSO)',
  },
  question: {
    prompt:
      '이제 진행 중인 트랜잭션 뒤에 다른 프로듀서가 레코드를 커밋합니다. read_committed 컨슈머는 어떻게 할까요?',
    options: {
      waits: {
        label: '진행 중인 트랜잭션 앞에서 기다린다',
        reason: '브로커는 진행 중인 트랜잭션의 시작 위치인 LSO 앞까지만 반환합니다.',
      },
      skips: {
        label: '건너뛰고 커밋된 레코드를 읽는다',
        reason: '건너뛴 레코드를 나중에 전달하면 파티션 내 순서가 깨집니다.',
      },
      delivers: {
        label: '모두 전달하고 중단되면 회수한다',
        reason: '이미 전달한 레코드는 회수할 수 없습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
