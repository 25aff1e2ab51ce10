import type { Clock } from '#core/base/clock.ts';
import type { CoordinatorTimer } from '../../runtime/coordinator-timer.ts';
import { compilePattern } from '../../transaction/id-pattern.ts';
import { type GroupResult, GroupResultDraft, responseOnly } from '../group-result.ts';
import type { GroupTable } from '../group-table.ts';
import type { ConsumerGroup, ResolvedRegex } from './consumer-group.ts';
import { computeSubscribedRegexes, computeSubscribedTopics } from './subscriptions.ts';
import type { MetadataHashes, TopicImage, TopicVersions } from './topic-image.ts';

/** Minimum interval between resolutions for one group. */
const RESOLUTION_INTERVAL_MIN_MS = 10_000;

export interface TopicRegexResolverDeps {
  readonly clock: Clock;
  readonly timer: CoordinatorTimer;
  readonly topics: TopicImage;
  readonly versions: TopicVersions;
  readonly hashes: MetadataHashes;
  readonly groups: GroupTable;
  /** Runs a coordinator write operation. */
  readonly write: (groupId: string, operation: () => GroupResult<null>) => void;
}

/**
 * Resolves a group's regex subscriptions to topics. Resolution can be slow with many topics, so it runs asynchronously
 * and the member's first response does not include the matches.
 * @see Kafka's `GroupMetadataManager.maybeUpdateRegularExpressions`, `handleRegularExpressionsResult`,
 *   `TopicRegexResolver`
 */
export class TopicRegexResolver {
  readonly #deps: TopicRegexResolverDeps;

  constructor(deps: TopicRegexResolverDeps) {
    this.#deps = deps;
  }

  /**
   * Returns true if the group's regexes should be resolved now.
   * @param regexes All regexes of the group, with the current request applied.
   */
  isDue(
    group: ConsumerGroup,
    regexes: ReadonlyMap<string, number>,
    options: { readonly mustRefresh: boolean; readonly refreshIntervalMs: number },
  ): boolean {
    if (regexes.size === 0 || this.#deps.timer.isScheduled(timerKey(group.groupId))) return false;
    const [last] = group.resolvedRegexes.values();
    if (last === undefined) return true;
    // Use the absolute difference, because the wall clock may have been set back.
    const ageMs = Math.abs(this.#deps.clock.nowMs() - last.timestampMs);
    if (ageMs <= RESOLUTION_INTERVAL_MIN_MS) return false;
    return (
      options.mustRefresh ||
      regexes.size !== group.resolvedRegexes.size ||
      last.version < this.#deps.versions.newestTopic ||
      ageMs > options.refreshIntervalMs
    );
  }

  /** Resolves the regexes and stores the result in a later tick. */
  schedule(groupId: string, regexes: readonly string[]): void {
    this.#deps.timer.schedule(timerKey(groupId), 0, () => {
      const resolved = this.#resolve(regexes);
      this.#deps.write(groupId, () => this.#store(groupId, resolved));
    });
  }

  #resolve(regexes: readonly string[]): Map<string, ResolvedRegex> {
    const { clock, topics, versions } = this.#deps;
    const names = [...topics.all()].map(({ name }) => name);
    const resolution = { version: versions.current, timestampMs: clock.nowMs() };
    return new Map(
      regexes.map((regex) => {
        const matches = regex === '' ? undefined : compilePattern(regex);
        return [
          regex,
          { topics: new Set(matches === undefined ? [] : names.filter(matches)), ...resolution },
        ];
      }),
    );
  }

  #store(groupId: string, resolution: ReadonlyMap<string, ResolvedRegex>): GroupResult<null> {
    const { groups, hashes } = this.#deps;
    const group = groups.getConsumerGroup(groupId);
    if (group === undefined) return responseOnly(null);
    const draft = new GroupResultDraft();
    const members = [...group.members.values()];
    const used = computeSubscribedRegexes(members);
    const after = new Map(group.resolvedRegexes);
    let hasChanged = false;
    for (const [regex, resolved] of resolution) {
      if (!used.has(regex)) continue;
      const earlier = group.resolvedRegexes.get(regex)?.topics ?? new Set();
      hasChanged ||= resolved.topics.symmetricDifference(earlier).size > 0;
      after.set(regex, resolved);
      draft.add({ kind: 'regex', group: groupId, regex, value: resolved });
    }
    const metadataHash = hashes.computeGroupHash(computeSubscribedTopics(members, after).keys());
    if (hasChanged || metadataHash !== group.metadataHash) {
      const value = { epoch: group.groupEpoch + 1, metadataHash };
      draft.add({ kind: 'groupEpoch', group: groupId, value });
      draft.afterAppend(() => {
        group.isMetadataStale = false;
      });
    }
    return draft.build(null);
  }
}

function timerKey(groupId: string): string {
  return `regex ${groupId}`;
}
