/** English text for the presenter view. */
export const presenterEn = {
  'presenter.name': 'Presenter view',
  'presenter.step': 'Step {step}',
  'presenter.back': 'Back',
  'presenter.next': 'Next',
  'presenter.details': 'Details',
  'presenter.controls': 'Controls',
  'presenter.copyImage': 'Copy image',
  'presenter.selectHint': 'Select a record or a request in the picture to inspect it.',
  'presenter.exit': 'Exit',
  'presenter.empty': 'Nothing has happened yet.',
  'presenter.empty.sandbox': 'Add a producer and send a record. Each write and fault becomes a step.',
  'keys.presenter': 'open or close the presenter view',
} as const;
