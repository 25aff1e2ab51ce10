/** Preloaded into the main process: prints dialogs to stdout, because they would block the test. */
const { dialog } = require('electron');

const readOption = (name) => process.argv.find((argument) => argument.startsWith(`${name}=`))?.split('=')[1];

/** If set, the first dialog saves diagnostics there. */
let diagnosticsPath = readOption('--test-diagnostics');

dialog.showSaveDialog = async () => {
  const filePath = diagnosticsPath;
  diagnosticsPath = undefined;
  return { canceled: false, filePath };
};

/** Chooses the button that `--test-button` names, or else the last one. */
dialog.showMessageBox = async (...args) => {
  const { message, detail, buttons } = args.at(-1);
  if (args[0].isVisible?.()) process.stdout.write(`visible parent of ${message}\n`);
  globalThis.lastMessage = message;
  process.stdout.write(`dialog ${message}: ${detail}\ndialog ${message}: ${buttons.join(' | ')}\n`);
  const button = diagnosticsPath ? 'Save Diagnostics…' : (readOption('--test-button') ?? buttons.at(-1));
  return { response: buttons.indexOf(button) };
};
