/**
 * The electron-builder configuration. It ships dist/ and the `dependencies` in package.json, which are therefore only the
 * native addons. npm installs those for one system and architecture, so each installer must be built on its own kind of machine.
 */

const SNAPSHOT_FILE_TYPE = {
  ext: 'fence',
  name: 'Fencepost log snapshot',
  description: 'Fencepost log snapshot',
  mimeType: 'application/x-fencepost-snapshot',
  role: 'Viewer',
};

/** Lets users drop Kafka files and directories on the application's icon. */
const MAC_DOCUMENTS = [
  ['Kafka log directory', 'public.folder'],
  ['Kafka log file', 'public.data'],
].map(([name, type]) => ({
  CFBundleTypeName: name,
  CFBundleTypeRole: 'Viewer',
  LSHandlerRank: 'Alternate',
  LSItemContentTypes: [type],
}));

/** Returns the home page that a deb package requires: the repository in GitHub Actions, and otherwise a reserved example domain. */
function getHomepage({ GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository }) {
  return repository ? `${server}/${repository}` : 'https://fencepost.example';
}

/** Returns the fuse settings that SECURITY.md describes. */
function getFuses(electronVersion) {
  return {
    // Producers and the other child processes run the application's own executable as Node.
    runAsNode: true,
    enableNodeOptionsEnvironmentVariable: false,
    enableNodeCliInspectArguments: false,
    enableEmbeddedAsarIntegrityValidation: true,
    onlyLoadAppFromAsar: true,
    // Setting a fuse that the binary lacks is an error.
    ...(Number.parseInt(electronVersion, 10) >= 29 && { grantFileProtocolExtraPrivileges: false }),
  };
}

/**
 * Returns the configuration for an Electron version.
 *
 * @param {{ electronVersion: string, electronDist?: string }} electron Without `electronDist`, the version is downloaded.
 * @param {string} dist The folder that is shipped as dist/.
 */
export function createPackageConfig(electron, dist) {
  return {
    ...electron,
    appId: 'dev.fencepost.lab',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: electron-builder expands these macros
    artifactName: '${name}-${version}-${os}-${arch}.${ext}',
    extraMetadata: { homepage: getHomepage(process.env) },
    directories: { output: 'release', buildResources: 'build/resources' },
    files: [
      'package.json',
      'LICENSE',
      'NOTICE',
      { from: dist, to: 'dist', filter: ['**/*', '!**/*.map', '!.built-from'] },
    ],
    // The operating system and other programs cannot read inside the asar archive. Electron's child processes can.
    asarUnpack: ['**/*.node', '**/dist/sample/**', '**/dist/examples/**', '**/dist/THIRD-PARTY-NOTICES.txt'],
    npmRebuild: false,
    electronLanguages: ['en-US', 'ko'],
    electronFuses: getFuses(electron.electronVersion),
    fileAssociations: [SNAPSHOT_FILE_TYPE],
    publish: null,
    // The default AppImage toolset needs libfuse2, which Ubuntu no longer installs, and always turns the sandbox off.
    toolsets: { appimage: '1.0.3' },
    linux: {
      target: ['deb', 'AppImage'],
      icon: 'icon.svg',
      category: 'Development',
      synopsis: "Desktop lab for Kafka's delivery guarantees",
      maintainer: 'The Fencepost authors',
      syncDesktopName: true,
    },
    deb: {
      packageCategory: 'devel',
      // The default list omits ALSA and GBM, without which Electron does not start.
      depends: [
        'libgtk-3-0',
        'libnss3',
        'libgbm1',
        'libasound2t64 | libasound2',
        'libsecret-1-0',
        'xdg-utils',
      ],
      recommends: [],
    },
    mac: {
      target: 'dmg',
      category: 'public.app-category.developer-tools',
      // Ad-hoc signature. electron-builder's default entitlements allow JIT and libraries without a team ID.
      identity: '-',
      extendInfo: {
        CFBundleDocumentTypes: MAC_DOCUMENTS,
        // Since macOS 15, the system asks the user before an application connects to the local network, and shows this text.
        NSLocalNetworkUsageDescription:
          'Fencepost connects to the Kafka clusters that you choose on your local network.',
      },
    },
    win: { target: 'nsis' },
    nsis: {
      include: 'build/installer.nsh',
      oneClick: false,
      allowToChangeInstallationDirectory: true,
      installerLanguages: ['en_US', 'ko_KR'],
      differentialPackage: false,
    },
  };
}
