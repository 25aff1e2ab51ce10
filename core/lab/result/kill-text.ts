/** The texts of a kill at every moment, as ICU messages. */
import { createTextFormatter } from '#core/lab-api/texts/experiment/experiment-text.ts';

const en = {
  'headline.unknownCommit':
    'Wherever {process} dies, the transaction is all or nothing. But {process} does not always know which.',
  'body.unknownCommit':
    'If {process} dies after PrepareCommit and before the response, its records are committed. Sending them again duplicates them.',
  'summary.unknownCommit': 'At {count, number} of {moments, number} moments, sending again duplicates',
  'headline.choice': 'After a kill, {process} must choose between losing a record and duplicating it.',
  'body.choice':
    'Without an ACK, the restarted {process} cannot tell whether a record was stored.{isIdempotent, select, true { Idempotence does not help, because the new process has a new PID.} other {}}',
  'summary.choice': 'Going on can lose, and sending again can duplicate',
  'headline.safe': 'Wherever {process} dies, each record is delivered once.',
  'body.safe': '',
  'summary.safe': 'Each record once, at all {moments, number} moments',
  'headline.loss': 'At {count, number} of {moments, number} moments, a kill of {process} loses records.',
  'body.loss': 'With acks=0, {process} waits for no ACK, so it cannot tell which records to send again.',
  'summary.loss': 'At {count, number} of {moments, number} moments, records are missing',
  'headline.mixed':
    'At {count, number} of {moments, number} moments, a kill of {process} loses or duplicates records.',
  'body.mixed': '',
  'summary.mixed': 'At {count, number} of {moments, number} moments, records are missing or duplicated',

  'header.killed': '{process} is killed',
  'header.log': 'Its {isTransactional, select, true {transaction} other {records}} in the log',
  'header.receives': 'read_committed would receive, if the restarted {process}…',
  'column.default': '{isTransactional, select, true {checks the log first} other {goes on}}',
  'column.resends':
    'sends again {isTransactional, select, true {what was not confirmed} other {from the first record that awaited an ACK}}',
  'phase.none': 'Before a record is stored',
  'phase.ongoing': 'While the transaction is Ongoing',
  'phase.decided': 'After PrepareCommit, before {process} gets the response',
  'phase.returned': 'After commitTransaction() has returned',
  'phase.some': 'After some of the records are stored',
  'phase.all': 'After {total, plural, one {the record is} other {the records are}} stored',
  moment: '{api} {phase} {outcome, select, dropped {lost} other {delivered}}',
  moments: '{count, plural, one {# moment: {last}} other {# moments, ending with: {last}}}',
  'outcome.once': '{total, plural, one {Once} other {Each once}}',
  'outcome.duplicates': '{total, plural, one {Twice} other {{duplicates, number} of # twice}}',
  'outcome.missing':
    '{total, plural, one {Missing} other {{missing, number} of # missing}}{duplicates, plural, =0 {} other {, # twice}}',
  limits:
    '{isCut, select, true {Only the first and the last of {all, number} moments were tried, {moments, number} in all. } other {}}A row draws its last moment. Other faults and later steps are left out.',
};

/** The keys of the texts. */
export type KillTextKey = keyof typeof en;

const ko: Record<KillTextKey, string> = {
  'headline.unknownCommit':
    '{process:이/가} 언제 죽어도 트랜잭션은 전부 반영되거나 전혀 반영되지 않습니다. 다만 어느 쪽인지 모를 때가 있습니다.',
  'body.unknownCommit':
    '{process:이/가} PrepareCommit 이후 응답을 받기 전에 죽으면 레코드는 이미 커밋되어 있습니다. 이때 다시 보내면 중복됩니다.',
  'summary.unknownCommit': '{moments, number}개 시점 중 {count, number}개에서 재전송하면 중복됩니다',
  'headline.choice': '강제 종료된 {process:은/는} 레코드 유실과 중복 중 하나를 감수해야 합니다.',
  'body.choice':
    'ACK를 받지 못했으므로 재시작한 {process:은/는} 레코드가 저장되었는지 알 수 없습니다.{isIdempotent, select, true { 새 프로세스는 PID가 달라 멱등성도 도움이 되지 않습니다.} other {}}',
  'summary.choice': '이어서 보내면 유실, 다시 보내면 중복될 수 있습니다',
  'headline.safe': '{process:이/가} 언제 죽어도 모든 레코드가 한 번씩 전달됩니다.',
  'body.safe': '',
  'summary.safe': '{moments, number}개 시점 모두 한 번씩 전달됩니다',
  'headline.loss':
    '{moments, number}개 시점 중 {count, number}개에서 {process:을/를} 강제 종료하면 레코드가 빠집니다.',
  'body.loss':
    'acks=0이면 ACK를 기다리지 않으므로 {process:은/는} 어떤 레코드를 다시 보내야 하는지 알 수 없습니다.',
  'summary.loss': '{moments, number}개 시점 중 {count, number}개에서 레코드가 빠집니다',
  'headline.mixed':
    '{moments, number}개 시점 중 {count, number}개에서 {process:을/를} 강제 종료하면 레코드가 빠지거나 중복됩니다.',
  'body.mixed': '',
  'summary.mixed': '{moments, number}개 시점 중 {count, number}개에서 레코드가 빠지거나 중복됩니다',

  'header.killed': '{process}의 종료 시점',
  'header.log': '로그에 남은 {isTransactional, select, true {트랜잭션} other {레코드}}',
  'header.receives': '재시작한 {process}의 동작별 read_committed 수신 결과',
  'column.default': '{isTransactional, select, true {로그를 먼저 확인} other {이어서 전송}}',
  'column.resends':
    '{isTransactional, select, true {확인받지 못한 레코드} other {ACK를 기다리던 첫 레코드부터}} 재전송',
  'phase.none': '레코드가 저장되기 전',
  'phase.ongoing': '트랜잭션이 Ongoing인 동안',
  'phase.decided': 'PrepareCommit 이후, {process:이/가} 응답을 받기 전',
  'phase.returned': 'commitTransaction()이 반환된 뒤',
  'phase.some': '레코드 일부가 저장된 뒤',
  'phase.all': '레코드가 {total, plural, =1 {} other {모두 }}저장된 뒤',
  moment: '{api} {phase, select, request {요청} other {응답}} {outcome, select, dropped {유실} other {전달}}',
  moments: '{count, plural, =1 {시점 1개: {last}} other {시점 #개, 마지막: {last}}}',
  'outcome.once': '{total, plural, =1 {한 번} other {한 번씩}}',
  'outcome.duplicates': '{total, plural, =1 {중복} other {#개 중 {duplicates, number}개 중복}}',
  'outcome.missing':
    '{total, plural, =1 {누락} other {#개 중 {missing, number}개 누락}}{duplicates, plural, =0 {} other {, #개 중복}}',
  limits:
    '{isCut, select, true {{all, number}개 시점 중 처음과 마지막의 {moments, number}개만 시험했습니다. } other {}}각 행에는 마지막 시점의 로그를 표시합니다. 다른 장애와 이후 단계는 제외했습니다.',
};

/** Formats one of the texts. */
export const formatKillText = createTextFormatter({ en, ko });
