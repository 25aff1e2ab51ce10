/** English text for the shared controls. */
export const uiEn = {
  'action.cancel': 'Cancel',

  'word.none': 'none',

  'question.correctOption': 'actual result',

  'stepper.step': 'Step {step} of {count}',
  'ui.close': 'Close',
  'ui.copy': 'Copy',
  'ui.copied': 'Copied',
  'ui.notKnown': 'unknown',
  'ui.loading': 'Loading',
  'ui.findName': 'Find by name',
  'ui.noMatchingName': 'No name matches.',
  'ui.percent': '{n} %',
  'ui.follow': 'Show {count, plural, one {# new item} other {# new items}}',
};
