/** Installs missing dependencies. Uses only built-in modules, so it runs on a fresh checkout. */
import { spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { EXIT_INTERRUPTED, onInterruption } from './interruption.mjs';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** npm writes this file at the end of an installation. */
const COMPLETION_FILE = path.join(ROOT, 'node_modules', '.package-lock.json');
/** The build needs every kind of dependency, whatever NODE_ENV and the user's .npmrc omit. */
const NPM_ARGS = [
  'ci',
  '--include=dev',
  '--include=optional',
  '--include=peer',
  '--no-legacy-peer-deps',
  // Otherwise `prepare` would start this installation again. No dependency needs its install script.
  '--ignore-scripts',
  // An installation from a Git URL passes its own `--global` on to `prepare`.
  '--no-global',
  '--loglevel=error',
  // By default, npm reports an unreachable registry only after 70 s.
  '--fetch-retry-mintimeout=5000',
  '--fetch-retry-maxtimeout=10000',
];
const PROGRESS_INTERVAL_S = 5;
/** The remedy for each of npm's error codes. */
const REMEDIES = [
  [/ENOSPC|EDQUOT/, 'The disk is full. Free about 1.5 GB.'],
  [
    /EACCES|EROFS/,
    'This user cannot write to the path above. Use a copy of Fencepost, and a cache for npm, that you own.',
  ],
  [
    /EPERM|EBUSY|ENOTEMPTY/,
    'A file is in use or protected. Close Fencepost and other programs that use this folder.',
  ],
  [
    /CERT|SIGNATURE/,
    "The registry's certificate was rejected. Behind a company proxy, set NODE_EXTRA_CA_CERTS to its certificate.",
  ],
  [
    /ENOTFOUND|EAI_|ECONN|TIME_?D?OUT|UNREACH|E5\d\d/,
    'The npm registry could not be reached. Check the network; behind a proxy, set HTTPS_PROXY.',
  ],
  [/E4\d\d/, 'The npm registry rejected a request. Check the address that "npm config get registry" prints.'],
];

/** Exits with an error message if this Node is older than `engines` in package.json allows. npm itself only warns. */
export function requireNode() {
  const { engines } = JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
  const majorMin = Number(engines.node.replace('>=', ''));
  if (Number.parseInt(process.versions.node, 10) >= majorMin) return;
  console.error(
    `Fencepost needs Node.js ${majorMin} or newer; this is ${process.versions.node}. Install it from nodejs.org, and run the command again.`,
  );
  process.exit(1);
}

/** Runs `npm ci` unless node_modules has the packages of the lock file. Exits if that fails or is interrupted. */
export async function installIfNeeded() {
  const packages = listPackages();
  if (isInstalled(packages)) return;
  console.error(
    'Installing packages (npm ci): about 150 MB to download, and 550 MB on disk. You can press Ctrl-C and start again later.',
  );
  let seconds = 0;
  const timer = setInterval(() => {
    seconds += PROGRESS_INTERVAL_S;
    const count = packages.filter((each) => readVersion(each) === each.version).length;
    console.error(`  ${count} of ${packages.length} packages after ${seconds} s`);
  }, PROGRESS_INTERVAL_S * 1000);
  // An interrupted installation must not pass for the earlier one. If the folder is not writable, npm reports that.
  await fs.promises.unlink(COMPLETION_FILE).catch(() => undefined);
  const { status, errors, isInterrupted } = await runNpm();
  clearInterval(timer);
  if (isInterrupted) {
    console.error('\nThe installation was interrupted. The next start reuses what was downloaded.');
    process.exit(EXIT_INTERRUPTED);
  }
  if (status === 0 && isInstalled(packages)) return;
  const code = /^npm \S+ code (\w+)/m.exec(errors)?.[1] ?? '';
  const remedy = REMEDIES.find(([codes]) => codes.test(code))?.[1] ?? 'Correct the error above.';
  console.error(`\nThe packages could not be installed. ${remedy} Then run the command again.`);
  process.exit(1);
}

/** Returns the entries of the lock file that apply to this system, each with its `folder`. */
function listPackages() {
  const { packages } = JSON.parse(fs.readFileSync(path.join(ROOT, 'package-lock.json'), 'utf8'));
  return Object.entries(packages).flatMap(([folder, entry]) => {
    const { os = [process.platform], cpu = [process.arch] } = entry;
    return folder !== '' && os.includes(process.platform) && cpu.includes(process.arch)
      ? { ...entry, folder }
      : [];
  });
}

/** Returns the folders of the installed packages that Fencepost loads at run time. */
export function listRuntimeFolders() {
  return listPackages().flatMap((each) => (each.dev || readVersion(each) === undefined ? [] : each.folder));
}

/** npm may leave out an optional package, but a folder without any native one was installed for another system. */
function isInstalled(packages) {
  const isCurrent = (each) => {
    const version = readVersion(each);
    return version === undefined ? each.optional : version === each.version;
  };
  const native = packages.filter(({ cpu }) => cpu !== undefined);
  return fs.existsSync(COMPLETION_FILE) && packages.every(isCurrent) && native.some(readVersion);
}

/** Returns the installed version of a package, or undefined. */
function readVersion({ folder }) {
  try {
    return JSON.parse(fs.readFileSync(path.join(ROOT, folder, 'package.json'), 'utf8')).version;
  } catch {
    return undefined;
  }
}

/** Shows npm's errors as they occur, and resolves only when it has exited, so that the next installation cannot overlap it. */
async function runNpm() {
  const isWindows = process.platform === 'win32';
  // `npm start` exports the user's allow-scripts setting, which some versions of npm accept only from .npmrc (npm/cli#9912).
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => name.toLowerCase() !== 'npm_config_allow_scripts'),
  );
  const options = { cwd: ROOT, env, stdio: ['ignore', 'ignore', 'pipe'] };
  // On Windows npm is a .cmd file, which needs a shell. Passing a shell separate arguments is deprecated (DEP0190).
  const npm = isWindows
    ? spawn(`npm ${NPM_ARGS.join(' ')}`, { ...options, shell: true })
    : spawn('npm', NPM_ARGS, options);
  let errors = '';
  let isInterrupted = false;
  npm.on('error', ({ message }) => console.error(`npm could not be started (${message}).`));
  npm.stderr.on('data', (chunk) => {
    errors += chunk;
    process.stderr.write(chunk);
  });
  // After a signal, npm would go on downloading and then undo its work, which can take minutes.
  const stopListening = onInterruption(() => {
    isInterrupted = true;
    if (isWindows) spawnSync('taskkill', ['/pid', String(npm.pid), '/t', '/f']);
    else npm.kill('SIGKILL');
  });
  const status = await new Promise((resolve) => npm.once('close', resolve));
  stopListening();
  return { status, errors, isInterrupted };
}
