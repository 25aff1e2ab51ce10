/**
 * Runs the scenarios in test/wire against Apache Kafka and records the responses in test/fixtures/wire. Each runs twice
 * and is recorded only if both runs agree.
 *
 *   node test/compat/record-wire.ts --port 9092 --transaction-version 2 [--only PATTERN]
 *       --stop 'COMMAND' --kill 'COMMAND' --boot 'COMMAND'
 *
 * The commands stop, kill and start the broker, and must block until done. The broker needs each scenario's `config`.
 */
import fs from 'node:fs';
import { parseArgs } from 'node:util';
import { Transcript } from '../support/protocol/broker-under-test.ts';
import { SCENARIOS } from '../wire/scenarios/index.ts';
import { KafkaSubject } from './kafka-subject.ts';

const { values: args } = parseArgs({
  options: {
    port: { type: 'string', default: '9092' },
    'transaction-version': { type: 'string', default: '2' },
    only: { type: 'string', default: '' },
    stop: { type: 'string', default: 'false' },
    kill: { type: 'string', default: 'false' },
    boot: { type: 'string', default: 'false' },
  },
});

async function record(name: string): Promise<string> {
  const transactionVersion = args['transaction-version'] === '1' ? 1 : 2;
  const lines: string[] = [];
  for (let attempt = 0; attempt < 2; attempt++) {
    const transcript = new Transcript();
    const subject = new KafkaSubject(Number(args.port), args);
    await SCENARIOS[name]?.run(subject, transcript, transactionVersion);
    lines.push(`${JSON.stringify({ transactionVersion, lines: transcript.lines }, null, 2)}\n`);
  }
  if (lines[0] !== lines[1]) return `the two runs differ:\n${lines.join('\n')}`;
  fs.writeFileSync(`test/fixtures/wire/${name}.tv${transactionVersion}.json`, lines[0] ?? '');
  return 'recorded';
}

for (const [name, { fixtureName }] of Object.entries(SCENARIOS)) {
  if (fixtureName !== undefined || !name.includes(args.only)) continue;
  process.stdout.write(`${name}: ${await record(name)}\n`);
}
process.exit();
