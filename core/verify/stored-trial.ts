/** The definition of a trial in its log snapshot, which is untrusted. It has what `--replay` needs, but never a command. */
import * as v from 'valibot';
import { getOwn } from '#core/base/get-own.ts';
import { integerBetween } from '#core/lab-api/common-schemas.ts';
import { PHASES, SEARCH_FAULTS } from '#core/lab-api/views/verify-views.ts';
import { POINT_APIS, ROUND_TRIPS_MAX } from './fault-points.ts';
import { FAULTS } from './faults/fault-table.ts';
import { COMMAND_OPTIONS } from './trial/user-commands.ts';
import { getLastStep, listTemplates, WORKLOAD, WORKLOAD_LIMITS } from './workload.ts';

const FAULTS_MAX = 8;

const STORED_TRIAL = v.pipe(
  v.object({
    workload: WORKLOAD,
    /** The options whose commands the search ran. */
    options: v.array(v.picklist(COMMAND_OPTIONS)),
    schedule: v.pipe(
      v.array(
        v.object({
          kind: v.picklist(SEARCH_FAULTS),
          phase: v.optional(v.picklist(PHASES)),
          api: v.optional(v.picklist(POINT_APIS)),
          topic: v.optional(v.string()),
          input: v.optional(v.string()),
          step: integerBetween(1, WORKLOAD_LIMITS.topics + 1),
          nth: integerBetween(1, ROUND_TRIPS_MAX),
          round: v.optional(integerBetween(2, Number.MAX_SAFE_INTEGER)),
          moment: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(1))),
        }),
      ),
      v.maxLength(FAULTS_MAX),
      v.readonly(),
    ),
  }),
  v.check(
    ({ workload, options, schedule }) =>
      options.includes('send') === (workload.inputs.length === 0) &&
      workload.inputs.length * workload.count <= WORKLOAD_LIMITS.records &&
      workload.inputs.every(({ name }) => listTemplates(workload, name).length > 0) &&
      schedule.every(
        ({ kind, api, step }) =>
          step < getLastStep(workload) && (FAULTS[kind].at === 'request') === (api !== undefined),
      ),
  ),
);
export type StoredTrial = v.InferOutput<typeof STORED_TRIAL>;

/** Version 0.2.0 had one input topic, and its faults had no phase. */
const LEGACY_TRIAL = v.object({
  workload: v.looseObject({ input: v.looseObject({}) }),
  hasCheck: v.boolean(),
  schedule: v.array(v.looseObject({ kind: v.string(), api: v.optional(v.string()) })),
});
const LEGACY_NAMES = { 'kill-before': 'kill', 'kill-after': 'kill', pause: 'zombie' };
const LEGACY_AFTER_KINDS = [
  'kill-after',
  'hold-response',
  'lose-response',
  'transaction-timeout',
  'error-after-write',
  'lose-leader',
  'crash-broker',
];

/** Returns a valid definition of any version in the current form, and otherwise undefined. */
export function parseStoredTrial(definition: unknown): StoredTrial | undefined {
  const parsed = v.safeParse(STORED_TRIAL, v.is(LEGACY_TRIAL, definition) ? upgrade(definition) : definition);
  return parsed.success ? parsed.output : undefined;
}

function upgrade({ workload, hasCheck, schedule }: v.InferOutput<typeof LEGACY_TRIAL>): unknown {
  return {
    workload: { ...workload, inputs: [workload.input] },
    options: hasCheck ? ['check'] : [],
    schedule: schedule.map(({ kind, ...point }) => {
      const phase = LEGACY_AFTER_KINDS.includes(kind) || point.api === 'Fetch' ? 'after' : 'before';
      return { ...point, kind: getOwn(LEGACY_NAMES, kind) ?? kind, ...(point.api && { phase }) };
    }),
  };
}
