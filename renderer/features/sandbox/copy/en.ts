/** English text for continuing from a log snapshot. */
export const copyEn = {
  'copy.action': 'Continue in the sandbox',
  'copy.description':
    'The sandbox starts on a temporary copy of {name}, with one broker. The file is not changed.',
  'copy.topics': 'Topics, with their records, markers and committed offsets:',
  'copy.clients': 'Clients, which stay stopped until you restart them:',
  'copy.noClients': 'The snapshot has no client settings. You can add clients.',
  'copy.omittedClients':
    '{count, plural, one {# client is} other {# clients are}} left out because of missing topics, invalid settings or the limit on processes.',
  'copy.transactions':
    'An open transaction stays open until its timeout, which starts again, or until its producer restarts. Faults are not restored.',
  'copy.lab':
    'Your lab keeps its topics, and you can return to it. Its clients stop, its sandbox run is saved, and opened files close.',
  'copy.replaces':
    'The current copy of {name} is deleted. Your work on it is first saved as a run in the Source menu.',
  'copy.confirm': 'Continue on a copy',
  'copy.impossible': 'The sandbox cannot continue from this snapshot.',
  'copy.copying': 'Copying the logs',
  'copy.banner': 'Temporary copy of {name}',
  'copy.banner.hint': 'When you leave or quit, your work is saved as a run in the Source menu.',
  'copy.showDescription': 'Description',
  'copy.leave': 'Return to my lab',
  'copy.leave.confirm': 'Return',
  'copy.notSaved': 'This lab is temporary and saves no runs. To keep your work on {name}, export it first.',
} as const;
