// Chooses the headings: first their titles and numbers, then which of them are items, and at which level.

import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { type Constraints, constrained, type Resolved } from '../constraints.ts';
import { consentEntriesAreItems } from './consent.ts';
import { listTakesNoDecision } from './inner-lists.ts';
import { linkedFileIsNoItem } from './links.ts';
import { listedEntriesAreItems } from './listed.ts';
import { headerIsNoItem } from './lists.ts';
import { marginHeads } from './margin-headings.ts';
import { seriesIsWhole, sureHeadingStands } from './matters.ts';
import { levelFollowsNumber, missingNumber } from './numbers.ts';
import { decisionHasHeading, type Outline, outlineOf, proposedHeadings } from './outline.ts';
import { agendaIsNoItem, continuationIsNoItem, endIsNoItem } from './repeats.ts';
import { filedRowsAreItems, itemStartsWithFileNumber, itemStartsWithRow } from './row-cells.ts';
import { formIsItem, rowIsItem, rowsAreAlike } from './rows.ts';
import { sequenceIsWhole } from './siblings.ts';
import { labelIsNoItem, motionIsNoItem, oneMatter, sectionIsNoItem } from './text.ts';
import {
  departmentIsNoTitle,
  referenceIsNoTitle,
  titleEndsBeforeResult,
  titleFollowsLabel,
  titleKeepsItsCapitals,
  titleKeepsItsFont,
} from './titles.ts';

export const headingConstraints: Constraints<HeadingAnnotation, Outline> = {
  sureHeadingStands,
  sequenceIsWhole,
  decisionHasHeading,
  titleKeepsItsFont,
  titleKeepsItsCapitals,
  referenceIsNoTitle,
  titleFollowsLabel,
  departmentIsNoTitle,
  marginHeads,
  motionIsNoItem,
  labelIsNoItem,
  sectionIsNoItem,
  headerIsNoItem,
  rowsAreAlike,
  formIsItem,
  rowIsItem,
  missingNumber,
  continuationIsNoItem,
  endIsNoItem,
  agendaIsNoItem,
  linkedFileIsNoItem,
  levelFollowsNumber,
  oneMatter,
  filedRowsAreItems,
  seriesIsWhole,
  consentEntriesAreItems,
  itemStartsWithFileNumber,
  itemStartsWithRow,
  titleEndsBeforeResult,
  listTakesNoDecision,
  listedEntriesAreItems,
};

/** These divide an item into its matters, or move some of its text to the next. */
const dividing = [
  'sureHeadingStands',
  'seriesIsWhole',
  'consentEntriesAreItems',
  'filedRowsAreItems',
  'itemStartsWithRow',
];

/** Those that a profile may waive. Its examples may have been reviewed or answered without their consent entries. */
export const headingConventions: readonly string[] = Object.keys(headingConstraints).filter(
  (name) => name !== 'consentEntriesAreItems',
);

export function resolveHeadings(tagging: Tagging): Resolved<HeadingAnnotation> {
  const { facts, dropped } = headingsWithout([], tagging);
  if (![...facts, ...dropped].some(({ constraints }) => constraints?.some((name) => dividing.includes(name))))
    return { facts, dropped };
  const undivided = undividedHeadings(tagging);
  return { facts: facts.map((heading) => ({ ...heading, undivided })), dropped };
}

export function undividedHeadings(tagging: Tagging): readonly HeadingAnnotation[] {
  return headingsWithout(dividing, tagging).facts;
}

function headingsWithout(names: readonly string[], tagging: Tagging): Resolved<HeadingAnnotation> {
  const outline = outlineOf(tagging);
  if ((outline.extract || outline.bareList) && !tagging.isAdapted) {
    const facts = outline.items.map(
      ({ title, heading, body, numberSpan: number, confidence }, i): HeadingAnnotation => {
        const own = {
          ...title,
          source: 'tagger',
          role: 'heading',
          level: 1,
          from: heading.start,
          number,
          confidence,
        } as const;
        const lead = outline.items[i - 1]?.body.end ?? outline.head.end;
        return outline.bareList ? { ...own, lead, textStart: body.start } : own;
      },
    );
    return { facts, dropped: [] };
  }
  return constrained(proposedHeadings(outline), headingConstraints, outline, [...(tagging.waived ?? []), ...names]);
}
