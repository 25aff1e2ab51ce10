import { type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { MessageError } from '#core/base/message.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { onAbort } from '#core/base/task.ts';
import { Lab } from '#core/lab/lab.ts';
import type { TemporaryDirectory } from '#core/lab/runs/temporary-lab.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  createTemporaryDirectory,
  removeStaleTemporaryDirectories,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import {
  type ApplicationLaunch,
  type ApplicationProcess,
  SetupError,
  type VerifyHost,
} from '#core/verify/verify-host.ts';
import { formatCommandLine } from './command-line.ts';
import { describeInstallation } from './installation.ts';
import { splitLines } from './line-splitter.ts';
import { createProcessTag, PROCESS_TAG, signalProcessTree, signalTaggedProcesses } from './process-tree.ts';
import { isListenError } from './running-lab.ts';
import { Watchdog } from './watchdog.ts';

const CHECK_TIMEOUT_MS = 60_000;
const KILL_TIMEOUT_MS = 15_000;
/** The time to wait for a process's last output, because a process that left its group can keep the pipes open. */
const DRAIN_MS = 500;
/** The pause after each chunk of output. A process that floods its pipe then blocks, instead of starving the brokers. */
const READ_PAUSE_MS = 10;

/**
 * Runs the user's command for `fencepost verify`. Each run is a process group, and all temporary files share one directory, so that
 * the watchdog can remove both if this process is killed.
 */
export class ApplicationHost implements VerifyHost {
  readonly platform = createNodePlatform();
  readonly cores = availableParallelism();
  readonly hasSignals = process.platform !== 'win32';
  readonly #command: readonly string[];
  readonly #signal: AbortSignal;
  readonly #root = createTemporaryDirectory('verify');
  readonly #watchdog = new Watchdog(this.#root);
  #spawnCount = 0;

  /** @param signal Kills a running check. */
  constructor(command: readonly string[], signal: AbortSignal) {
    this.#command = command;
    this.#signal = signal;
    void this.#watchdog.ensureStarted();
    removeStaleTemporaryDirectories();
  }

  createDirectory(): TemporaryDirectory {
    const path = normalizeSeparators(mkdtempSync(join(this.#root, 't')));
    return { path, remove: () => removeTemporaryDirectory(path) };
  }

  startLab(options: Parameters<VerifyHost['startLab']>[0]): Promise<Lab> {
    const installation = describeInstallation();
    return Lab.start({
      ...options,
      platform: this.platform,
      launcher: {
        pauseMethod: 'signal',
        launch: () => Promise.reject(new Error('A trial has no lab processes.')),
        close: async () => undefined,
      },
      createClusterDirectory: () => this.createDirectory(),
      installation,
      snapshotPlatform: {
        codecs: new NodeArchiveCodecs(),
        createTempDirectory: () => this.createDirectory().path,
        writtenBy: `Fencepost ${installation.about.version}`,
      },
    }).catch((error: unknown) => {
      throw isListenError(error)
        ? new SetupError(verifyMessage('verify.error.port', { port: options.port }))
        : error;
    });
  }

  launch({ bootstrap, directory, onLine }: ApplicationLaunch): Promise<ApplicationProcess> {
    const [program = '', ...args] = this.#command.map((word) =>
      word.replaceAll('{bootstrap}', bootstrap).replaceAll('{tmp}', directory),
    );
    const { ELECTRON_RUN_AS_NODE, JAVA_TOOL_OPTIONS = '', ...inherited } = process.env;
    const env = {
      PYTHONUNBUFFERED: '1',
      ...inherited,
      ...(program === process.execPath && { ELECTRON_RUN_AS_NODE }),
      KAFKA_BOOTSTRAP_SERVERS: bootstrap,
      SPRING_KAFKA_BOOTSTRAP_SERVERS: bootstrap,
      TMPDIR: directory,
      TMP: directory,
      TEMP: directory,
      // The JVM ignores TMPDIR, and Kafka Streams keeps its state under java.io.tmpdir by default.
      JAVA_TOOL_OPTIONS: `${JAVA_TOOL_OPTIONS} -Djava.io.tmpdir="${directory}"`.trim(),
    };
    return this.#spawn(program, args, { env }, onLine).catch((error: unknown) => {
      if (process.platform !== 'win32') throw error;
      // Commands such as npm and mvn are batch files, which only a shell can find and run.
      return this.#spawn(formatCommandLine([program, ...args]), [], { env, shell: true }, onLine);
    });
  }

  async runCheck(command: string, files: Parameters<VerifyHost['runCheck']>[1]): Promise<string | null> {
    const home = this.createDirectory();
    const [input, output] = [join(home.path, 'input.jsonl'), join(home.path, 'output.jsonl')];
    writeFileSync(input, files.input);
    writeFileSync(output, files.output);
    let line = '';
    const check = await this.#spawn(
      `${command} ${formatCommandLine([input, output])}`,
      [],
      { shell: true },
      (text) => {
        line ||= text;
      },
    );
    const kill = () => check.signal('SIGKILL');
    const cleanups = [
      this.platform.clock.schedule(CHECK_TIMEOUT_MS, kill),
      onAbort(this.#signal, kill),
      home.remove,
    ];
    const { exitCode, signal } = await check.exited.finally(() => {
      for (const cleanup of cleanups) cleanup();
    });
    if (exitCode === 0) return null;
    if (exitCode === 1) return line;
    throw new MessageError(verifyMessage('verify.error.check', { status: exitCode ?? String(signal), line }));
  }

  /** Removes all temporary files. The watchdog kills any process that is left. */
  close(): void {
    removeTemporaryDirectory(this.#root);
    this.#watchdog.close();
  }

  async #spawn(
    program: string,
    args: readonly string[],
    options: SpawnOptions,
    onLine: (line: string) => void,
  ): Promise<ApplicationProcess> {
    await this.#watchdog.ensureStarted();
    const tagPath = `${this.#root}/${++this.#spawnCount}`;
    // Standard input stays open, because some applications run until it ends.
    const child = spawn(program, args, {
      ...options,
      env: { ...(options.env ?? process.env), [PROCESS_TAG]: createProcessTag(tagPath) },
      stdio: 'pipe',
      detached: this.hasSignals,
      windowsHide: true,
    });
    const { pid: osPid } = child;
    if (osPid === undefined) {
      const [{ code }] = await once(child, 'error');
      throw new SetupError(
        code === 'ENOENT'
          ? verifyMessage('verify.error.notFound', { program })
          : verifyMessage('verify.error.notStarted', { program, code }),
      );
    }
    this.#watchdog.watch(-osPid);
    for (const stream of [child.stdout, child.stderr]) {
      splitLines(stream, (line) => onLine(line.trimEnd()));
      stream?.on('data', () => {
        stream.pause();
        setTimeout(() => stream.resume(), READ_PAUSE_MS);
      });
    }
    let hasExited = false;
    let giveUp = (): void => undefined;
    const exited: ApplicationProcess['exited'] = new Promise((resolve, reject) => {
      giveUp = () => {
        const values = { osPid, seconds: KILL_TIMEOUT_MS / 1000 };
        if (!hasExited) reject(new MessageError(verifyMessage('verify.error.notKilled', values)));
      };
      child.once('exit', (exitCode, signal) => {
        hasExited = true;
        // A wrapper such as `npm start` can leave its children behind.
        if (this.hasSignals) signalProcessTree(osPid, 'SIGKILL');
        signalTaggedProcesses(tagPath, 'SIGKILL');
        this.#watchdog.unwatch(-osPid);
        const finish = () => resolve({ exitCode, signal });
        child.once('close', finish);
        setTimeout(finish, DRAIN_MS);
      });
    });
    return {
      osPid,
      exited,
      signal(name) {
        if (hasExited) return;
        signalProcessTree(osPid, name);
        if (name === 'SIGKILL') setTimeout(giveUp, KILL_TIMEOUT_MS).unref();
        else signalTaggedProcesses(tagPath, name, osPid);
      },
    };
  }
}
