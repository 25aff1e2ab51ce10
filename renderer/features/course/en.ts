/** English text of the Course area. The lessons' own text is in `core/course/lessons`. */
export const courseEn = {
  'course.title': 'How Kafka delivers a record',
  'course.subtitle':
    '{count} chapters of short lessons, which run on the built-in broker. To understand zombie fencing, you can skip the optional ones.',
  'course.optional': 'optional',
  'course.start': 'Start: {title}',
  'course.continue': 'Continue: {title}',
  'course.chapters': 'Chapters',
  'course.finished': 'finished',
  'course.progress': '{done} of {count} lessons finished',
  'course.review': 'Predictions to review ({count})',
  'chapter.partitioning': 'Partitioning',
  'chapter.partitioning.question': 'Which partition gets a record?',
  'chapter.partitioning.problem':
    'A program that writes to Kafka is a producer, and each message that it writes is a record. A topic stores its records in several parts, called partitions.',
  'chapter.partitioning.plan':
    'The choice of partition decides which records stay in order. This chapter shows how the producer makes it.',
  'chapter.batching': 'Batching and compression',
  'chapter.batching.question': 'When does a record leave the producer?',
  'chapter.batching.problem':
    'A request for every record would be slow, so the producer collects records into batches. But a record that waits for others arrives later.',
  'chapter.batching.plan':
    'Four settings decide how large a batch gets, how long it waits, how many can wait, and how it is compressed. Each has a lesson.',
  'chapter.delivery': 'Delivery guarantees',
  'chapter.delivery.question': 'What happens when the network fails?',
  'chapter.delivery.problem':
    'A producer learns that a record was stored only from the broker’s response. When none arrives, either the record or the response was lost, and the producer cannot tell which.',
  'chapter.delivery.plan':
    'It can give up, or send the record again. This chapter shows the risk of each, and how to make sending again safe.',
  'chapter.transactions': 'Transactions',
  'chapter.transactions.question': 'How do several writes succeed or fail together?',
  'chapter.transactions.problem':
    'One piece of work often writes several records. If the program crashes between two of them, consumers see half of the work.',
  'chapter.transactions.plan':
    'A transaction makes all of those writes count, or none. This chapter follows one through the producer, the broker and the consumer.',
  'chapter.fencing': 'Zombie fencing',
  'chapter.fencing.question': 'How is an old producer shut out?',
  'chapter.fencing.problem':
    'When a producer stops responding, a new one is started. The old one may have left a transaction open, and it may even come back to life: a zombie.',
  'chapter.fencing.plan':
    'This chapter shows how the transactional.id and the epoch deal with both problems.',
  'chapter.storage': 'The log on disk',
  'chapter.storage.question': 'What is in a partition’s files?',
  'chapter.storage.problem':
    'A broker only appends to a partition’s files. Yet it must find any offset quickly, hide aborted records, recover from a crash and free disk space.',
  'chapter.storage.plan':
    'This chapter opens the files that make this possible. They have the same format as Apache Kafka’s.',
  'chapter.replication': 'Replication',
  'chapter.replication.question': 'When is an acknowledged record safe?',
  'chapter.replication.problem':
    'Brokers fail too, so Kafka copies each partition to several of them. Copying takes time, and a broker can fail before it is done.',
  'chapter.replication.plan':
    'This chapter crashes brokers at the worst moment, to show what an ACK promises under each setting.',
  'chapter.applications': 'Complete programs',
  'chapter.applications.question': 'How does it all fit together?',
  'chapter.applications.problem':
    'A real application reads from Kafka, writes to Kafka and often to a database as well. One missing line can lose an order, and only when a fault occurs.',
  'chapter.applications.plan':
    'This chapter goes through programs that you can build, and shows which fault each part of them handles.',
  'sketch.application': 'Application',
  'sketch.database': 'Database',
  'sketch.producer': 'Producer',
  'sketch.broker': 'Broker',
  'sketch.partition': 'Partition {n}',
  'sketch.record': 'Record {n}',
  'sketch.batch': 'Batch',
  'sketch.old': 'Old producer',
  'sketch.new': 'New producer',
  'lesson.pages': 'Pages of the lesson',
  'lesson.experiment': 'Try it',
  'lesson.takeaway': 'Summary',
  'lesson.act':
    '{hasGuess, select, true {Now} other {Choose an answer, and then}} press “{action}” in the figure.',
  'lesson.undoKill': 'Back to before the kill',
  'lesson.skip': 'Skip',
  'lesson.finish': 'Finish chapter',
  'lesson.prediction': 'Your prediction',
  'lesson.correct': 'Correct',
  'lesson.incorrect': 'Not quite',
  'lesson.yourAnswer': 'Your answer: {answer}',
  'lesson.answer': 'Correct answer: {answer}',
  'lesson.original': 'original run',
  'lesson.edited': 'your run',
  'lesson.version': 'Transaction version {version}',
  'lesson.again': 'Run again',
  'lesson.noRecording':
    'The recording of this run could not be read. A lesson in another window may have replaced it.',
  'lesson.paste': 'Paste into {file}, below the comment [{place}]',
  'lesson.java': 'Run it in Java',
  'lesson.java.about': 'Optional: a small project to run and change.',
  'lesson.excerpt': '{file}, from the example {project}',
  'lesson.keys': 'Try your own keys',
  'lesson.deeper': 'Go deeper',
  'lesson.inspect': 'Open in Inspect',
  'lesson.inspect.about':
    'Explore the {tab, select, requests {requests} transactions {transactions} groups {consumer groups} other {records and files}} of this run.',
  'lesson.sandbox': 'Open in Sandbox',
  'lesson.sandbox.about': '{recipe}, {tab, select, replicas {with three brokers} other {on a new topic}}.',
  'lesson.return': 'Back to the lesson',
  'lesson.selectable': 'Select a record in the figure to see its details.',
  'program.folder': 'Save in',
  'program.save': 'Save project',
  'program.saved': 'The project is in {directory}. Saving the project again does not overwrite your changes.',
  'program.open': 'Whole program',
  'program.title': 'The example {project}',
  'program.needs':
    'To run this project, you need JDK 25 or newer (adoptium.net) and Maven 3.10 or newer (maven.apache.org). You can follow the course without them.',
  'program.readme': 'The project’s README.md explains how to build and run it.',
  'program.choice': 'Program',
  'program.producer': 'Producer',
  'program.producer.about':
    'This program sends three orders to the topic orders, and prints the partition and offset of each. Three small records are too few to show batching or compression. To see those settings work, add a producer in the sandbox and open the Batches tab.',
  'program.transaction': 'Transactional producer',
  'program.transaction.about':
    'This program sends two orders in a transaction, and commits when you press Enter. The transaction times out after ten minutes.',
  'program.consumer': 'Consumer',
  'program.consumer.about':
    'This program prints the records of the topic orders from the beginning, until you press Ctrl-C.',
  'program.unsaved':
    'Save the project to see the command that runs it. If the project is already in that folder, saving does not overwrite your changes.',
  'program.run':
    'Run this command in any terminal, and watch the sandbox. The first time, nothing is printed until Maven has downloaded the libraries.',
  'program.source': 'Code: src/main/java/example/{file}',
  'program.sandbox': 'Go to the sandbox',
  'program.lostAck': 'Try it: lose an ACK',
  'program.lostAck.1':
    'In OrderProducer.java, add the line props.put("enable.idempotence", false); below the comment [settings]. If you have pasted settings from a lesson there, delete them. Turn on “Step by step” in the sandbox, and then run the command.',
  'program.lostAck.2':
    'Press “Deliver next” until an ACK is waiting, and press “Lose” on that ACK. Then turn “Step by step” off. The producer sends that request again, and the broker stores its orders a second time. The producer also retries if you wait more than 30 seconds.',
  'program.lostAck.3':
    'Change enable.idempotence from false to true, and repeat the exercise. This time the broker recognises the retry, and stores each order only once.',
  'program.twice': 'Try it: start it twice',
  'program.twice.1': 'Run the command, and leave the program waiting at “Press Enter”.',
  'program.twice.2':
    'Run the same command in a second terminal, and wait until it also prints “Press Enter”.',
  'program.twice.3':
    'Press Enter in the first terminal. The first program prints “Fenced”, because the second program has taken over its transactional.id. Only the second program can commit.',
  'program.kill': 'Try it: kill it during its commit',
  'program.kill.1':
    'While the program waits at “Press Enter”, select its card in the sandbox and turn on “Step by step”. Then press Enter in the terminal.',
  'program.kill.2':
    'Press “Deliver next” until the coordinator shows PrepareCommit. Then press Ctrl-C in the terminal.',
  'program.kill.3':
    'Deliver the remaining messages. The commit completes even though the program is dead. Click a COMMIT marker to inspect it, or press “Export” to save the run. Finally, turn “Step by step” off, or the next program that you run will wait too.',
  'ending.title': 'Now test a real program',
  'ending.link': 'Test a real program',
  'ending.about':
    'The programs of the last chapter are complete Maven projects. Save one, build it, and let Verify test it with faults.',
  'ending.noJava': 'Java 25 or newer was not found',
  'ending.install':
    'Install JDK 25 from adoptium.net and Maven 3.10 from maven.apache.org, and start Fencepost again. Until then, you can verify a bundled application that has a bug. It needs neither.',
  'ending.bundled': 'Verify the bundled example',
  'ending.goal': 'Goal',
  'ending.goal.break': 'First, find a bug',
  'ending.goal.pass': 'Then pass a full search',
  'ending.save.title': '1. Save a project',
  'ending.project': 'Project',
  'ending.project.java-processor-without-rewind.about':
    'The Java example, saved without the marked line. It works until a transaction is aborted.',
  'ending.project.java-processor': 'Java',
  'ending.project.java-processor.about': 'Writes exactly one invoice for each order, with the Java client.',
  'ending.project.spring-processor': 'Spring Boot',
  'ending.project.spring-processor.about':
    'Writes exactly one invoice for each order, with a Spring listener.',
  'ending.project.spring-outbox': 'Spring Boot with a database',
  'ending.project.spring-outbox.about':
    'An outbox and an idempotent consumer. Verifying it needs the commands curl and sqlite3.',
  'ending.build.title': '2. Build it',
  'ending.build':
    'Run this in the saved folder. It needs JDK 25 and Maven 3.10 or newer, and the first build downloads libraries.',
  'ending.verify.title': '3. Search for a fault',
  'ending.verify.break':
    'Verify needs about two minutes to find a fault that loses an order. It then shows how that happened.',
  'ending.verify.pass':
    'To pass, the program must survive every fault, so this takes 10 minutes or more. The project’s README lists other lines to remove.',
  'ending.openVerify': 'Open in Verify',
  'claims.title': 'Where Kafka differs from what courses say',
  'claims.about':
    'Checks run on the built-in broker and client, which emulate Apache Kafka. Their timings are not Apache Kafka’s.',
  'claims.back': 'Back to the course',
  'claims.others': 'The other {count} claims',
  'claims.outdated': 'True of earlier versions',
  'claims.false': 'Often taught, but never true',
  'claims.status.true': 'True',
  'claims.status.outdated': 'Outdated',
  'claims.status.false': 'False',
  'claims.status.depends': 'Depends on the load',
  'claims.details': 'Details',
  'claims.actual': 'In Kafka',
  'claims.check': 'Check on the built-in broker',
  'claims.checkVariant': 'Check, emulating {variant}',
  'claims.lesson': 'Lesson: {title}',
  'scenarios.step': 'step {step} of {count}',
  'scenarios.sourceHint.measured': 'The value was measured in this run, with the built-in broker and client.',
  'scenarios.sourceHint.recorded':
    'The value was compared with output recorded earlier from a real Kafka client.',
  'scenarios.sourceHint.emulated-client':
    'Fencepost emulates an older Java client; the Java client itself is not run.',
  'lesson.back': 'Back',
  'lesson.next': 'Next',
  'lesson.nextLesson': 'Next lesson',
  'lesson.running': 'Running on the broker…',
  'lesson.chartLegend': 'Bar: median. Line: minimum to maximum.',
  'lesson.error': 'The run ended with an error',
  'keys.lesson': 'next and previous step of a lesson',
  'keys.predict': 'choose a prediction in a lesson',
  'keyTester.title': 'Record keys',
  'keyTester.keys': 'Keys, one per line; prefix hex bytes with 0x',
  'keyTester.partitions': 'Current partition count',
  'keyTester.after': 'New partition count',
  'keyTester.hash': 'Partition of each key',
  'keyTester.moved': 'keys that change partition',
  'keyTester.sameAsJava': 'keys that get the same partition as in the Java client',
  'keyTester.client': 'client',
  'keyTester.share':
    'Going from {partitions} to {after} partitions maps {percent}% of all keys to a different partition.',
  'keyTester.random': 'random',
  'keyTester.none': 'Type a record key to see its partition.',
};
