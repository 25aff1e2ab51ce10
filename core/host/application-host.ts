import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { spawn } from 'cross-spawn';
import { MessageError } from '#core/base/message.ts';
import type { Network } from '#core/base/network.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { Lab } from '#core/lab/lab.ts';
import type { TemporaryDirectory } from '#core/lab/storage/temporary-directory.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { findSocketOwners } from '#core/platform/node/socket-owners.ts';
import {
  createTemporaryDirectory,
  removeStaleTemporaryDirectories,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import {
  type ApplicationLaunch,
  type ApplicationProcess,
  COMMAND_OUTPUT_LIMITS,
  fillPlaceholders,
  type LineListener,
  SetupError,
  type VerifyHost,
} from '#core/verify/verify-host.ts';
import { describeInstallation } from './installation.ts';
import { splitLines } from './line-splitter.ts';
import { createLoadMeter } from './load-meter.ts';
import { createProcessTag, PROCESS_TAG, signalProcessTree, signalTaggedProcesses } from './process-tree.ts';
import { isListenError } from './running-lab.ts';
import { prepareShellCommand } from './shell-command.ts';
import { Watchdog } from './watchdog.ts';

/** Makes `System.out` and `System.err` write UTF-8 instead of the ANSI code page. Java 17 knows only these names, and Java 25 still reads them. */
const JAVA_UTF8_OUTPUT = '-Dsun.stdout.encoding=UTF-8 -Dsun.stderr.encoding=UTF-8';

/** Below the ephemeral ports of every system, so that no connection takes a port before a starting application binds it. */
const PORTS = { first: 20_000, count: 12_000 };
const KILL_TIMEOUT_MS = 15_000;
/** The time to wait for a process's last output, because a process that left its group can keep the pipes open. */
const DRAIN_MS = 2_000;
/** The pause after each chunk of output. A process that floods its pipe then blocks, instead of starving the brokers. */
const READ_PAUSE_MS = 10;

/**
 * Runs the user's commands for `fencepost verify`. Each run is a process group, and all temporary files share one directory, so that
 * the watchdog can remove both if this process is killed.
 */
export class ApplicationHost implements VerifyHost {
  readonly platform = createNodePlatform();
  readonly cores = availableParallelism();
  readonly hasSignals = process.platform !== 'win32';
  readonly findSocketOwners = findSocketOwners;
  readonly measureLoad = createLoadMeter();
  readonly #command: readonly string[];
  readonly #root = createTemporaryDirectory('verify');
  readonly #watchdog = new Watchdog(this.#root);
  #spawnCount = 0;
  #portIndex = this.platform.random.nextInt(PORTS.count);

  /** @param command The application's program and arguments. */
  constructor(command: readonly string[]) {
    this.#command = command;
    void this.#watchdog.ensureStarted();
    removeStaleTemporaryDirectories();
  }

  createDirectory(): TemporaryDirectory {
    const path = normalizeSeparators(mkdtempSync(join(this.#root, 't')));
    return { path, remove: () => removeTemporaryDirectory(path) };
  }

  async findFreePort(): Promise<number> {
    for (let attempt = 1; ; attempt++) {
      const port = PORTS.first + (this.#portIndex++ % PORTS.count);
      try {
        await (await this.platform.network.listen(port, (socket) => socket.destroy())).close();
        return port;
      } catch (error) {
        if (!isListenError(error) || attempt === PORTS.count) throw error;
      }
    }
  }

  startLab(
    options: Parameters<VerifyHost['startLab']>[0],
    network: Network = this.platform.network,
  ): Promise<Lab> {
    const installation = describeInstallation();
    return Lab.start({
      ...options,
      platform: { ...this.platform, network },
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

  async launch({ placeholders, directory, onLine }: ApplicationLaunch): Promise<ApplicationProcess> {
    const { bootstrap } = placeholders;
    const [program = '', ...args] = this.#command.map((word) => fillPlaceholders(word, placeholders));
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
      // Its optimising compiler would take much of a short run's CPU time; spring-boot:run turns it off too.
      JAVA_TOOL_OPTIONS: `-XX:TieredStopAtLevel=1 ${JAVA_UTF8_OUTPUT} ${JAVA_TOOL_OPTIONS} -Djava.io.tmpdir="${directory}"`,
    };
    return this.#spawn(program, args, { env }, onLine);
  }

  runShell(
    ...[command, values, args, onLine]: Parameters<VerifyHost['runShell']>
  ): Promise<ApplicationProcess> {
    const { line, env } = prepareShellCommand(command, values, args);
    return this.#spawn(line, [], { shell: true, isBrief: true, env: { ...process.env, ...env } }, onLine);
  }

  /** Removes all temporary files. The watchdog kills any process that is left. */
  close(): void {
    removeTemporaryDirectory(this.#root);
    this.#watchdog.close();
  }

  /** A brief command runs too often to search for its escaped descendants each time, so those are left to the watchdog. */
  async #spawn(
    program: string,
    args: readonly string[],
    { isBrief = false, ...options }: SpawnOptions & { readonly isBrief?: boolean },
    onLine: LineListener,
  ): Promise<ApplicationProcess> {
    await this.#watchdog.ensureStarted();
    const tagPath = `${this.#root}/${++this.#spawnCount}`;
    // Some applications run until their standard input ends. A brief command must not wait for it, as at a password prompt.
    const { child, osPid } = await startProgram(program, args, {
      ...options,
      // The output is read as UTF-8, but on Windows, Python writes to a pipe in the ANSI code page.
      env: { ...options.env, PYTHONIOENCODING: 'utf-8', [PROCESS_TAG]: createProcessTag(tagPath) },
      stdio: [isBrief ? 'ignore' : 'pipe', 'pipe', 'pipe'],
      detached: this.hasSignals,
      windowsHide: true,
    });
    this.#watchdog.watch(-osPid);
    readOutput(child, onLine, isBrief ? COMMAND_OUTPUT_LIMITS.characters : undefined);
    let hasExited = false;
    let isKilled = false;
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
        if (!isBrief) signalTaggedProcesses(tagPath, 'SIGKILL');
        this.#watchdog.unwatch(-osPid);
        // On Windows, a process that taskkill ends only has the exit code 1.
        const exit =
          isKilled && !this.hasSignals ? { exitCode: null, signal: 'SIGKILL' } : { exitCode, signal };
        const finish = () => resolve(exit);
        child.once('close', finish);
        setTimeout(finish, DRAIN_MS).unref();
      });
    });
    return {
      osPid,
      exited,
      signal(name) {
        if (hasExited) return;
        isKilled ||= name === 'SIGKILL';
        signalProcessTree(osPid, name);
        if (name === 'SIGKILL') setTimeout(giveUp, KILL_TIMEOUT_MS).unref();
        else signalTaggedProcesses(tagPath, name, osPid);
      },
    };
  }
}

/** @throws SetupError if the program cannot be started. */
async function startProgram(program: string, args: readonly string[], options: SpawnOptions) {
  try {
    // Unlike Node, cross-spawn runs Windows batch files such as npm and mvn. It throws for a word that cmd.exe would misread.
    const child = spawn(program, args, options);
    if (child.pid !== undefined) return { child, osPid: child.pid };
    const [error] = await once(child, 'error');
    throw error;
  } catch (error) {
    const { code = '', errno, message } = error as NodeJS.ErrnoException;
    throw new SetupError(
      code === 'ENOENT'
        ? verifyMessage('verify.error.notFound', { program })
        : verifyMessage('verify.error.notStarted', { program, code: errno === undefined ? message : code }),
    );
  }
}

function readOutput(child: ChildProcess, onLine: LineListener, lineCharactersMax: number | undefined): void {
  for (const name of ['stdout', 'stderr'] as const) {
    const stream = child[name];
    splitLines(
      stream,
      (line, isTruncated) => onLine(stripVTControlCharacters(line).trimEnd(), name, isTruncated),
      lineCharactersMax,
    );
    stream?.on('data', () => {
      stream.pause();
      setTimeout(() => stream.resume(), READ_PAUSE_MS);
    });
  }
}
