/** Runs the commands in a log snapshot's README as they are printed, in one shell. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { quoteForShell } from '#core/base/quote-for-shell.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { fetchKafka, isInstalled, runWithKafka } from '../support/java.ts';
import type { ExportedLogs } from './verify-on-kafka.ts';

/** The classes that the scripts in Kafka's `bin` directory run. Maven Central has only the jars. */
const KAFKA_SCRIPTS = {
  'kafka-console-consumer.sh': 'org.apache.kafka.tools.consumer.ConsoleConsumer',
  'kafka-console-producer.sh': 'org.apache.kafka.tools.ConsoleProducer',
  'kafka-dump-log.sh': 'org.apache.kafka.tools.DumpLogSegments',
  'kafka-get-offsets.sh': 'org.apache.kafka.tools.GetOffsetShell',
  'kafka-server-start.sh': 'kafka.Kafka',
  'kafka-storage.sh': 'kafka.tools.StorageTool',
  'kafka-topics.sh': 'org.apache.kafka.tools.TopicCommand',
};
const BLOCK_END = 'end of the README block';

function writeScripts(bin: string): void {
  mkdirSync(bin);
  const write = (name: string, command: readonly string[]) =>
    writeFileSync(join(bin, name), `#!/bin/sh\nexec ${command.map(quoteForShell).join(' ')} "$@"\n`, {
      mode: 0o755,
    });
  write('fencepost', [process.execPath, resolve('dist/cli.cjs')]);
  for (const [name, main] of Object.entries(KAFKA_SCRIPTS))
    write(name, ['java', '-Xmx512m', '-XX:TieredStopAtLevel=1', '-cp', `${fetchKafka()}/*`, main]);
}

/** Starts a shell that exits when a command fails. */
function startShell(cwd: string) {
  const bin = `${cwd}-bin`;
  writeScripts(bin);
  const env = { ...process.env, PATH: `${bin}${delimiter}${process.env['PATH']}` };
  const shell = spawn('sh', ['-e'], { cwd, env, detached: true });
  shell.stdin.write('exec 2>&1\ntrap "kill -KILL 0" EXIT\n');
  const lines = createInterface(shell.stdout)[Symbol.asyncIterator]();
  return {
    /** Returns the output once the commands have ended, or a Fencepost broker is ready. */
    async run(commands: string): Promise<string> {
      shell.stdin.write(`${commands}echo ${BLOCK_END}\n`);
      for (let output = ''; ;) {
        const { done, value } = await lines.next();
        assert(!done, `A command failed:\n${commands}\n${output.slice(-2000)}`);
        if (value === BLOCK_END || value.startsWith('ready 127.0.0.1:')) return output;
        output += `${value}\n`;
      }
    },
    kill(): void {
      if (shell.pid !== undefined && shell.signalCode === null) process.kill(-shell.pid, 'SIGKILL');
    },
  };
}

/**
 * Throws unless every command succeeds, and the restored broker delivers the snapshot's records and stores a new one.
 * @param checkBroker Runs against the restored broker before the README's producer.
 */
export async function followReadme(
  { directory, reports }: ExportedLogs,
  checkBroker?: (port: number) => Promise<void>,
): Promise<void> {
  const readme = readFileSync(join(directory, '../README.md'), 'utf8');
  const blocks = [...readme.matchAll(/^```\w*\n(.*?)^```$/gms)].map(([, commands = '']) => commands);
  const port = Number(/--bootstrap-server \S+:(\d+)/.exec(readme)?.[1]);
  const consume = blocks.find((block) => block.includes('kafka-console-consumer.sh'));
  const produce = blocks.find((block) => block.includes('kafka-console-producer.sh'));
  assert(consume && produce, 'The README has no console consumer or producer.');
  const shell = startShell(dirname(directory));
  try {
    for (const block of blocks) {
      if (block.startsWith('tshark') && !isInstalled('tshark', '--version')) continue;
      const output = await shell.run(block);
      // The dump tool and the console clients exit with 0 after an error.
      if (block.startsWith('kafka-dump-log.sh')) {
        assert.match(output, /^\| offset: /m);
        assert.doesNotMatch(output, /Exception|Error|isvalid: false/);
      }
      if (block === consume) {
        const expected = reports
          .filter(({ topic }) => block.includes(`--topic ${topic} `))
          .flatMap((report) => report.read_committed.offsets);
        assert(
          Number(/Processed a total of (\d+)/.exec(output)?.[1]) >= expected.length,
          output.slice(-2000),
        );
        await compareRecords(
          port,
          reports.filter(({ topic }) => !isInternalTopic(topic)),
        );
        await checkBroker?.(port);
      }
      // The new record can be behind an open transaction.
      if (block === produce)
        assert.match(await shell.run(consume.replace('read_committed', 'read_uncommitted')), /^hello$/m);
    }
  } finally {
    shell.kill();
  }
}

/** Compares the offsets below the snapshot's end, which moves when Kafka aborts an open transaction. */
async function compareRecords(port: number, reports: readonly PartitionReport[]): Promise<void> {
  for (const level of ['read_committed', 'read_uncommitted'] as const) {
    const input = reports.map((report) => `${report.topic} ${report.partition} ${report[level].endOffset}`);
    const lines = (
      await runWithKafka('DeliveredOffsets.java', [`127.0.0.1:${port}`, level], input.join('\n'))
    ).split('\n');
    for (const [index, { [level]: expected }] of reports.entries()) {
      const delivered: number[] = JSON.parse(lines[index] ?? '').offsets;
      assert.deepEqual(
        delivered.filter((offset) => offset < expected.endOffset),
        expected.offsets,
      );
    }
  }
}
