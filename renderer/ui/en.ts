/** English text for the shared controls. */
export const uiEn = {
  'action.cancel': 'Cancel',

  'word.none': 'none',

  'question.correctOption': 'actual result',

  'stepper.step': 'Step {step} of {count}',
  'ui.close': 'Close',
  'ui.panelFailed': 'This panel could not be displayed.',
  'ui.retry': 'Retry',
  'ui.copy': 'Copy',
  'ui.copied': 'Copied',
  'ui.notKnown': 'unknown',
  'ui.loading': 'Loading',
  'ui.findName': 'Find by name',
  'ui.noMatchingName': 'No name matches.',
  'ui.percent': '{n} %',
  'ui.follow': 'Show {count, plural, one {# new item} other {# new items}}',
};
