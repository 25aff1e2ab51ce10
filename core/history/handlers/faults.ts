import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { type ActiveFault, getFaultPhase, isRepeating } from '#core/protocol/fault-rule.ts';
import { type Seq, TimelineMap } from '../timeline.ts';

/** Follows the active fault rules, and the messages that wait to be released. */
export class Faults {
  /** By rule ID. */
  readonly rules = new TimelineMap<number, ActiveFault>();
  /** By frame number. Omits the messages of a `fromBroker` rule, which are released together by removing the rule. */
  readonly held = new TimelineMap<number, EventPayload<'fault.applied'>>();

  handle({ seq, type, data }: AnyEvent): void {
    if (type === 'fault.added' && data.id !== undefined) {
      const { id, rule } = data;
      this.rules.set(id, seq, { id, rule, phase: getFaultPhase(rule), appliedCount: 0 });
    } else if (type === 'fault.removed' && data.id !== undefined) this.rules.set(data.id, seq, undefined);
    else if (type === 'fault.released') this.held.set(data.frame, seq, undefined);
    else if (type === 'fault.applied') {
      const fault = this.rules.get(data.id ?? 0);
      if (fault) this.rules.set(fault.id, seq, { ...fault, appliedCount: fault.appliedCount + 1 });
      const isReleasedByRule = data.rule.match.fromBroker && isRepeating(data.rule);
      if (data.action === 'hold' && !isReleasedByRule) this.held.set(data.frame, seq, data);
    }
  }

  trim(horizon: Seq): void {
    this.rules.trim(horizon);
    this.held.trim(horizon);
  }
}
