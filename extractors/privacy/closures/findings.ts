// Collects the closures of a document while it is scanned.

import type { Span } from '#extractors/text/span.ts';
import type { Closure } from '#schemas/closure.ts';

/** A closure whose wording has not been converted to evidence. */
export interface Finding extends Omit<Closure, 'evidence'> {
  readonly span: Span | null;
}

/** A closure that begins later. */
interface Announced {
  readonly finding: Finding;
  /** The id of its first item, if that is stated. */
  readonly from: string | undefined;
  /** Its end is unknown, so every item from its start on is suspect. */
  readonly goesOn: boolean;
  /** Ids of the items from the announcement on. */
  readonly since: string[];
}

export class Findings {
  readonly all: Finding[] = [];
  /** Ids of the items under the heading of an open part. */
  readonly open = new Set<string>();
  /** By item id: where a closed session ends in it, if nothing after that speaks of closed business. */
  readonly sessionEnds = new Map<string, number>();
  /** The closure that applies at the current position. */
  active: Finding | null = null;
  /** The note in the header about a private meeting that was held beforehand. */
  note: Finding | null = null;
  inOpenPart = false;
  /** The closures that began while `active` applied. A reviewer who ends that one does not end these. */
  private repeated: Finding[] = [];
  /** Ids of the items since the last reopening. */
  private entered: string[] = [];
  private announced: Announced[] = [];

  add(scope: Closure['scope'], span: Span | null, items: string[] = [], suspectedItems: string[] = []): Finding {
    const finding = { scope, items, suspectedItems, span };
    this.all.push(finding);
    return finding;
  }

  /** Closes everything from here on. */
  close(scope: Closure['scope'], span: Span): Finding {
    this.inOpenPart = false;
    if (this.active === null) {
      this.active = this.add(scope, span);
      this.repeated = [];
    }
    if (this.active.items.length === 0) return this.active;
    const finding = this.add(scope, span);
    this.repeated.push(finding);
    return finding;
  }

  announce(finding: Finding, from: string | undefined, goesOn: boolean): void {
    this.announced.push({ finding, from, goesOn, since: this.entered.slice(-1) });
  }

  /** The closure that was announced for later begins here, so the items in between were open. */
  beginAnnounced(): void {
    const others = this.all.filter((other) => !this.announced.some(({ finding }) => finding === other));
    const hinted = new Set(others.flatMap(({ items, suspectedItems }) => [...items, ...suspectedItems]));
    for (const { finding, from } of this.announced) {
      // It may already have begun at an item with closed business.
      const first = finding.suspectedItems.findIndex((id, at) => at > 0 && hinted.has(id));
      if (from === undefined) finding.suspectedItems.splice(0, first < 0 ? Infinity : first);
    }
    this.announced = this.announced.filter(({ from }) => from !== undefined);
  }

  reopen(): void {
    // If no other closure ends here, the announced one may have begun at once.
    const waiting = this.announced.filter(({ from }) => from !== undefined && !this.entered.includes(from));
    if (this.active === null) for (const { finding, since } of waiting) finding.suspectedItems.push(...since);
    this.announced = waiting;
    if (this.active?.scope === 'document') this.active.scope = 'part';
    this.active = null;
    this.inOpenPart = true;
    this.entered = this.entered.slice(-1);
  }

  /** The items from the last one with closed business up to the current one, or else only the current one. */
  sinceLastHint(): string[] {
    const hinted = new Set(this.all.flatMap(({ items, suspectedItems }) => [...items, ...suspectedItems]));
    const last = this.entered.findLastIndex((id) => hinted.has(id));
    // The private meeting of the note may have lasted until here.
    return this.entered.slice(this.note ? Math.max(0, last) : last);
  }

  /** Applies the current state to an item. */
  enter(id: string): void {
    this.entered.push(id);
    if (this.active) for (const { items } of [this.active, ...this.repeated]) items.push(id);
    for (const { finding, from, goesOn, since } of this.announced) {
      since.push(id);
      if (goesOn && (from === undefined || since.includes(from))) finding.suspectedItems.push(id);
    }
    if (this.inOpenPart) this.open.add(id);
  }
}
