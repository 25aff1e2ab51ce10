import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { fetchKafka } from '../support/java.ts';

const SOURCE = fileURLToPath(new URL('../java/ToolRunner.java', import.meta.url));

/** A tool's exit code and output. The code is −1 on timeout. */
export interface ToolResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

function decodeBase64(field: string | undefined): string {
  return Buffer.from(field ?? '', 'base64').toString('utf8');
}

/** Runs Apache Kafka's CLI tools in one long-lived JVM. See java/ToolRunner.java. */
export class ToolRunner {
  readonly #java: ChildProcessWithoutNullStreams;
  readonly #waiting: ((line: string) => void)[] = [];
  #partialLine = '';

  /** Starts the JVM and waits until it is ready. */
  static async start(): Promise<ToolRunner> {
    const runner = new ToolRunner();
    if ((await runner.#readLine()) !== 'ready') throw new Error(`${SOURCE} did not start with Kafka's jars.`);
    return runner;
  }

  constructor() {
    // Log4j's default configuration writes to stdout, which carries the responses.
    const options = ['-Dlog4j2.level=OFF', '-cp', `${fetchKafka()}/*`];
    this.#java = spawn('java', [...options, '--add-opens', 'java.base/java.lang=ALL-UNNAMED', SOURCE], {
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    // Discard the tools' log output, which is not compared.
    this.#java.stderr.resume();
    this.#java.stdout.on('data', (chunk: Buffer) => {
      const lines = (this.#partialLine + chunk.toString('latin1')).split('\n');
      this.#partialLine = lines.pop() ?? '';
      for (const line of lines) this.#waiting.shift()?.(line);
    });
    this.#java.once('exit', () => {
      for (const waiting of this.#waiting.splice(0)) waiting('-1');
    });
  }

  #readLine(): Promise<string> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  async run(tool: string, args: readonly string[], input = ''): Promise<ToolResult> {
    const response = this.#readLine();
    const fields = [input, tool, ...args].map((field) => Buffer.from(field).toString('base64'));
    this.#java.stdin.write(`${fields.join('\t')}\n`);
    const [code, out, err] = (await response).split('\t');
    return { code: Number(code), out: decodeBase64(out), err: decodeBase64(err) };
  }

  close(): void {
    this.#java.stdin.end();
  }
}
