import { analysisMessage } from '#core/config/analysis/analysis-messages.ts';

/** English text for the config doctor. */
export const doctorEn = {
  'doctor.title': 'Config doctor',
  'doctor.subtitle': 'Paste properties, Spring settings, Java code or a client’s start-up log',
  'doctor.client': 'Client',
  'doctor.client.producer': 'Producer',
  'doctor.client.consumer': 'Consumer',
  'doctor.profile': 'Client version',
  ...analysisMessage.templates,
  'doctor.readAs':
    'The input was parsed as {format, select, properties {properties} java {Java source} other {Spring Boot settings}} for a {client}.',
  'doctor.readAsLog': 'The input was parsed as the start-up log of a Kafka {profile} {client}.',
  'doctor.onLine': 'See line {line} of the input.',
  'doctor.idempotence.given': 'enable.idempotence is set explicitly.',
  'doctor.idempotence.default': 'Idempotence is enabled by default.',
  'doctor.idempotence.default-off': 'Idempotence is disabled by default.',
  'doctor.idempotence.given-off': 'enable.idempotence is set to false.',
  'doctor.idempotence.transactional-id': 'Setting transactional.id enables idempotence.',
  'doctor.idempotence.disabled':
    'The client silently disables idempotence because it conflicts with {because}.',
  'doctor.elsewhere.rejected': 'The client does not start.',
  'doctor.elsewhere.starts': 'The client starts.',
  'doctor.elsewhere.differs': '{count, plural, one {# setting differs} other {# settings differ}}',
  'doctor.findings': 'Findings',
  'doctor.noFindings': 'No problems found.',
  'doctor.loggedOnly': 'Reported only in the client log:',
  'doctor.unknown.more':
    '{count, plural, one {# more unknown setting is} other {# more unknown settings are}} not listed.',
  'doctor.effective': 'Settings in effect',
  'doctor.showAll': 'Show defaults',
  'doctor.key': 'setting',
  'doctor.value': 'value',
  'doctor.source': 'value source',
  'doctor.source.default': 'client default',
  'doctor.source.spring': 'Spring default',
  'doctor.source.given': 'set in your config',
  'doctor.source.changed': 'adjusted by the client',
  'doctor.source.changedFrom': 'client overrides your value {given}',
  'doctor.default': '{profile} default',
};
