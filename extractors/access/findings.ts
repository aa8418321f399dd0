// Collects the closures of a document while it is scanned.
import type { Closure } from '../../schemas/closure.ts';
import type { Span } from '../text/span.ts';

/** A closure whose wording has not been converted to evidence. */
export interface Finding extends Omit<Closure, 'evidence'> {
  readonly span: Span | null;
}

export class Findings {
  readonly all: Finding[] = [];
  /** Ids of the items under the heading of an open part. */
  readonly open = new Set<string>();
  /** The closure that applies at the current position. */
  active: Finding | null = null;
  inOpenPart = false;
  /** Ids of the items since the last reopening. */
  private entered: string[] = [];

  add(scope: Closure['scope'], span: Span | null, items: string[] = [], suspectedItems: string[] = []): Finding {
    const finding = { scope, items, suspectedItems, span };
    this.all.push(finding);
    return finding;
  }

  /** Closes everything from here on, unless it is closed already. */
  close(scope: Closure['scope'], span: Span): Finding {
    this.inOpenPart = false;
    this.active ??= this.add(scope, span);
    return this.active;
  }

  reopen(): void {
    if (this.active?.scope === 'document') this.active.scope = 'part';
    this.active = null;
    this.inOpenPart = true;
    this.entered = this.entered.slice(-1);
  }

  /** The items from the last one with closed business up to the current one, or else only the current one. */
  sinceLastHint(): string[] {
    const hinted = new Set(this.all.flatMap(({ items, suspectedItems }) => [...items, ...suspectedItems]));
    return this.entered.slice(this.entered.findLastIndex((id) => hinted.has(id)));
  }

  /** Applies the current state to an item. */
  enter(id: string): void {
    this.entered.push(id);
    this.active?.items.push(id);
    if (this.inOpenPart) this.open.add(id);
  }
}
