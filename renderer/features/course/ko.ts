import type { courseEn } from './en.ts';

/** Korean text of the Course area. */
export const courseKo: typeof courseEn = {
  'course.title': 'Kafka는 레코드를 어떻게 전달할까요?',
  'course.subtitle':
    '총 {count}개 장의 짧은 레슨을 내장 브로커에서 실행합니다. 좀비 펜싱이 목표라면 선택 학습은 건너뛰어도 됩니다.',
  'course.optional': '선택 학습',
  'course.start': '시작하기: {title}',
  'course.continue': '이어서 학습: {title}',
  'course.chapters': '목차',
  'course.finished': '완료',
  'course.progress': '레슨 {count}개 중 {done}개 완료',
  'course.review': '다시 풀어 볼 문제 {count}개',
  'chapter.partitioning': '파티셔닝',
  'chapter.partitioning.question': '레코드는 어느 파티션으로 갈까요?',
  'chapter.partitioning.problem':
    'Kafka에 데이터를 쓰는 프로그램을 프로듀서, 프로듀서가 쓰는 메시지 한 건을 레코드라고 합니다. 토픽은 레코드를 파티션이라는 여러 조각에 나눠 저장합니다.',
  'chapter.partitioning.plan':
    '레코드를 어느 파티션에 넣느냐에 따라 순서가 지켜지기도 하고 깨지기도 합니다. 이 장에서는 프로듀서가 파티션을 고르는 방법을 알아봅니다.',
  'chapter.batching': '배치와 압축',
  'chapter.batching.question': '프로듀서는 레코드를 언제 전송할까요?',
  'chapter.batching.problem':
    '레코드마다 요청을 보내면 느리기 때문에 프로듀서는 레코드를 배치로 모읍니다. 대신 배치가 차기를 기다리는 만큼 전송이 늦어집니다.',
  'chapter.batching.plan':
    '배치의 크기, 대기 시간, 쌓아 둘 수 있는 양, 압축 방식을 정하는 네 가지 설정을 하나씩 살펴봅니다.',
  'chapter.delivery': '전송 보장',
  'chapter.delivery.question': '네트워크가 끊기면 어떻게 될까요?',
  'chapter.delivery.problem':
    '프로듀서는 브로커의 응답을 받아야 레코드가 저장되었음을 압니다. 응답이 오지 않으면 레코드가 사라진 것인지 응답이 사라진 것인지 알 수 없습니다.',
  'chapter.delivery.plan':
    '이때는 포기하거나 다시 보내는 수밖에 없습니다. 이 장에서는 각각의 위험과 안전하게 다시 보내는 방법을 알아봅니다.',
  'chapter.transactions': '트랜잭션',
  'chapter.transactions.question': '여러 쓰기 작업을 어떻게 하나로 묶을까요?',
  'chapter.transactions.problem':
    '한 작업에서 레코드를 여러 개 쓰는 경우가 많습니다. 쓰는 도중에 프로그램이 죽으면 컨슈머는 절반만 끝난 작업을 보게 됩니다.',
  'chapter.transactions.plan':
    '트랜잭션은 여러 쓰기 작업을 모두 반영하거나 모두 무효로 만듭니다. 이 장에서는 프로듀서, 브로커, 컨슈머가 각각 무슨 일을 하는지 따라가 봅니다.',
  'chapter.fencing': '좀비 펜싱',
  'chapter.fencing.question': '교체된 프로듀서는 어떻게 차단할까요?',
  'chapter.fencing.problem':
    '프로듀서가 응답하지 않으면 새 프로듀서를 띄웁니다. 그런데 이전 프로듀서는 트랜잭션을 열어 둔 상태일 수 있고, 좀비처럼 되살아날 수도 있습니다.',
  'chapter.fencing.plan': '이 장에서는 transactional.id와 에포크로 두 문제를 해결하는 과정을 살펴봅니다.',
  'chapter.storage': '디스크의 로그',
  'chapter.storage.question': '파티션의 파일에는 무엇이 있을까요?',
  'chapter.storage.problem':
    '브로커는 파티션의 파일 끝에 레코드를 덧붙이기만 합니다. 그러면서도 원하는 오프셋을 빨리 찾고, 중단된 레코드를 가려내고, 장애에서 복구하고, 디스크 공간도 비워야 합니다.',
  'chapter.storage.plan':
    '이 장에서는 이런 작업에 쓰이는 파일을 직접 열어 봅니다. 파일 형식은 Apache Kafka와 같습니다.',
  'chapter.replication': '복제',
  'chapter.replication.question': '브로커가 죽어도 레코드는 남을까요?',
  'chapter.replication.problem':
    '브로커도 죽을 수 있으므로 Kafka는 파티션을 여러 브로커에 복제합니다. 하지만 복제에는 시간이 걸리고, 장애는 그 사이에도 일어납니다.',
  'chapter.replication.plan':
    '이 장에서는 가장 곤란한 순간에 브로커를 종료해 보면서, 설정에 따라 ACK가 무엇을 보장하는지 알아봅니다.',
  'chapter.applications': '완성된 프로그램',
  'chapter.applications.question': '배운 것을 어떻게 하나로 엮을까요?',
  'chapter.applications.problem':
    '실제 애플리케이션은 Kafka에서 읽고 Kafka에 쓰며, DB에도 쓰는 경우가 많습니다. 코드 한 줄만 빠져도 주문이 유실되는데, 장애가 나기 전에는 드러나지 않습니다.',
  'chapter.applications.plan':
    '이 장에서는 직접 빌드할 수 있는 프로그램을 보면서 각 부분이 어떤 장애에 대비하는지 확인합니다.',
  'sketch.application': '애플리케이션',
  'sketch.database': '데이터베이스',
  'sketch.producer': '프로듀서',
  'sketch.broker': '브로커',
  'sketch.partition': '파티션 {n}',
  'sketch.record': '레코드 {n}',
  'sketch.batch': '배치',
  'sketch.old': '이전 프로듀서',
  'sketch.new': '새 프로듀서',
  'lesson.pages': '레슨 페이지',
  'lesson.experiment': '바꿔 보기',
  'lesson.takeaway': '정리',
  'lesson.act':
    '{hasGuess, select, true {이제} other {답을 고른 뒤}} 그림에서 ‘{action}’ 버튼을 눌러 보세요.',
  'lesson.undoKill': '강제 종료 전으로 돌아가기',
  'lesson.skip': '건너뛰기',
  'lesson.finish': '이 장 마치기',
  'lesson.prediction': '내 예측',
  'lesson.correct': '맞았습니다',
  'lesson.incorrect': '틀렸습니다',
  'lesson.yourAnswer': '내 답: {answer}',
  'lesson.answer': '정답: {answer}',
  'lesson.original': '처음 실행',
  'lesson.edited': '바꾼 실행',
  'lesson.version': '트랜잭션 버전 {version}',
  'lesson.again': '다시 실행',
  'lesson.noRecording':
    '이 실행의 기록을 읽지 못했습니다. 다른 창에서 레슨을 열어 기록이 지워졌을 수 있습니다.',
  'lesson.paste': '{file}의 [{place}] 주석 아래에 붙여 넣기',
  'lesson.java': 'Java로 실행하기',
  'lesson.java.about': '원하면 작은 프로젝트를 저장해 직접 실행해 보세요.',
  'lesson.excerpt': '{project} 예제의 {file}',
  'lesson.keys': '내 키로 파티션 계산해 보기',
  'lesson.deeper': '더 알아보기',
  'lesson.inspect': '분석에서 열기',
  'lesson.inspect.about':
    '이 실행의 {tab, select, requests {요청} transactions {트랜잭션} groups {컨슈머 그룹} other {레코드와 파일}}을 살펴봅니다.',
  'lesson.sandbox': '샌드박스에서 해 보기',
  'lesson.sandbox.about': '{recipe}({tab, select, replicas {브로커 3대} other {새 토픽}} 사용)',
  'lesson.return': '레슨으로 돌아가기',
  'lesson.selectable': '그림에서 레코드를 선택하면 자세한 내용이 열립니다.',
  'program.folder': '저장할 위치',
  'program.save': '프로젝트 저장',
  'program.saved': '프로젝트는 {directory} 폴더에 있습니다. 다시 저장해도 수정한 내용을 덮어쓰지 않습니다.',
  'program.open': '전체 프로그램',
  'program.title': '{project} 예제',
  'program.needs':
    '이 프로젝트를 실행하려면 JDK 25 이상(adoptium.net)과 Maven 3.10 이상(maven.apache.org)이 필요합니다. 두 도구가 없어도 학습은 계속할 수 있습니다.',
  'program.readme': '프로젝트를 빌드하고 실행하는 방법은 README.md에 있습니다.',
  'program.choice': '프로그램',
  'program.producer': '프로듀서',
  'program.producer.about':
    'orders 토픽에 주문 3건을 보내고 각각의 파티션과 오프셋을 출력합니다. 작은 레코드 3개로는 배치나 압축 설정의 효과가 드러나지 않습니다. 그 효과는 샌드박스에서 프로듀서를 추가하고 배치 탭에서 확인하세요.',
  'program.transaction': '트랜잭션 프로듀서',
  'program.transaction.about':
    '트랜잭션으로 주문 2건을 보낸 뒤, Enter를 누르면 커밋합니다. 트랜잭션은 10분이 지나면 타임아웃됩니다.',
  'program.consumer': '컨슈머',
  'program.consumer.about': 'Ctrl-C를 누를 때까지 orders 토픽을 처음부터 읽어 출력합니다.',
  'program.unsaved':
    '프로젝트를 저장하면 실행 명령이 여기에 나타납니다. 이미 저장해 둔 프로젝트는 덮어쓰지 않습니다.',
  'program.run':
    '터미널에서 아래 명령을 실행하고 샌드박스를 보세요. 처음에는 라이브러리를 내려받느라 한동안 출력이 없습니다.',
  'program.source': '코드: src/main/java/example/{file}',
  'program.sandbox': '샌드박스로 이동',
  'program.lostAck': '해 보기: ACK 유실시키기',
  'program.lostAck.1':
    'OrderProducer.java의 [settings] 주석 아래에 props.put("enable.idempotence", false); 한 줄을 넣고, 전에 붙여 넣은 코드는 지우세요. 샌드박스에서 “단계별 실행”을 켠 다음 명령을 실행하세요.',
  'program.lostAck.2':
    'ACK가 나타날 때까지 “다음 메시지 전달”을 누르고, 그 ACK에서 “유실”을 누른 뒤 “단계별 실행”을 끄세요. 프로듀서가 그 요청을 재전송하고, 브로커는 같은 주문을 한 번 더 저장합니다. 30초 넘게 기다려도 프로듀서가 재전송합니다.',
  'program.lostAck.3':
    'enable.idempotence를 false에서 true로 바꾸고 같은 과정을 반복하세요. 이번에는 브로커가 재전송을 걸러 내므로 주문이 한 번씩만 저장됩니다.',
  'program.twice': '해 보기: 두 번 실행해 펜싱하기',
  'program.twice.1': '명령을 실행하고 “Press Enter”가 나오면 그대로 두세요.',
  'program.twice.2': '터미널을 하나 더 열어 같은 명령을 실행하고 “Press Enter”가 나올 때까지 기다리세요.',
  'program.twice.3':
    '첫 번째 터미널에서 Enter를 누르세요. 두 번째 프로그램이 transactional.id를 넘겨받았으므로 “Fenced”가 출력됩니다. 커밋은 두 번째 프로그램만 할 수 있습니다.',
  'program.kill': '해 보기: 커밋 도중에 강제 종료하기',
  'program.kill.1':
    '“Press Enter”가 나오면 샌드박스에서 이 프로그램의 카드를 선택해 “단계별 실행”을 켜고, 터미널에서 Enter를 누르세요.',
  'program.kill.2':
    '코디네이터에 PrepareCommit이 표시될 때까지 “다음 메시지 전달”을 누른 뒤, 터미널에서 Ctrl-C를 누르세요.',
  'program.kill.3':
    '남은 메시지를 전달하세요. 프로그램이 죽어도 커밋은 완료됩니다. COMMIT 마커를 눌러 확인하고, “내보내기”로 이 과정을 저장하세요. 끝나면 “단계별 실행”을 꺼야 다음 실행이 멈추지 않습니다.',
  'ending.title': '이제 실제 프로그램을 검증해 보세요',
  'ending.link': '실제 프로그램 검증하기',
  'ending.about':
    '마지막 장의 프로그램은 그대로 빌드되는 Maven 프로젝트입니다. 하나를 저장해 빌드한 뒤, 장애를 견디는지 검증해 보세요.',
  'ending.noJava': 'Java 25 이상을 찾지 못했습니다',
  'ending.install':
    'adoptium.net에서 JDK 25를, maven.apache.org에서 Maven 3.10을 설치하고 Fencepost를 다시 시작하세요. 설치하지 않아도 버그가 있는 내장 예제는 바로 검증해 볼 수 있습니다.',
  'ending.bundled': '내장 예제 검증하기',
  'ending.goal': '목표',
  'ending.goal.break': '먼저 버그 찾아내기',
  'ending.goal.pass': '다음은 전체 탐색 통과하기',
  'ending.save.title': '1. 프로젝트 저장',
  'ending.project': '프로젝트',
  'ending.project.java-processor-without-rewind.about':
    'Java 예제에서 표시된 한 줄을 빼고 저장합니다. 이 프로그램은 트랜잭션이 중단되기 전까지는 잘 동작합니다.',
  'ending.project.java-processor': 'Java 프로세서',
  'ending.project.java-processor.about': 'Java 클라이언트로 주문마다 청구서를 정확히 하나 발행합니다.',
  'ending.project.spring-processor': 'Spring Boot 프로세서',
  'ending.project.spring-processor.about': 'Spring 리스너로 주문마다 청구서를 정확히 하나 발행합니다.',
  'ending.project.spring-outbox': 'Spring Boot와 DB',
  'ending.project.spring-outbox.about':
    '아웃박스와 멱등 컨슈머를 구현한 예제입니다. 검증하려면 curl과 sqlite3 명령이 필요합니다.',
  'ending.build.title': '2. 빌드',
  'ending.build':
    '저장한 폴더에서 아래 명령을 실행하세요. JDK 25 이상과 Maven 3.10 이상이 필요하며, 처음 빌드할 때는 라이브러리를 내려받습니다.',
  'ending.verify.title': '3. 장애 탐색',
  'ending.verify.break': '2분쯤이면 주문 유실을 일으키는 장애를 찾아내고, 유실된 과정을 보여 줍니다.',
  'ending.verify.pass':
    '모든 장애를 견뎌야 통과하므로 10분 이상 걸립니다. 그 밖에 어떤 코드를 빼고 실험해 볼 수 있는지는 프로젝트의 README를 참고하세요.',
  'ending.openVerify': '검증 화면에서 열기',
  'claims.title': '강의 내용과 실제 Kafka가 다른 점',
  'claims.about':
    'Apache Kafka를 에뮬레이션하는 내장 브로커와 클라이언트로 확인합니다. 측정한 시간은 Apache Kafka의 성능이 아닙니다.',
  'claims.back': '목차로 돌아가기',
  'claims.others': '나머지 {count}개 항목',
  'claims.outdated': '이전 버전에서만 맞는 설명',
  'claims.false': '흔하지만 틀린 설명',
  'claims.status.true': '맞음',
  'claims.status.outdated': '옛 버전 기준',
  'claims.status.false': '틀림',
  'claims.status.depends': '부하에 따라 다름',
  'claims.details': '자세히',
  'claims.actual': '실제 Kafka에서는',
  'claims.check': '내장 브로커에서 확인',
  'claims.checkVariant': '{variant} 에뮬레이션으로 확인',
  'claims.lesson': '레슨: {title}',
  'scenarios.step': '{count}단계 중 {step}단계',
  'scenarios.sourceHint.measured': '이번 실행에서 내장 브로커와 클라이언트로 측정한 값입니다.',
  'scenarios.sourceHint.recorded': '실제 클라이언트에서 미리 기록해 둔 결과와 비교했습니다.',
  'scenarios.sourceHint.emulated-client':
    'Fencepost 클라이언트가 구버전 Java 클라이언트의 규칙을 따릅니다. 해당 버전을 실제로 실행하지는 않습니다.',
  'lesson.back': '이전',
  'lesson.next': '다음',
  'lesson.nextLesson': '다음 레슨',
  'lesson.running': '브로커에서 실행 중…',
  'lesson.chartLegend': '막대는 중앙값, 선은 최솟값부터 최댓값까지입니다.',
  'lesson.error': '오류로 실행이 끝났습니다',
  'keys.lesson': '레슨의 다음 단계와 이전 단계',
  'keys.predict': '레슨에서 예상 결과 선택',
  'keyTester.title': '레코드 키',
  'keyTester.keys': '키를 한 줄에 하나씩 입력하세요. 16진수 바이트는 앞에 0x를 붙입니다',
  'keyTester.partitions': '현재 파티션 수',
  'keyTester.after': '변경 후 파티션 수',
  'keyTester.hash': '키별 파티션',
  'keyTester.moved': '파티션이 바뀌는 키 수',
  'keyTester.sameAsJava': 'Java 클라이언트와 같은 파티션으로 가는 키 수',
  'keyTester.client': '클라이언트',
  'keyTester.share':
    '파티션을 {partitions}개에서 {after}개로 바꾸면 전체 키의 {percent}%가 다른 파티션으로 갑니다.',
  'keyTester.random': '무작위',
  'keyTester.none': '키를 입력하면 어느 파티션으로 가는지 보여 줍니다.',
};
