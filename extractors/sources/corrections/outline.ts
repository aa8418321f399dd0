// Applies corrections of headings. Only the items whose text changes are extracted again; other facts stay as they are.
import type { Item } from '../../../schemas/record.ts';
import { headingOf, withOutline } from '../../annotations/headings.ts';
import { extractFacts, type MinutesFacts } from '../../facts/facts.ts';
import { withParticipants, withPresence } from '../../facts/presence.ts';
import type { Span } from '../../text/span.ts';
import { type Batch, editList, type Placed, sharedLength, startOf } from './edit-list.ts';
import { type HeadingDraft, headingEditor } from './headings.ts';
import { type ItemFacts, itemAt, itemFactsOf, placeItemFacts } from './item-facts.ts';
import { type CorrectableFact, changedValues, isCorrected, markCorrected, valuesOf } from './values.ts';

export function correctOutline(facts: MinutesFacts, batch: Batch): MinutesFacts {
  const current = facts.segmented.items
    .map(headingOf)
    .map((heading, i): HeadingDraft => ({ heading, evidence: [heading.heading], item: facts.items[i] }));
  const drafts = editList(
    current.map((fact) => ({ fact })),
    batch,
    headingEditor(facts.segmented),
  )
    .map(({ fact }) => fact)
    .sort((a, b) => startOf(a.evidence) - startOf(b.evidence));
  if (drafts.length === current.length && drafts.every((draft, i) => draft === current[i])) return facts;

  const fresh = extractFacts({
    ...withOutline(
      facts.segmented,
      drafts.map(({ heading }) => heading),
    ),
    isOutlineFinal: true,
  });
  const hasSameText = drafts.map(({ item }, i) => {
    const next = drafts[i + 1];
    return item !== undefined && (next ? (next.item ?? null) : undefined) === facts.items[item.order];
  });
  const items = fresh.items.map((item, i) => correctedItem(item, drafts[i], hasSameText[i] === true));
  const ids = new Map<string | null, string | undefined>(
    facts.items.map(({ id, evidence }) => [id, items[itemAt(fresh, (evidence[0]?.end ?? 1) - 1)]?.id]),
  );
  const changes = facts.changes.map((change) => {
    const inSameSentence = ({ evidence }: CorrectableFact): boolean => sharedLength(evidence, change.evidence) > 0;
    const moved = fresh.changes.filter(inSameSentence)[facts.changes.filter(inSameSentence).indexOf(change)];
    return { ...change, item: moved?.item ?? ids.get(change.item) ?? null };
  });
  const { segmented, participants } = fresh;
  const outlined = {
    ...facts,
    segmented,
    kind: facts.kind === 'other' ? fresh.kind : facts.kind,
    changes,
    participants,
    items: withParticipants(withPresence(items, facts.attendance, changes), facts.attendance, participants),
  };
  const added = drafts.filter(({ item }) => !item).flatMap(({ evidence }) => evidence);
  return placeItemFacts(outlined, carriedFacts(facts, fresh, added, hasSameText));
}

function correctedItem(fresh: Item, draft: HeadingDraft | undefined, hasSameText: boolean): Item {
  const { id, order, level, parent } = fresh;
  const old = draft?.item ?? fresh;
  const { participantIds: _stale, ...content } = hasSameText ? old : fresh;
  const { title, number, evidence, typed } = old;
  const caseNumber = typed?.includes('caseNumber') ? old.caseNumber : content.caseNumber;
  const item: Item = {
    ...content,
    id,
    order,
    level,
    parent,
    title,
    number,
    caseNumber,
    evidence,
    ...(typed && { typed }),
  };
  if (!draft?.corrected) return item;
  const changed = changedValues(valuesOf.heading(item), draft.corrected);
  return Object.assign(markCorrected(item, 'heading', changed), changed);
}

/** Keeps the facts that no new heading cuts through, and adds those that the rules find only under the new outline. */
function carriedFacts(
  facts: MinutesFacts,
  fresh: MinutesFacts,
  newHeadings: readonly Span[],
  hasSameText: readonly boolean[],
): ItemFacts {
  const [before, after, ruled] = [itemFactsOf(facts), itemFactsOf(fresh), itemFactsOf(facts.rules ?? facts)];
  const carry = <Fact extends CorrectableFact>(
    listOf: (lists: ItemFacts) => readonly Placed<Fact>[],
    unlinked: (fact: Fact) => Fact,
  ): Placed<Fact>[] => {
    const isWhole = ({ fact }: Placed<Fact>): boolean =>
      isCorrected(fact) || sharedLength(fact.evidence, newHeadings) === 0;
    const kept = listOf(before)
      .filter(isWhole)
      .filter(({ fact, under }) => under === null || itemAt(fresh, under ?? startOf(fact.evidence)) >= 0);
    // What the rules found before and is missing now was rejected by a profile, a model or a person.
    const judged = [...kept, ...listOf(ruled).filter(isWhole)].flatMap(({ fact }) => fact.evidence);
    const found = listOf(after)
      .filter(({ fact }) => hasSameText[itemAt(fresh, startOf(fact.evidence))] === false)
      .filter(({ fact }) => sharedLength(fact.evidence, judged) === 0)
      .map((entry) => ({ ...entry, fact: unlinked(entry.fact) }));
    return found.length === 0
      ? kept
      : [...kept, ...found].sort((a, b) => startOf(a.fact.evidence) - startOf(b.fact.evidence));
  };
  return {
    decisions: carry(
      ({ decisions }) => decisions,
      (decision) => ({ ...decision, id: '', votes: [] }),
    ),
    votes: carry(
      ({ votes }) => votes,
      (vote) => ({
        ...vote,
        id: '',
        ballots: vote.ballots.map((ballot) => ({ ...ballot, person: facts.context.personId(ballot.name) })),
      }),
    ),
    attachments: carry(
      ({ attachments }) => attachments,
      (attachment) => attachment,
    ),
  };
}
