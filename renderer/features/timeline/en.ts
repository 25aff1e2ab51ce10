/** English text for the timeline. */
export const timelineEn = {
  'burst.on': '{summary} on {partition}',
  'burst.appends': '{count, plural, one {# append} other {# appends}}',
  'burst.markers': '{count, plural, one {# marker} other {# markers}}',
  'burst.both':
    '{appends, plural, one {# append} other {# appends}}, {markers, plural, one {# marker} other {# markers}}',

  'slider.name': 'Position in the history',
  'slider.back': 'Previous moment',
  'slider.play': 'Replay the history',
  'slider.pause': 'Stop replaying',
  'slider.next': 'Next moment',
  'slider.end': '{endKind, select, live {Live} other {End of the recording}}',
  'slider.past': '{endKind, select, live {In the past, at} other {At}} {time}',
  'slider.toEnd': '{endKind, select, live {Back to live} other {Go to the end}}',
  'slider.commandsDisabled': 'Commands are disabled while the window shows the past.',
  'slider.start': 'Nothing has happened yet.',
  'slider.evicted': 'Earlier events are no longer recorded.',
  'slider.evictedShort': 'Earlier: not kept',
  'slider.noHistory': 'This source has no recorded history, so it cannot be rewound.',

  'timeline.name': 'Timeline',
  'timeline.empty': 'No events yet.',
  'timeline.describeProcess': '{process} {state}',
};
