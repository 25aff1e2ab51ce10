/** Preloaded into the main process: prints dialogs to stdout, because they would block the test. */
const { dialog } = require('electron');

dialog.showErrorBox = (title, content) => process.stdout.write(`dialog ${title}: ${content}\n`);

/** Chooses the last button. */
dialog.showMessageBox = async ({ message, buttons }) => {
  process.stdout.write(`dialog ${message}: ${buttons.join(' | ')}\n`);
  return { response: buttons.length - 1, checkboxChecked: false };
};
