/** English text for continuing from a log snapshot, and for the temporary lab. */
export const copyEn = {
  'copy.action': 'Continue in the sandbox',
  'copy.description':
    'The sandbox starts with one broker and a temporary copy of the logs in the log snapshot {name}. The original file is not changed.',
  'copy.fromEnd': 'You continue from the end of the run, whichever step is selected.',
  'copy.fromStart': 'To repeat the run from its first step:',
  'copy.topics': 'These topics are copied, with their records, markers and committed offsets:',
  'copy.clients': 'These clients are restored, but stay stopped until you restart them:',
  'copy.instances': '{name} ({count, number} instances)',
  'copy.noClients':
    'The snapshot has no client settings, so no clients are restored. You can add your own clients.',
  'copy.omittedClients':
    '{count, plural, one {# client is} other {# clients are}} left out because of missing topics, invalid settings or the limit on processes.',
  'copy.transactions':
    'If the snapshot has an open transaction, its timeout starts again from zero. The transaction stays open until it times out or you restart its producer. Injected faults are not restored.',
  'copy.lab':
    'Your own lab keeps its topics, and you can return to it later. Before the sandbox switches to the snapshot’s logs, Fencepost saves your sandbox run, stops your lab’s clients and closes the files that you opened.',
  'copy.replaces':
    'The temporary lab that you are using now will be deleted. Your work in that lab is first saved as a run, which you can open from the Source menu.',
  'copy.confirm': 'Continue on a copy',
  'copy.impossible': 'The sandbox cannot continue from this snapshot.',
  'copy.copying': 'Copying the logs',
  'copy.banner': 'Temporary copy of {name}',
  'copy.banner.hint':
    'When you return to your lab or quit Fencepost, your work is saved as a run in the Source menu.',
  'copy.showDescription': 'Description',
  'copy.leave': 'Return to my lab',
  'copy.leave.confirm': 'Return',
  'copy.notSaved':
    'Fencepost has no data folder to save runs in. To keep your work in this temporary lab, export that work first.',
} as const;
