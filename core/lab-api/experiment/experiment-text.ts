/** The texts of an experiment's steps, outcomes and verdict, as ICU messages. */
import { formatMessage } from '#core/base/format-message.ts';
import type { ScenarioLanguage } from '../views/scenario-text.ts';

const BROKER_EN = '{nodeId, select, all {every broker} other {broker {nodeId}}}';
const BROKER_KO = '{nodeId, select, all {모든 브로커} other {{nodeId}번 브로커}}';

const en = {
  'broker.stop': `Stop ${BROKER_EN}`,
  'broker.crash': `Kill ${BROKER_EN}`,
  'broker.start': `Start ${BROKER_EN}`,
  'broker.pause': `Pause ${BROKER_EN}`,
  'broker.resume': `Resume ${BROKER_EN}`,
  'topics.create': 'Create the topic {topic}',
  'topics.grow': 'Give {topic} {partitions, number} partitions',
  'topics.configure': 'Change the settings of {topic}',
  'topics.delete': 'Delete the topic {topic}',
  'topics.rollSegment': 'Roll a segment of {topic}-{partition}',
  'topics.cleanLog': 'Clean up {topic}-{partition}',
  'lab.setTransactionVersion': 'Switch to TV{transactionVersion}',
  'producers.start': 'Add Producer {started}',
  'producers.startSecondInstance': 'Start {started} as a second instance of {process}',
  'producers.configure': 'Restart {process} with other settings',
  'producers.pause': 'Pause {process}',
  'producers.resume': 'Resume {process}',
  'producers.kill': 'Kill {process}',
  'producers.restart': 'Restart {process}',
  'producers.begin': '{process} begins a transaction',
  'producers.commit': '{process} commits',
  'producers.abort': '{process} aborts',
  'producers.dismiss': 'Remove {process}',
  'producers.send': '{process} sends{count, plural, =0 {} other { {records}}}',
  'producers.sendTombstone': '{process} sends a tombstone',
  'producers.flush': '{process} flushes',
  'producers.rewindList': "Start {process}'s list again from the top",
  'producers.startAuto': 'Turn on auto-send for {process}',
  'producers.stopAuto': 'Turn off auto-send for {process}',
  'producers.killInTransaction': 'Kill {process} before its next commit',
  'producers.setRecords':
    '{count, plural, =0 {Change what {process} sends} one {Give {process} a list of # record} other {Give {process} a list of # records}}',
  'consumers.start': 'Add {role, select, processor {Processor} other {Consumer}} {started} for {topic}',
  'consumers.setCommitMode':
    'Switch {process} to {commitMode, select, auto {automatic} other {manual}} commits',
  'consumers.expireSession': "{process}'s session times out",
  'clients.restore': 'Add {started} as a stopped client',
  'sandbox.load':
    '{count, plural, =0 {Create {topics}} other {{topicCount, plural, =0 {Add} other {Create {topics} and add}} {count, plural, one {Producer} other {Producers}} {started}}}',
  'sandbox.unload': 'Remove {process}',
  'faults.startStepping': 'Turn on Step by step{hasClient, select, true { for {process}} other {}}',
  'faults.stopStepping': 'Turn off Step by step',
  'faults.add': '{fault}',
  'faults.remove': 'Clear the fault “{fault}”',
  'faults.release':
    "{outcome, select, dropped {Lose} other {Deliver}} {process}'s {isLater, select, true {later } other {}}{message}",
  'faults.timeOut': "Let {process}'s {isLater, select, true {later } other {}}{message} time out",
  'transactions.skipToTimeout': "{process}'s transaction times out",

  message: '{api, select, any {} other {{api} }}{phase}',
  fault:
    '{kind, select, hold {Hold} delay {Delay} disconnect {Disconnect at} error {Return {error} for} other {Lose}} ' +
    '{when, select, always {every} probability {a random} nth {the {n, selectordinal, one {#st} two {#nd} few {#rd} other {#th}}} other {the next}} {message}' +
    '{hasClient, select, true { of {process}} other {{fromBroker, select, true { between brokers} other {}}}}',

  records: '{count, plural, =0 {auto-sent records} one {# record} other {# records}}',
  firstRecords: '{labels} and {count, number} more',
  'fact.fenced': '{process} was fenced',
  'fact.error': "{isThrown, select, true {{process} threw} other {{process}'s request failed with}} {name}",
  'fact.records':
    "{hasOwner, select, true {{process}'s } other {}}{records}{hasTopic, select, true { in {topic}} other {}} {count, plural, one {was} other {were}} " +
    '{hasLeft, select, true {no longer } other {}}{status, select, open {stored} other {{status}}}' +
    '{copies, plural, =0 {} =1 { once} =2 { twice (a duplicate)} other { # times (duplicates)}}{isOpen, select, true { in a transaction} other {}}',
  'fact.more': '{count, plural, one {# more thing} other {# more things}} happened',
  'fact.separator': '; ',
  outcome: '{facts}',
  'contrast.both': 'Originally, {before}. This time, {now}.',
  'contrast.before': 'Originally, {before}, but not this time.',
  'contrast.now': 'Only this time, {now}.',
  'played.timing': 'This can come from timing, such as a timeout or the pace of the steps.',
  'played.skipped': 'This step could not be repeated.',
  'played.unneeded': 'This run has no such message, so the step was not needed.',

  'omission.external': 'What external programs did is not repeated.',
  'omission.autoSend':
    'An auto-send sends as often as before, but not at the same moments. What became of its records is compared for the whole run.',
  'omission.earlierData':
    'The topics start empty, without the records, transactions and offsets that they had before the first step.',
  'omission.doctor': "Doctor's abort of a transaction is not repeated.",
  'omission.laterSteps': 'The experiment reached its size limit, so its later steps were not recorded.',
  'omission.unexported':
    'The steps of the topics that were not exported are left out. If one of them affected an exported client, so are all later steps.',
  'missing.empty': 'This run has no steps to repeat. Only what you do in the sandbox is recorded as steps.',
  'missing.older': 'This run was saved by an earlier version of Fencepost, which did not record steps.',
  'missing.redacted':
    'This log snapshot is redacted. Its steps were left out, because they contain the records.',
  'missing.unexported':
    'The steps were not exported with this log snapshot. Ask its author to export the whole run.',
  'missing.invalid':
    'This run has a step that is invalid, or that only a later version of Fencepost supports.',
  'missing.tooLarge': 'This run has too many steps, clients, partitions or records to run again.',
  'missing.remote':
    'Steps on a remote cluster are not recorded. Use the built-in brokers to run an experiment again.',

  'cause.setting': 'With another {key} for {process}',
  'cause.version': 'With TV{value} instead of TV{was}',
  'cause.unticked': 'Without {count, plural, one {step} other {steps}} {numbers}',
  'cause.added': 'With {count, plural, one {one added step} other {# added steps}}',
  'cause.count': 'With {count, plural, one {one change} other {# changes}}',
  'change.setting': "{process}'s {key} from {was} to {value}",
  'change.version': 'TV{was} to TV{value}',
  'change.unticked': '{count, plural, one {step} other {steps}} {numbers} left out',
  'change.added': '{count, plural, one {# step} other {# steps}} added',
  'change.unset': 'unset',
  changes: 'Changed: {changes}.',
  values: 'It was {was}, and is now {value}.',
  'headline.changed':
    '{cause}, the {claim, select, same {result is the same} sameSteps {repeated steps end as before} sameWrites {writes are the same} other {result differs}}.',
  'headline.same': 'The result is the same as in the original run.',
  'headline.differs': 'Nothing was changed, but the result differs.',
  'headline.timing': 'The result differs, but timing can explain that.',
  'headline.keyless': 'The runs cannot be compared.',
  'headline.incomplete': 'The run could not be completed.',
  step: 'step {number}{hasName, select, true { ({name})} other {}}',
  same: 'The runs do not differ: every step led to the same records, statuses and errors.',
  sameSteps:
    'Only the steps that both runs have are compared. Each led to the same errors, and to as many records with each status.',
  sameWrites: 'Every step led to the same records, statuses and errors. What consumers read is not compared.',
  exceptAutoSend:
    'Auto-sent records ended in the same ways. Their number can differ, and their errors are not compared.',
  sameOutcomes: 'The steps led to the same outcomes.',
  first: 'The runs first differ at {step}. {contrast}',
  later: 'Then {step} differs. {contrast}',
  'timeout.new': '{timeout} ran out for {process} before step {number}, in this run only.',
  'timeout.old': '{timeout} ran out for {process} at step {number}, in the original run only.',
  keyless:
    'At {step}, records without a key may have been on other partitions, because the batches have changed.',
  incomplete: 'It failed at {step}, which could not be repeated.',
};

