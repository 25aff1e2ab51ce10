/** English text for the Settings area. */
export const settingsEn = {
  'area.settings': 'Settings',
  'settings.appearance': 'Appearance',
  'settings.language.help': 'The names of Kafka’s settings, APIs and errors are not translated.',
  'settings.theme': 'Theme',
  'settings.theme.help': 'The System theme follows the light or dark mode of your operating system.',
  'settings.theme.system': 'System',
  'settings.theme.light': 'Light',
  'settings.theme.dark': 'Dark',
  'settings.shortcuts.help': 'Press ? on any screen to list the keyboard shortcuts.',
  'settings.shortcuts.show': 'Show shortcuts',
  'settings.bootstrap.help': 'Connect your own Kafka client to this address.',
  'settings.data': 'Data',
  'settings.logFolder': 'Log folder',
  'settings.logFolder.help':
    'The running brokers store their logs here. The one-broker lab and the three-broker lab use separate folders.',
  'settings.dataFolder.helpWithoutLogs':
    'The data folder holds the settings and the lesson progress. It also holds the logs that you wrote with a different number of brokers.',
  'settings.dataFolder': 'Data folder',
  'settings.dataFolder.help':
    'The data folder holds the logs, settings and lesson progress. To use another folder, start Fencepost with the --data option.',
  'settings.reset.help': 'Deletes the lab’s topics, clients and recorded requests after you confirm.',
  'settings.help': 'Help',
  'settings.about.help': 'Shows the versions, the licence and the third-party notices.',
  'settings.diagnostics': 'Diagnostics',
  'settings.diagnostics.help':
    'Saves a text file for a bug report, with the versions, the last error and the types of recent events. It omits passwords and record contents, and is not sent anywhere.',

  'about.title': 'About Fencepost',
  'about.body': 'A desktop lab for Kafka’s delivery guarantees.',
  'about.version': 'Version',
  'about.kafka': 'Behaviour based on',
  'about.runtime': 'Runtime',
  'about.system': 'Operating system',
  'about.license': 'Licence',
  'about.trademark':
    'Apache Kafka is a trademark of the Apache Software Foundation, which is not affiliated with Fencepost.',
  'about.notices': 'Third-party notices',
  'about.noNotices': 'This build does not include the third-party notices.',

  'brokerCount.help':
    'Three brokers replicate every partition, so you can kill a leader and watch the in-sync replicas (ISR) change. The one-broker lab and the three-broker lab have separate topics.',
  'brokerCount.title': 'Restart the lab with {count, plural, one {# broker} other {# brokers}}?',
  'brokerCount.warning':
    'Restarting the lab stops its producers and consumers, disconnects external clients, closes opened logs and remote clusters, and clears the timeline. The sandbox’s run and the demo are saved first.',
  'brokerCount.kept':
    'Your topics, offsets and client settings stay on disk and return when you switch back to {count, plural, one {# broker} other {# brokers}}.',
  'brokerCount.folder': 'Data folder for {count, plural, one {# broker} other {# brokers}}: {directory}',
  'brokerCount.confirm': 'Restart',
  'brokerCount.failed': 'The lab could not start with {count, plural, one {# broker} other {# brokers}}.',

  'diskUsage.measuring': 'Measuring the lab’s size on disk…',
  'diskUsage.total': 'The lab uses {size} on disk.',
  'diskUsage.savedRuns': 'That includes {size} of saved runs.',
  'diskUsage.otherCluster':
    'The data that you created with a different number of brokers uses another {size}, and will not be deleted.',

  'reset.action': 'Reset lab',
  'reset.title': 'Reset the lab?',
  'reset.warning': 'Resetting the lab stops everything that runs in it and permanently deletes:',
  'reset.topics': 'All topics and their records in {directory}, including those of external clients',
  'reset.clients':
    'All producer processes, lists of records, transactional IDs, consumer groups and committed offsets',
  'reset.history': 'The timeline and the demo run',
  'reset.savedRuns':
    'All runs that were saved with the current number of brokers, even if you gave them a title',
  'reset.progress': 'Also delete my lesson progress',
  'reset.kept': 'Settings, exported files and logs opened from other folders are kept.',
  'reset.confirm': 'Delete and reset',
};
