/** The texts of an experiment's steps and outcomes, as ICU messages. */
import { formatMessage } from '#core/base/format-message.ts';
import type { ScenarioLanguage } from '../../views/scenario-text.ts';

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
  'producers.rewindList': "Rewind {process}'s list",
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
  'fact.received': '{group} received {records}',
  'fact.more': '{count, plural, one {# more thing} other {# more things}} happened',
  'fact.separator': '; ',
  outcome: '{facts}',
  'contrast.both': 'Originally, {before}. This time, {now}.',
  'contrast.before': 'Originally, {before}, but not this time.',
  'contrast.now': 'Only this time, {now}.',
  'played.skipped': 'This step could not be repeated.',
  'played.unneeded': 'This run has no such message, so the step was not needed.',

  'omission.external': 'What external programs did is not repeated.',
  'omission.autoSend': 'An auto-send does not send at exactly the same moments.',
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
  'missing.tooLarge':
    'This run has too many steps, clients, partitions or records to run again, or it sends more than 1 GiB.',
  'missing.remote':
    'Steps on a remote cluster are not recorded. Use the built-in brokers to run an experiment again.',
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
  'fact.received': '{group:이/가} {records:을/를} 받았',
  'fact.more': '그 밖에 {count, number}가지 일이 있었',
  'fact.separator': '고, ',
  outcome: '{facts}습니다',
  'contrast.both': '원래는 {before}지만, 이번에는 {now}습니다.',
  'contrast.before': '원래는 {before}지만, 이번에는 그렇지 않았습니다.',
  'contrast.now': '원래와 달리 {now}습니다.',
  'played.skipped': '이 단계는 그대로 반복하지 못했습니다.',
  'played.unneeded': '이번 실행에는 해당 메시지가 없어 이 단계가 필요하지 않았습니다.',

  'omission.external': '외부 프로그램이 한 일은 반복하지 않습니다.',
  'omission.autoSend': '자동 전송은 보내는 시점까지 똑같지는 않습니다.',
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
  'missing.tooLarge':
    '단계, 클라이언트, 파티션 또는 레코드가 너무 많거나 보내는 데이터가 1 GiB를 넘어 다시 실행할 수 없습니다.',
  'missing.remote':
    '원격 클러스터에서 한 조작은 기록되지 않습니다. 실험을 다시 실행하려면 내장 브로커를 사용하세요.',
};

/** The values of a text's placeholders. */
export type TextParams = { readonly [name: string]: string | number | boolean };

/** Returns a function that formats one of some texts. A boolean selects the branch `true` or `other`. */
export function createTextFormatter<Key extends string>(
  texts: Record<ScenarioLanguage, Record<Key, string>>,
) {
  return (language: ScenarioLanguage, key: Key, params: TextParams = {}): string => {
    const values = Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'boolean' ? String(value) : value,
    ]);
    return formatMessage(texts[language][key], Object.fromEntries(values));
  };
}

/** Formats one of the texts. */
export const formatText = createTextFormatter<ExperimentTextKey>({ en, ko });
