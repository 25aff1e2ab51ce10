import type { ClientProfile } from '../client/client-profile.ts';
import type { ConsumerConfig } from '../client/consumer-config.ts';
import type { ConfigFinding, PartialFinding, PropertyEntryMap } from './config-findings.ts';
import {
  completeFinding,
  createFinding,
  lintBootstrapHosts,
  lintClass,
  lintSecurity,
} from './config-findings.ts';

const CLASSES = ['key.deserializer', 'value.deserializer', 'ssl.engine.factory.class'] as const;
const CLASS_LISTS = ['interceptor.classes', 'metric.reporters', 'partition.assignment.strategy'] as const;

/** Returns the findings for a valid consumer configuration. */
export function lintConsumerConfig(
  values: ConsumerConfig,
  profile: ClientProfile,
  entriesByKey: PropertyEntryMap,
): readonly ConfigFinding[] {
  return [
    ...lintGroup(values),
    ...lintIsolationLevel(values),
    ...lintClasses(values, profile),
    ...lintSecurity(values),
    ...lintBootstrapHosts(values),
  ].map((finding) => completeFinding(finding, entriesByKey));
}

function lintGroup(values: ConsumerConfig): readonly PartialFinding[] {
  if (values['group.id'] === null) return [createFinding('no-group', ['group.id'])];
  const findings: PartialFinding[] = [];
  if (values['enable.auto.commit']) {
    const keys = ['enable.auto.commit', 'auto.commit.interval.ms'];
    findings.push(
      createFinding('auto-commit', keys, { intervalMs: String(values['auto.commit.interval.ms']) }),
    );
  }
  if (values['auto.offset.reset'] === 'latest')
    findings.push(createFinding('begins-at-end', ['auto.offset.reset']));
  if (values['group.protocol'].toUpperCase() === 'CONSUMER')
    findings.push(createFinding('coordinator-decides', ['group.protocol']));
  return findings;
}

function lintIsolationLevel(values: ConsumerConfig): readonly PartialFinding[] {
  return values['isolation.level'] === 'read_uncommitted'
    ? [createFinding('reads-uncommitted', ['isolation.level'])]
    : [];
}

function lintClasses(values: ConsumerConfig, profile: ClientProfile): readonly PartialFinding[] {
  const findings: PartialFinding[] = [];
  for (const key of CLASSES) {
    const name = values[key] ?? '';
    const message = `Invalid value ${name} for configuration ${key}: Class ${name} could not be found.`;
    findings.push(...lintClass({ key, name, sentence: message, profile }));
  }
  for (const key of CLASS_LISTS) {
    for (const name of values[key]) {
      const message =
        key === 'partition.assignment.strategy'
          ? `${name} ClassNotFoundException exception occurred`
          : `Class ${name} cannot be found`;
      findings.push(...lintClass({ key, name, sentence: message, profile }));
    }
  }
  return findings;
}
