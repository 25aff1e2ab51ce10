import { readFile } from 'node:fs/promises';
import { arch, homedir, platform, release } from 'node:os';
import type { Installation } from '#core/lab/storage/installation.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { getBuiltPath, getUnpackedPath } from './entries.ts';
import { findExamples, hasJava, saveExample } from './example-projects.ts';

/** Returns the versions and bundled files of the running application. */
export function describeInstallation(): Installation {
  const { electron, chrome, node } = process.versions;
  return {
    about: {
      version: packageJson.version,
      license: packageJson.license,
      runtimes: [...(electron ? [`Electron ${electron}`, `Chromium ${chrome}`] : []), `Node ${node}`],
      system: `${platform()} ${release()} ${arch()}`,
    },
    sampleDirectory: getUnpackedPath('sample'),
    readNotices: () => readFile(getBuiltPath('THIRD-PARTY-NOTICES.txt'), 'utf8').catch(() => null),
    readReplayPage: () => readFile(getBuiltPath('replay.html'), 'utf8'),
    describeComputer: async (folder) => ({
      hasJava: await hasJava(),
      homeDirectory: homedir(),
      examples: folder ? findExamples(folder) : [],
    }),
    saveExample: (input) => saveExample(getUnpackedPath('examples'), input),
  };
}
