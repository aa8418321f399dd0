// Corrects look-alikes, with one ordinary correction for each meeting, and undoes them together.

import { randomBytes } from 'node:crypto';
import { readingOf } from '#catalogue/look-alikes/examples.ts';
import { isNamedIn } from '#catalogue/look-alikes/offers.ts';
import { resolveInMeeting } from '#extractors/annotations/clipping.ts';
import { firstOffset, hull, sharedLength } from '#extractors/annotations/spans.ts';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { changedValues } from '#extractors/assemble/typed-values.ts';
import { type Archive, laidOut, saveCorrection, upToDate } from '#pipeline/jobs/review/corrections/save.ts';
import type { CorrectedMeeting } from '#pipeline/jobs/review/corrections/state.ts';
import { restrictionsOf } from '#pipeline/public/restrictions.ts';
import { inputsIn } from '#pipeline/stages/edits/plan.ts';
import { recordFacts } from '#pipeline/stages/edits/record-facts.ts';
import { textOfItem } from '#pipeline/stages/edits/targets.ts';
import { dismiss } from '#pipeline/store/edits/dismissals.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isConfirmed } from '#schemas/confirmation.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { CorrectionEntry, Edit } from '#schemas/edits/correction.ts';
import type { BatchMark, BatchResult, LookAlike } from '#schemas/edits/look-alikes.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export const newBatchId = (): string => randomBytes(4).toString('hex');

interface Choice {
  readonly batch: BatchMark;
  readonly author: string;
  readonly lookAlikes: readonly LookAlike[];
  /** The ids of those that the check-up should not offer again. */
  readonly declined?: readonly string[] | undefined;
}

/** Each place is checked against the current record, so repeating a call that was interrupted is safe. */
export async function correctLookAlikes(
  archive: Archive,
  { batch, author, lookAlikes, declined = [] }: Choice,
): Promise<BatchResult> {
  for (const id of declined) await dismiss(archive.store, id);
  const byDocument = Map.groupBy(lookAlikes, ({ document }) => document);
  return inEachMeeting(archive, [...byDocument.keys()], async (meeting) => {
    const { id, revision, record, status } = meeting.state;
    const wanted = byDocument.get(id) ?? [];
    const hidden = wanted.filter(mayOpenText(record));
    for (const place of hidden) await dismiss(archive.store, place.id);
    const open = wanted.filter((place) => place.textSha256 === record.extraction.textSha256 && !hidden.includes(place));
    const edits = status === 'reviewed' ? [] : open.flatMap((place) => editOf(place, meeting, open) ?? []);
    if (edits.length > 0) await saveCorrection(archive, id, { revision, author, batch, edits });
    return { places: edits.length, skipped: wanted.length - edits.length };
  });
}

/** A meeting that has been reviewed since keeps its corrected facts, and is reported as failed. Opened items are always withheld again. */
export function undoLookAlikes(
  archive: Archive,
  batch: string,
  documents: readonly string[],
  author: string,
): Promise<BatchResult> {
  return inEachMeeting(archive, documents, async (meeting) => {
    const { id, corrections } = meeting.state;
    const inForce = corrections.filter(({ state }) => state !== 'undone');
    const own = inForce.filter((entry) => entry.batch === batch);
    if (own.some(({ changes }) => changes[0]?.op === 'close')) return { places: 0, skipped: 0 };
    const review = inForce.findLast(({ changes }) => changes[0]?.op === 'review')?.number ?? 0;
    const frozen = own.filter(
      ({ number, state, changes }) => number < review && state === 'applied' && changes[0]?.op === 'open',
    );
    for (const { number } of own.filter((entry) => !frozen.includes(entry)))
      await saveCorrection(archive, id, { author, edits: [{ op: 'undo', number }] });
    if (frozen.length > 0) {
      const edits = await closingEdits(archive, meeting, frozen);
      await saveCorrection(archive, id, { author, batch: { id: batch }, edits });
    }
    return { places: own.flatMap(({ changes }) => changes).length, skipped: 0 };
  });
}

/** A review has frozen the opening of these items, so they are closed by a further correction. */
async function closingEdits(
  archive: Archive,
  { state, inputs, range }: CorrectedMeeting,
  openings: readonly CorrectionEntry[],
): Promise<Edit[]> {
  const source = await laidOut(archive, state);
  const opened = correctionLog(inputsIn(range, inputs))
    .filter(({ number }) => openings.some((entry) => entry.number === number))
    .flatMap(({ changes }) => changes)
    .map((change) => change.op === 'open' && resolveInMeeting(source.layout, change.anchors, range))
    .flatMap((ends) => (ends ? hull(ends) : []));
  return source.record.items
    .filter((item) => sharedLength([textOfItem(source, item)], opened) > 0)
    .map(({ id }) => ({ op: 'close', fact: id }));
}

