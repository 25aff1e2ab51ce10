/** `fencepost doctor --config FILE`: checks a Java client's configuration without connecting. */

import { readFileSync, statSync } from 'node:fs';
import { describeDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { type Message, translateMessage } from '#core/base/message.ts';
import { decodeJavaProperties, decodeUserText } from '#core/base/user-text.ts';
import { analysisMessage } from '#core/config/analysis/analysis-messages.ts';
import { analyzeConfig, type ConfigAnalysis } from '#core/config/analysis/analyze-config.ts';
import type { ConfigSelection, SpringProfiles } from '#core/config/analysis/formats/pasted-config.ts';
import type { ClientProfile } from '#core/config/client/client-profile.ts';
import { CommandError, EXIT_OK, printLine } from './command.ts';

const FILE_BYTES_MAX = 1024 * 1024;

/** The options of `doctor --config`. */
export interface ConfigDoctorArguments extends ConfigSelection {
  readonly profile: ClientProfile;
  readonly json: boolean;
}

interface Finding {
  readonly code: string;
  readonly severity: 'error' | 'warning' | 'info';
  readonly message: string;
  readonly keys: readonly string[];
  readonly line: number | null;
}

/** Prints the analysis. The exit status is 0 whenever it ran, even if the client would not start. */
export function runConfigDoctor(file: string, args: ConfigDoctorArguments): number {
  const analysis = analyzeFile(file, args);
  const { format, client, release, starts, isTransactional: transactional, springProfiles } = analysis;
  const idempotent = analysis.idempotence?.isOn ?? null;
  const findings = listFindings(analysis);
  if (args.json) {
    printLine(
      JSON.stringify({
        format,
        client,
        library: 'kafka-clients',
        release,
        springProfiles,
        starts,
        idempotent,
        transactional,
        findings,
      }),
    );
    return EXIT_OK;
  }
  const headline =
    starts === null
      ? analysisMessage('doctor.undetermined')
      : analysisMessage(starts ? 'doctor.starts' : 'doctor.rejected', { release });
  printLine(`${headline.text} (format: ${format}, client: ${client}).`);
  if (springProfiles !== null) printSpringProfiles(springProfiles, starts !== null);
  if (idempotent !== null) {
    const idempotence = analysisMessage(idempotent ? 'doctor.idempotent' : 'doctor.notIdempotent');
    const transactions = analysisMessage(transactional ? 'doctor.transactional' : 'doctor.notTransactional');
    printLine(`${idempotence.text} ${transactions.text}`);
  }
  for (const { severity, keys, line, message } of findings)
    printLine(
      escapeUnprintable(
        [severity, line && `line ${line}`, keys.join(', '), message].filter(Boolean).join(': '),
      ),
    );
  return EXIT_OK;
}

function printSpringProfiles({ active, available }: SpringProfiles, hasVerdict: boolean): void {
  const { text } = analysisMessage('doctor.springProfiles', { profiles: active.join(', ') });
  if (hasVerdict) printLine(escapeUnprintable(text));
  const others = [...new Set([...available, 'default'])].filter(
    (name) => !hasVerdict || !active.includes(name),
  );
  if (others.length > 0)
    printLine(escapeUnprintable(`To choose a profile, use --spring-profile: ${others.join(', ')}.`));
}

/** Reads properties as Java does, because the verdict predicts what the client gets from the file. */
function analyzeFile(file: string, args: ConfigDoctorArguments): ConfigAnalysis {
  if (!/\.properties$/i.test(file)) {
    const analysis = analyzeConfig(readText(file, decodeUserText), args.profile, args);
    if (!analysis.format.endsWith('properties')) return analysis;
  }
  return analyzeConfig(readText(file, decodeJavaProperties), args.profile, args);
}

function readText(file: string, decode: (bytes: Buffer, path: string) => string): string {
  try {
    const stat = statSync(file);
    // A pipe could block, and a device could be endless.
    if (!stat.isFile()) throw new Error('it is not a regular file; pass the file that has the settings');
    if (stat.size > FILE_BYTES_MAX)
      throw new Error('the file is larger than 1 MiB; pass only the part with the settings');
    return decode(readFileSync(file), file);
  } catch (error) {
    throw new CommandError(`--config ${file}: ${describeDiskError(error as Error).text}`);
  }
}

function listFindings({
  starts,
  otherForm,
  startupError,
  findings,
  unknown,
}: ConfigAnalysis): readonly Finding[] {
  const errors = startupError === null ? [] : [startupError];
  const general = (code: string, severity: Finding['severity'], { text }: Message): Finding => ({
    code,
    severity,
    message: text,
    keys: [],
    line: null,
  });
  return [
    ...(otherForm
      ? [general('unsupported-format', 'warning', analysisMessage(`doctor.form.${otherForm}`))]
      : []),
    ...errors.map(
      ({ root, cause, sentence, key, line }): Finding => ({
        code: 'startup-error',
        severity: 'error',
        message: (root ?? cause)?.sentence ?? sentence,
        keys: key === null ? [] : [key],
        line,
      }),
    ),
    ...findings.map(
      ({ params, ...finding }): Finding => ({
        ...finding,
        severity: finding.severity === 'notice' ? 'info' : 'warning',
        message: translateMessage(
          { key: `doctor.finding.${finding.code}`, params, text: finding.code },
          analysisMessage.templates,
        ),
      }),
    ),
    ...unknown.map(({ key, line, reason }) => ({
      ...general('unknown-setting', 'warning', analysisMessage(`doctor.unknown.${reason}`)),
      keys: [key],
      line,
    })),
    ...(starts === null ? [general('no-verdict', 'info', analysisMessage('doctor.getLog'))] : []),
  ];
}
