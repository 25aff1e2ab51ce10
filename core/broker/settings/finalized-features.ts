import type { EventBus } from '#core/events/event-bus.ts';
import type { ClusterStore } from '#core/log/directory/cluster-file.ts';

/**
 * A level of `transaction.version`.
 * @see Kafka's `TransactionVersion`
 */
export type TransactionVersion = 0 | 1 | 2;

/** The feature that enables eligible leader replicas (KIP-966). */
export const ELR_FEATURE = 'eligible.leader.replicas.version';
const TRANSACTION_VERSION = 'transaction.version';
const METADATA_VERSION = 'metadata.version';

export interface Feature {
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
  /** The finalized level, or 0 if the feature is not finalized. */
  readonly level: number;
}

/** The features of a Kafka release. */
export interface FeatureSet {
  /** The profile's name, which the data directory records. */
  readonly name: string;
  /** The highest level of `transaction.version`, which is also the default for a new data directory. */
  readonly transactionVersionMax: TransactionVersion;
  /** The supported features with their initial levels. */
  readonly features: readonly Feature[];
}

/**
 * Upgrade type codes of UpdateFeatures.
 * @see Kafka's `FeatureUpdate.UpgradeType`
 */
export const UPGRADE_TYPES = { upgrade: 1, safeDowngrade: 2, unsafeDowngrade: 3 } as const;

/** A new level for one feature. */
export interface FeatureUpdate {
  readonly feature: string;
  readonly level: number;
  /** One of UPGRADE_TYPES. */
  readonly upgradeType: number;
}

/**
 * Stores and updates the finalized feature levels, from which clients select their transaction protocol. The share
 * group and Streams group features are neither supported nor finalized.
 * @see Kafka's `FeaturesImage`, `FeatureControlManager`, `TransactionVersion`
 */
export class FinalizedFeatures {
  readonly #bus: EventBus;
  readonly #store: ClusterStore;
  readonly #profile: FeatureSet;
  readonly #nodeId: number;

  /** `options.initial` overrides the stored level of `transaction.version`. */
  constructor(
    store: ClusterStore,
    options: {
      readonly bus: EventBus;
      readonly profile: FeatureSet;
      readonly nodeId: number;
      readonly initial: TransactionVersion | undefined;
    },
  ) {
    this.#bus = options.bus;
    this.#store = store;
    this.#profile = options.profile;
    this.#nodeId = options.nodeId;
    const max = options.profile.transactionVersionMax;
    const level = Math.min(options.initial ?? store.state.transactionVersion ?? max, max);
    // The default profile is no evidence of what an older directory holds, so only a new directory records it.
    const { name } = options.profile;
    const isKnown = store.state.transactionVersion === undefined || name !== '4.x';
    const profile = store.state.profile ?? (isKnown ? name : undefined);
    if (level !== store.state.transactionVersion || profile !== store.state.profile)
      store.update({ profile, transactionVersion: level, featuresEpoch: this.epoch + 1 });
  }

  get transactionVersion(): TransactionVersion {
    return (this.#store.state.transactionVersion ??
      this.#profile.transactionVersionMax) as TransactionVersion;
  }

  /** Applies immediately. Clients detect the change by the higher features epoch in their next ApiVersions response. */
  set transactionVersion(level: TransactionVersion) {
    this.#store.update({ transactionVersion: level, featuresEpoch: this.epoch + 1 });
    this.#bus.publish('broker.featuresChanged', { transactionVersion: level });
  }

  /** The finalized features epoch, incremented on every change. */
  get epoch(): number {
    return this.#store.state.featuresEpoch;
  }

  all(): readonly Feature[] {
    const changed = this.#store.state.featureLevels;
    return this.#profile.features.map((feature) => {
      const { name } = feature;
      const level = name === TRANSACTION_VERSION ? this.transactionVersion : (changed[name] ?? feature.level);
      // A level imported from another Kafka version may be outside this release's range.
      return { ...feature, level: Math.min(Math.max(level, feature.minVersion), feature.maxVersion) };
    });
  }

  /** Returns the finalized level of a feature, or 0 if it is unknown or not finalized. */
  level(name: string): number {
    return this.all().find((feature) => feature.name === name)?.level ?? 0;
  }

  /** Returns Kafka's error message for the first invalid update, or undefined if all are valid. */
  validateUpdates(updates: readonly FeatureUpdate[]): string | undefined {
    const features = new Map(this.all().map((feature) => [feature.name, feature]));
    for (const update of updates) {
      const message = this.#validateUpdate(update, features.get(update.feature));
      if (message !== undefined) return message;
    }
    return undefined;
  }

  /** Atomically applies updates that passed `validateUpdates`. */
  update(updates: readonly FeatureUpdate[]): void {
    const changed = updates.filter(({ feature, level }) => level !== this.level(feature));
    if (changed.length === 0) return;
    const levels = Object.fromEntries(changed.map(({ feature, level }) => [feature, level]));
    const { [TRANSACTION_VERSION]: transactionVersion = this.transactionVersion, ...others } = levels;
    this.#store.update({
      transactionVersion,
      featureLevels: { ...this.#store.state.featureLevels, ...others },
      featuresEpoch: this.epoch + 1,
    });
    this.#bus.publish('broker.featuresChanged', { transactionVersion });
  }

  #validateUpdate(
    { feature, level, upgradeType }: FeatureUpdate,
    current: Feature | undefined,
  ): string | undefined {
    const prefix = `Invalid update version ${level} for feature ${feature}.`;
    const { upgrade, unsafeDowngrade } = UPGRADE_TYPES;
    if (!(upgradeType >= upgrade && upgradeType <= unsafeDowngrade)) {
      return `${prefix} The controller does not support the given upgrade type.`;
    }
    if (level < 0) return `${prefix} A feature version cannot be less than 0.`;
    if (current === undefined)
      return `${prefix} Local controller ${this.#nodeId} does not support this feature.`;
    if (level < current.minVersion || level > current.maxVersion) {
      const range = `${current.minVersion}-${current.maxVersion}`;
      return `${prefix} Local controller ${this.#nodeId} only supports versions ${range}`;
    }
    if (level < current.level && upgradeType === upgrade) {
      return (
        `${prefix} Can't downgrade the version of this feature without setting the upgrade type to either safe or ` +
        'unsafe downgrade.'
      );
    }
    if (feature === METADATA_VERSION && level < current.level) {
      return (
        `Unsupported metadata.version downgrade from ${current.level} to ${level}. Refusing to perform the requested ` +
        'downgrade because it might delete metadata information.'
      );
    }
    return undefined;
  }
}
