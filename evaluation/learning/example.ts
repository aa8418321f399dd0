// An example to learn from: a gold record aligned with its document.
import type { Draft } from '../../extractors/assemble/draft.ts';
import type { GoldRecord } from '../../schemas/gold.ts';
import { type Alignment, alignGold } from '../alignment/align.ts';

/** All examples are held in memory. */
export const maxExamples = 30;

export interface Example {
  readonly gold: GoldRecord;
  /** What the rules find. */
  readonly rules: Draft;
  readonly alignment: Alignment;
}

export function exampleOf(gold: GoldRecord, rules: Draft): Example {
  return { gold, rules, alignment: alignGold(gold, rules) };
}

/** How many people, items, decisions and attachments are labelled, and how many of them were found in the document. */
export function alignedCounts({ gold, alignment }: Example): { labelled: number; found: number } {
  const { attendance = [], items = [], attachments = [] } = gold;
  const lists = [attendance, items, attachments, ...items.flatMap((item) => [item.decisions, item.attachments])];
  const roles = new Set(['attendee', 'heading', 'decision', 'attachment']);
  return {
    labelled: lists.reduce((total, list) => total + (list?.length ?? 0), 0),
    found: alignment.annotations.filter(({ role }) => roles.has(role)).length,
  };
}