/** The keys of the texts. Those of steps are their calls. */
export type ExperimentTextKey = keyof typeof en;

/** A fact ends in the stem of a past tense, to which the sentence adds its own ending. */
const ko: Record<ExperimentTextKey, string> = {
  'broker.stop': `${BROKER_KO} 중지`,
  'broker.crash': `${BROKER_KO} 강제 종료`,
  'broker.start': `${BROKER_KO} 시작`,
  'broker.pause': `${BROKER_KO} 일시 정지`,
  'broker.resume': `${BROKER_KO} 재개`,
  'topics.create': '{topic} 토픽 만들기',
  'topics.grow': '{topic}의 파티션을 {partitions, number}개로 늘리기',
  'topics.configure': '{topic} 토픽 설정 변경',
  'topics.delete': '{topic} 토픽 삭제',
  'topics.rollSegment': '{topic}-{partition} 세그먼트 롤링',
  'topics.cleanLog': '{topic}-{partition} 로그 정리',
  'lab.setTransactionVersion': '프로토콜을 {version:으로/로} 변경',
  'producers.start': '프로듀서 {started} 추가',
  'producers.startSecondInstance': '{process:과/와} 같은 ID의 새 프로듀서 {started} 시작',
  'producers.configure': '설정을 바꿔 {process} 재시작',
  'producers.pause': '{process} 일시 정지',
  'producers.resume': '{process} 재개',
  'producers.kill': '{process} 강제 종료',
  'producers.restart': '{process} 재시작',
  'producers.begin': '{process}에서 트랜잭션 시작',
  'producers.commit': '{process}에서 커밋',
  'producers.abort': '{process}에서 중단',
  'producers.dismiss': '{process} 제거',
  'producers.send': '{process}에서 {count, plural, =0 {} other {{records} }}전송',
  'producers.sendTombstone': '{process}에서 툼스톤 전송',
  'producers.flush': '{process}에서 플러시',
  'producers.rewindList': '{process}의 목록을 처음부터 다시 시작',
  'producers.startAuto': '{process}의 자동 전송 켜기',
  'producers.stopAuto': '{process}의 자동 전송 끄기',
  'producers.killInTransaction': '다음 커밋 직전에 {process} 강제 종료',
  'producers.setRecords':
    '{count, plural, =0 {{process:이/가} 보낼 레코드 변경} other {{process}에 레코드 #개짜리 목록 지정}}',
  'consumers.start': '{topic:을/를} 읽는 {role, select, processor {프로세서} other {컨슈머}} {started} 추가',
  'consumers.setCommitMode': '{process:을/를} {commitMode, select, auto {자동} other {수동}} 커밋으로 변경',
  'consumers.expireSession': '{process}의 세션 타임아웃',
  'clients.restore': '중지된 클라이언트 {started} 추가',
  'sandbox.load':
    '{count, plural, =0 {{topics} 토픽 만들기} other {{topicCount, plural, =0 {} other {{topics} 토픽을 만들고 }}프로듀서 {started} 추가}}',
  'sandbox.unload': '{process} 제거',
  'faults.startStepping': '{hasClient, select, true {{process}의 } other {}}단계별 실행 켜기',
  'faults.stopStepping': '단계별 실행 끄기',
  'faults.add': '{fault}',
  'faults.remove': '“{fault}” 장애 해제',
  'faults.release':
    '{process}의 {isLater, select, true {나중 } other {}}{message} {outcome, select, dropped {유실} other {전달}}',
  'faults.timeOut': '{process}의 {isLater, select, true {나중 } other {}}{message} 타임아웃시키기',
  'transactions.skipToTimeout': '{process}의 트랜잭션 타임아웃',

  message: '{api, select, any {} other {{api} }}{phase, select, request {요청} other {응답}}',
  fault:
    '{hasClient, select, true {{process}의 } other {{fromBroker, select, true {브로커 사이의 } other {}}}}' +
    '{when, select, always {모든} probability {무작위로 고른} nth {{n, number}번째} other {다음}} {message}' +
    '{kind, select, hold { 보류} delay { 지연} disconnect {에서 연결 끊기} error {에 {error} 반환} other { 유실}}',

  records: '{count, plural, =0 {자동 전송한 레코드} other {레코드 #개}}',
  firstRecords: '{labels} 외 {count, number}개',
  'fact.fenced': '{process:이/가} 펜싱되었',
  'fact.error':
    '{isThrown, select, true {{process}에서 {name} 예외가 발생했} other {{process}의 요청이 {name} 오류로 실패했}}',
  'fact.records':
    '{hasOwner, select, true {{process}의 } other {}}{records:이/가} {hasTopic, select, true {{topic}에서 } other {}}' +
    '{copies, plural, =0 {} =1 {한 번만 } other {#번 중복 }}' +
    '{hasLeft, select, true {{status, select, open {진행 중} committed {커밋} aborted {중단} lost {유실} other {저장}} 상태를 벗어났} ' +
    'other {{isOpen, select, true {트랜잭션 안에서 } other {}}{status, select, committed {커밋} aborted {중단} lost {유실} other {저장}}되었}}',
  'fact.more': '그 밖에 {count, number}가지 일이 있었',
  'fact.separator': '고, ',
  outcome: '{facts}습니다',
  'contrast.both': '원래는 {before}지만, 이번에는 {now}습니다.',
  'contrast.before': '원래는 {before}지만, 이번에는 그렇지 않았습니다.',
  'contrast.now': '원래와 달리 {now}습니다.',
  'played.timing': '타임아웃이나 단계를 진행하는 속도 같은 타이밍 때문일 수 있습니다.',
  'played.skipped': '이 단계는 그대로 반복하지 못했습니다.',
  'played.unneeded': '이번 실행에는 해당 메시지가 없어 이 단계가 필요하지 않았습니다.',

  'omission.external': '외부 프로그램이 한 일은 반복하지 않습니다.',
  'omission.autoSend':
    '자동 전송은 같은 횟수만큼 보내지만, 보내는 시점은 다릅니다. 레코드가 어떻게 되었는지는 실행 전체로 비교합니다.',
  'omission.earlierData':
    '토픽은 빈 상태로 시작합니다. 첫 단계 전에 있던 레코드, 트랜잭션, 오프셋은 포함되지 않습니다.',
  'omission.doctor': '진단 화면에서 트랜잭션을 중단한 일은 반복하지 않습니다.',
  'omission.laterSteps': '실험이 크기 제한에 도달해 그 뒤의 단계는 기록되지 않았습니다.',
  'omission.unexported':
    '내보내지 않은 토픽의 단계는 빠져 있습니다. 그런 단계가 내보낸 클라이언트에 영향을 주었다면 그 뒤의 단계도 모두 빠져 있습니다.',
  'missing.empty': '이 실행에는 반복할 단계가 없습니다. 샌드박스에서 한 조작만 단계로 기록됩니다.',
  'missing.older': '단계를 기록하지 않던 이전 버전의 Fencepost에서 저장한 실행입니다.',
  'missing.redacted':
    '마스킹한 로그 스냅샷입니다. 단계에는 레코드 내용이 들어 있어 내보낼 때 제외되었습니다.',
  'missing.unexported':
    '이 로그 스냅샷에는 단계가 포함되지 않았습니다. 작성자에게 실행 전체를 내보내 달라고 요청하세요.',
  'missing.invalid': '올바르지 않거나 더 새로운 버전의 Fencepost에서만 지원하는 단계가 있습니다.',
  'missing.tooLarge': '단계, 클라이언트, 파티션 또는 레코드가 너무 많아 다시 실행할 수 없습니다.',
  'missing.remote':
    '원격 클러스터에서 한 조작은 기록되지 않습니다. 실험을 다시 실행하려면 내장 브로커를 사용하세요.',

  'cause.setting': '{process}의 {key:을/를} 바꾸',
  'cause.version': 'TV{was} 대신 {version:으로/로} 실행하',
  'cause.unticked': '{numbers}단계를 빼',
  'cause.added': '단계를 {count, number}개 추가하',
  'cause.count': '{count, number}가지를 바꾸',
  'change.setting': '{process}의 {key:을/를} {was}에서 {value:으로/로}',
  'change.version': 'TV{was}에서 {version:으로/로}',
  'change.unticked': '{numbers}단계 제외',
  'change.added': '단계 {count, number}개 추가',
  'change.unset': '미설정',
  changes: '변경: {changes}.',
  values: '{was}에서 {value:으로/로} 바꿨습니다.',
  'headline.changed':
    '{cause}{claim, select, same {더라도 결과는 같습니다} sameSteps {더라도 반복한 단계의 결과는 같습니다} sameWrites {더라도 쓰기 결과는 같습니다} other {니 결과가 달라졌습니다}}.',
  'headline.same': '원래 실행과 결과가 같습니다.',
  'headline.differs': '바꾼 것이 없는데 결과가 달라졌습니다.',
  'headline.timing': '결과가 다르지만 타이밍 때문일 수 있습니다.',
  'headline.keyless': '두 실행을 비교할 수 없습니다.',
  'headline.incomplete': '실행을 끝까지 마치지 못했습니다.',
  step: '{number}단계{hasName, select, true {({name})} other {}}',
  same: '두 실행에 차이가 없습니다. 모든 단계에서 레코드, 상태, 오류가 같았습니다.',
  sameSteps: '두 실행에 모두 있는 단계만 비교합니다. 각 단계의 오류와 상태별 레코드 수가 같았습니다.',
  sameWrites: '모든 단계에서 레코드, 상태, 오류가 같았습니다. 컨슈머가 읽은 내용은 비교하지 않습니다.',
  exceptAutoSend: '자동 전송한 레코드의 결과도 같습니다. 레코드 수는 다를 수 있고, 오류는 비교하지 않습니다.',
  sameOutcomes: '각 단계의 결과가 같았습니다.',
  first: '첫 차이는 {step}입니다. {contrast}',
  later: '{step}도 다릅니다. {contrast}',
  'timeout.new': '이번 실행에서만 {number}단계 전에 {process}의 {timeout:이/가} 지났습니다.',
  'timeout.old': '원래 실행에서만 {number}단계에서 {process}의 {timeout:이/가} 지났습니다.',
  keyless: '{step}에서 배치가 달라져 키가 없는 레코드가 다른 파티션에 있었을 수 있습니다.',
  incomplete: '{step}에서 실패했습니다. 이 단계를 그대로 반복하지 못했습니다.',
};

/** The values of a text's placeholders. */
export type TextParams = { readonly [name: string]: string | number | boolean };

/** Formats one of the texts. A boolean selects the branch `true` or `other`. */
export function formatText(
  language: ScenarioLanguage,
  key: ExperimentTextKey,
  params: TextParams = {},
): string {
  const values = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'boolean' ? String(value) : value,
  ]);
  return formatMessage({ en, ko }[language][key], Object.fromEntries(values));
}
