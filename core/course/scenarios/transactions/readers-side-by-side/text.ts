import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C38: {
      statement:
        'A read_committed consumer receives only committed records, as determined by the markers, up to the last stable offset (LSO).',
      note: 'It also receives non-transactional records. The LSO is the first offset of the oldest open transaction. Aborted records stay in the log; the client filters them out using a list in the Fetch response.',
    },
  },
  title: 'read_committed versus read_uncommitted',
  checks: {
    decidedUncommitted:
      'Records consumed with read_uncommitted (c: committed, a: aborted, p: no transaction, o: left open)',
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
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C38: {
      statement:
        'read_committed 컨슈머는 LSO(마지막 안정 오프셋) 앞의 레코드 중 마커로 커밋이 확인된 레코드만 받습니다.',
      note: '트랜잭션 없이 쓴 레코드도 받습니다. LSO는 진행 중인 가장 오래된 트랜잭션의 첫 오프셋입니다. 중단된 레코드는 로그에 남고, 클라이언트가 Fetch 응답의 목록으로 걸러 냅니다.',
    },
  },
  title: 'read_committed와 read_uncommitted 비교',
  checks: {
    decidedUncommitted: 'read_uncommitted로 읽은 레코드(c: 커밋, a: 중단, p: 트랜잭션 없음, o: 진행 중)',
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
};

/** The scenario's text in each language. */
export const text = { en, ko };
