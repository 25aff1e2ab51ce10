/** English text of the bar that plays an experiment. */
export const rerunBarEn = {
  'rerun.guide': 'Experiment',
  'rerun.untitled': 'Your experiment',
  'rerun.opening': 'It runs again in an empty, temporary lab.',
  'rerun.play': 'Play this step',
  'rerun.next': 'Play the experiment’s next step',
  'rerun.waiting': 'Waiting for the result…',
  'rerun.queued': 'Waiting, then going on…',
  'rerun.note': 'Step {number}: {text}',
  'rerun.newTimeout': 'A new timeout fired before step {number} ({step}). The result now depends on timing.',
  'rerun.rewound': 'This is an earlier moment. The experiment continues in the present.',
  'rerun.showResult': 'Show the result',
  'rerun.close': 'Close the experiment',
  'rerun.stop.title': 'Stop playing the experiment?',
  'rerun.stop.body':
    'Step {number} and the later steps will not be played, and the run will have no result. The temporary lab stays as it is.',
  'rerun.stop.cancel': 'Keep playing',
  'rerun.stop': 'Stop playing',
} as const;
