/**
 * File association for log snapshots. On macOS, Kafka files and directories can also be dropped on the application
 * icon.
 */
const SNAPSHOT_FILE_TYPE = { ext: 'fence', name: 'Fencepost log snapshot', role: 'Viewer' };
const MAC_DOCUMENTS = [
  {
    CFBundleTypeName: SNAPSHOT_FILE_TYPE.name,
    CFBundleTypeRole: 'Viewer',
    CFBundleTypeExtensions: [SNAPSHOT_FILE_TYPE.ext],
  },
  {
    CFBundleTypeName: 'Kafka log directory',
    CFBundleTypeRole: 'Viewer',
    LSHandlerRank: 'Alternate',
    LSItemContentTypes: ['public.folder'],
  },
  {
    CFBundleTypeName: 'Kafka log file',
    CFBundleTypeRole: 'Viewer',
    LSHandlerRank: 'Alternate',
    LSItemContentTypes: ['public.data'],
  },
];

/** The electron-builder configuration for the desktop application. */
export default {
  appId: 'dev.fencepost.lab',
  productName: 'Fencepost',
  directories: { output: 'release', buildResources: 'build/resources' },
  files: ['dist/**/*', '!dist/**/*.map', '!dist/.built-from', 'package.json'],
  asar: true,
  // Native addons and child process entry points must be outside the asar archive.
  asarUnpack: ['**/*.node', 'dist/producer.cjs', 'dist/watchdog.cjs', 'dist/scan.cjs', 'dist/cli.cjs'],
  npmRebuild: false,
  electronLanguages: ['en-US', 'ko'],
  publish: null,
  linux: { target: ['dir'], category: 'Development', executableName: 'fencepost' },
  mac: {
    target: ['dmg', 'zip'],
    category: 'public.app-category.developer-tools',
    extendInfo: { CFBundleDocumentTypes: MAC_DOCUMENTS },
  },
  win: { target: ['nsis', 'zip'], fileAssociations: [SNAPSHOT_FILE_TYPE] },
  nsis: { oneClick: false, allowToChangeInstallationDirectory: true },
};
