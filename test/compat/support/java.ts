/** Downloads Apache Kafka jars into the user's cache and runs Java programs with them. */
import { execFile, execSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const CACHE = process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache');
const JAVA = fileURLToPath(new URL('../java/', import.meta.url));

const JAVA_VERSION_MIN = 25;

/** The Apache Kafka release that Fencepost follows. */
export const KAFKA_RELEASE = '4.3.1';

/** The Spring Boot release of the projects in docs/examples. */
export const SPRING_BOOT = '4.2.1';

/** Returns whether a program is on the PATH. It runs in a shell because Maven is a batch file on Windows. */
export function isInstalled(program: string, versionOption: string): boolean {
  return spawnSync(`${program} ${versionOption}`, { stdio: 'ignore', shell: true }).status === 0;
}

/** Returns installation instructions if a recent JDK or Maven is missing. */
export function findMissingPrerequisite(): string | undefined {
  const { stdout } = spawnSync('javac', ['-version'], { encoding: 'utf8' });
  const hasJdk = Number(/javac (\d+)/.exec(stdout ?? '')?.[1]) >= JAVA_VERSION_MIN;
  if (hasJdk && isInstalled('mvn', '-version')) return undefined;
  return [
    `${hasJdk ? 'Maven' : `JDK ${JAVA_VERSION_MIN} or newer`} was not found. Running Apache Kafka requires a JDK and Maven on the PATH:`,
    '  macOS          brew install --cask temurin && brew install maven',
    '  Other systems  https://adoptium.net and https://maven.apache.org/install.html',
  ].join('\n');
}

function renderPom(name: string, artifacts: readonly string[]): string {
  const dependencies = artifacts.map((coordinates) => {
    const [group, artifact, version] = coordinates.split(':');
    return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version></dependency>`;
  });
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>compat</groupId>
  <artifactId>${name}</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>${dependencies.join('')}</dependencies>
</project>
`;
}

/** Returns a directory with the jars of `group:artifact:version` coordinates, downloading them on first use. */
export function fetchJars(name: string, artifacts: readonly string[]): string {
  const directory = join(CACHE, 'fencepost-compat', name);
  const stampFile = join(directory, 'fetched');
  if (!existsSync(stampFile)) {
    process.stderr.write(`Downloading ${name} from Maven Central into ${directory}\n`);
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'pom.xml'), renderPom(name, artifacts));
    execSync('mvn -q -B dependency:copy-dependencies -DoutputDirectory=jars', {
      cwd: directory,
      stdio: 'inherit',
    });
    writeFileSync(stampFile, '');
  }
  return join(directory, 'jars');
}

/** Returns the directory with the jars of Kafka's broker and command-line tools. */
export function fetchKafka(): string {
  return fetchJars(`kafka-${KAFKA_RELEASE}`, [
    ...['kafka_2.13', 'kafka-tools', 'kafka-clients'].map(
      (name) => `org.apache.kafka:${name}:${KAFKA_RELEASE}`,
    ),
    'org.apache.logging.log4j:log4j-slf4j-impl:2.25.4',
  ]);
}

/** Runs a class of `org.apache.kafka.tools`, such as `ProducerPerformance`, and returns its standard output. */
export async function runKafkaTool(name: string, args: readonly string[]): Promise<string> {
  const command = ['-cp', `${fetchKafka()}/*`, `org.apache.kafka.tools.${name}`, ...args];
  return (await promisify(execFile)('java', command)).stdout;
}

/** Returns the command that runs a source file in test/compat/java with a release's jars. */
export function buildJavaCommand(
  release: string,
  source: string,
  args: readonly string[],
): readonly [program: string, ...args: string[]] {
  const jars = fetchJars(`kafka-clients-${release}`, [`org.apache.kafka:kafka-clients:${release}`]);
  return ['java', '-cp', `${jars}/*`, join(JAVA, source), ...args];
}

/** Runs a source file of test/compat/java with a release's jars, gives it `input`, and returns what it printed. */
export function runJava(release: string, source: string, args: readonly string[], input = ''): string {
  const [java, ...command] = buildJavaCommand(release, source, args);
  const { status, stdout, stderr } = spawnSync(java, command, {
    input,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: 600_000,
  });
  if (status !== 0) throw new Error(`java ${source} with kafka-clients ${release}: ${stderr.slice(-2000)}`);
  return stdout;
}

/** Like `runJava`, but with the broker's jars, and asynchronous so that a running broker's output is still read. */
export async function runWithKafka(source: string, args: readonly string[], input = ''): Promise<string> {
  const command = ['-cp', `${fetchKafka()}/*`, join(JAVA, source), ...args];
  const running = promisify(execFile)('java', command, { maxBuffer: 2 ** 28 });
  running.child.stdin?.end(input);
  return (await running).stdout;
}
