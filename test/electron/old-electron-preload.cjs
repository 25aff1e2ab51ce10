/** Polyfills `webUtils.getPathForFile` with `File.path`, which existed before Electron 32. */
require('electron').webUtils ??= { getPathForFile: (file) => file.path };