export async function inEachMeeting(
  archive: Archive,
  documents: readonly string[],
  change: (meeting: CorrectedMeeting) => Promise<Omit<BatchResult, 'failed'>>,
): Promise<BatchResult> {
  const result: BatchResult = { places: 0, skipped: 0, failed: [] };
  for (const document of documents)
    try {
      const { places, skipped } = await change(await upToDate(archive, document));
      result.places += places;
      result.skipped += skipped;
    } catch (error) {
      if (!(error instanceof MinutebookError)) throw error;
      result.failed.push({ document, message: error.message });
    }
  return result;
}

/**
 * Hidden text is left alone. Where anything is withheld, so are the facts that decide what is shown of the rest:
 * headings, attachments and the list of attendees. Disputes are only about text that a model was allowed to read.
 */
function mayOpenText(record: MinutesRecord): (place: LookAlike) => boolean {
  const { isClosed, withheldItems } = restrictionsOf(record, null);
  const { closures = [], review } = record;
  const withholds =
    [withheldItems, closures, review?.closedText ?? []].some(({ length }) => length > 0) ||
    recordFacts(record).some((fact) => fact.isClosed);
  return ({ op, role, start, end }) => {
    if (op === 'model' || op === 'tagger') return false;
    if (isClosed({ start, end, page: Infinity }) || sharedLength(review?.masks ?? [], [{ start, end }]) > 0)
      return true;
    return (
      withholds &&
      op !== 'accept' &&
      (role === 'heading' || role === 'attachment' || (role === 'attendee' && op !== 'set'))
    );
  };
}

/** Null if the place is no longer read as it was offered, or if a person has decided it. */
function editOf(
  place: LookAlike,
  { state: { record }, inputs, range }: CorrectedMeeting,
  all: readonly LookAlike[],
): Edit | null {
  const { op, role, start, end, before, values } = place;
  if (role === 'amount') return amountEdit(place, record, all);
  if (op === 'model' || op === 'tagger') {
    const dispute = undecidedDisputes(record).find(
      (each) => each.role === role && firstOffset(each.evidence) === start && each.readings?.text === place.text,
    );
    return dispute ? { op: 'decide', dispute: dispute.id, reading: op } : null;
  }
  const facts = recordFacts(record).filter((fact) => fact.role === role && sharedLength(fact.evidence, [place]) > 0);
  if (op === 'add') {
    const log = correctionLog(inputsIn(range, inputs)).filter(({ undone }) => !undone);
    const isTaken = facts.some(
      (fact) => role !== 'attendee' || fact.values.name?.includes(place.text) || fact.isConfirmed,
    );
    return isTaken || isNamedIn(log, place, true) ? null : { op, role, selection: { start, end }, values };
  }
  // Two people in one sentence can share their evidence.
  const [fact, second] = facts.filter(({ evidence }) => firstOffset(evidence) === start);
  if (!fact || second || fact.isConfirmed) return null;
  if (Object.keys(changedValues(fact.values, before)).length > 0) return null;
  if (op === 'delete' || role === 'attachment') return { op: op === 'delete' ? op : 'accept', fact: fact.id };
  // Accepting confirms only what the list shows, and not the amounts or dissent of a decision.
  return { op: 'set', fact: fact.id, values: op === 'accept' ? readingOf(fact.values) : values };
}

/** `add` gives a verdict on the sum, which may stand outside the decisions. `set` changes only the kind of an amount. */
function amountEdit(place: LookAlike, { items }: MinutesRecord, all: readonly LookAlike[]): Edit | null {
  const { kind } = place.values;
  const verdict = kind === 'expenditure' ? 'count' : 'leave-out';
  for (const { id, amounts, evidence: whole } of items.flatMap(({ decisions }) => decisions)) {
    const at = amounts.findIndex((amount) => !isConfirmed(amount) && amount.evidence?.[0]?.start === place.start);
    if (at < 0) continue;
    const isDeleted = all.some(
      ({ op, role, start }) => op === 'delete' && role === 'decision' && start === firstOffset(whole),
    );
    if (isDeleted) return null;
    const amount = `${id}.m${at + 1}`;
    return place.op === 'add' ? { op: verdict, amount } : { op: 'set', fact: amount, values: { kind } };
  }
  const isListed = items
    .flatMap((item) => [item, ...item.decisions])
    .some(({ amounts = [] }) => amounts.some(({ evidence = [] }) => sharedLength(evidence, [place]) > 0));
  return place.op === 'add' && !isListed ? { op: verdict, selection: hull([place]) } : null;
}
