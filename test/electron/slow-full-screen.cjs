/** Preloaded into the main process: as on macOS, full-screen transitions run one at a time, and each emits its event when it ends. */
require('electron').app.on('browser-window-created', (_event, window) => {
  const transitions = [];
  let isFullScreen = false;
  window.isFullScreen = () => isFullScreen;
  window.setFullScreen = (value) => void transitions.push(value);
  // The test ends the transitions, so that it can act while they run.
  window.on('test-end-transitions', () => {
    for (const value of transitions.splice(0)) {
      if (value === isFullScreen) continue;
      isFullScreen = value;
      window.emit(value ? 'enter-full-screen' : 'leave-full-screen');
    }
  });
});
