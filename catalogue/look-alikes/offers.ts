// Lists the look-alikes of one correction, or those that all earlier corrections still have.

import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import type { LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { overlaps } from '#extractors/text/span.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { BatchMark, LookAlike, Offer } from '#schemas/edits/look-alikes.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { ReadCatalogue } from '../database.ts';
import { memoised } from '../memoised.ts';
import { portable } from '../portable.ts';
import { asFactChange, type Example, examplesOf, factChanges, quoteOf } from './examples.ts';
import { batchesIn, type Logs, readLogs } from './logs.ts';
import { type Match, matchesOf } from './matching.ts';
import { placesIn } from './places.ts';
import { wordsOf } from './wording.ts';

type Meeting = Pick<LookAlike, 'name' | 'date' | 'textSha256'> & { id: string; scope: string; review: string };

/** Without a `source`, lists the sure look-alikes of all corrections, except those that a reviewer has declined or undone. */
export async function findOffer(store: Store, read: ReadCatalogue, source?: BatchMark['source']): Promise<Offer> {
  const logs = await readLogs(store, read);
  const declined = await readDismissals(store);
  return read(source ? portable(offerOf, logs, source, declined) : portable(remainingOffer, logs, declined));
}

const bySureness = (a: LookAlike, b: LookAlike): number => Number(b.sure) - Number(a.sure);

const ownCorrections = (log: readonly LoggedCorrection[] = []): LoggedCorrection[] =>
  log.filter(({ undone, batch }) => !undone && !batch);

export function offerOf(
  db: DatabaseSync,
  logs: Logs,
  asked: NonNullable<BatchMark['source']>,
  declined: ReadonlySet<string>,
): Offer {
  const { document } = asked;
  const log = logs.get(document);
  // A look-alike in the example's own meeting is a later correction there, and stands for the example.
  const copied = log?.find(({ number }) => number === asked.number)?.batch?.source;
  const { number } = copied?.document === document ? copied : asked;
  const examples = factChanges(ownCorrections(log))
    .filter((change) => change.number === number)
    .flatMap((change) => examplesOf(db, document, change));
  return {
    source: { document, number },
    lookAlikes: lookAlikesOf(db, logs, examples)
      .map((each) => (declined.has(each.id) ? { ...each, sure: false } : each))
      .sort(bySureness),
    batches: batchesIn(logs).filter(({ source }) => source?.document === document && source.number === number),
  };
}

export function remainingOffer(db: DatabaseSync, logs: Logs, declined: ReadonlySet<string>): Offer {
  const batches = batchesIn(logs);
  const copied = new Set(batches.map(({ source }) => `${source?.document} ${source?.number}`));
  const examples = [...logs].flatMap(([document, log]) =>
    factChanges(ownCorrections(log)).flatMap((change) =>
      examplesOf(db, document, change).filter(
        ({ op }) => op !== 'accept' || copied.has(`${document} ${change.number}`),
      ),
    ),
  );
  const wasUndone = (place: LookAlike): boolean =>
    isNamedIn(logs.get(place.document)?.filter(({ batch, undone }) => batch && undone) ?? [], place);
  const found = lookAlikesOf(db, logs, examples, true);
  return { lookAlikes: found.filter((each) => each.sure && !declined.has(each.id) && !wasUndone(each)), batches };
}

/** Each place is listed once. Reviewed meetings have none. */
export function lookAlikesOf(db: DatabaseSync, logs: Logs, examples: readonly Example[], isExact = false): LookAlike[] {
  const query = `SELECT id, name, date, text_sha256 AS textSha256, coalesce(scope, '') AS scope, review
    FROM documents JOIN meetings USING (id)`;
  const meetings = new Map(rowsOf<Meeting>(db, query).map((meeting) => [meeting.id, meeting]));
  const placesOf = memoised((scope) => placesIn(db, scope || null));
  const found = examples.flatMap((example) => {
    const { role, op, values, recurrence } = example;
    const places = placesOf(meetings.get(example.document)?.scope ?? '');
    const matches = recurrence ? disputesLike(db, recurrence) : matchesOf(example, places, isExact);
    return matches.flatMap(({ document, text, start, end, before, title, subject, sure }): LookAlike[] => {
      const meeting = meetings.get(document);
      if (!meeting || meeting.review === 'reviewed') return [];
      if (op === 'add' && isNamedIn(logs.get(document)?.filter(({ undone }) => !undone) ?? [], { role, text }, true))
        return [];
      const id = hash('sha256', JSON.stringify([document, role, start, text, op, values])).slice(0, 12);
      const { name, date, textSha256 } = meeting;
      const place = { document, name, date, textSha256, title, ...(subject && { subject }), role, text, start, end };
      return [{ id, ...place, before, op, values, sure }];
    });
  });
  return [...Map.groupBy(found.sort(bySureness), ({ document, role }) => document + role).values()]
    .flatMap(withoutOverlaps)
    .sort(
      (a, b) =>
        bySureness(a, b) || `${a.date}${a.document}`.localeCompare(`${b.date}${b.document}`) || a.start - b.start,
    );
}

/** If two examples ask for different corrections of one place, neither is sure. */
function withoutOverlaps(found: readonly LookAlike[]): LookAlike[] {
  const kept: LookAlike[] = [];
  for (const each of found) {
    const rival = kept.find((other) => other.start === each.start || (each.op === 'add' && overlaps(other, each)));
    if (!rival) kept.push(each);
    else if (each.sure && rival.id !== each.id) rival.sure = false;
  }
  return kept;
}

function disputesLike(db: DatabaseSync, recurrence: string): Match[] {
  const query = `SELECT document, text, coalesce(text_start, 0) AS start, coalesce(text_end, 0) AS end
    FROM disputes WHERE NOT decided AND recurrence = ?`;
  return rowsOf<Match>(db, query, recurrence).map((row) => ({ ...row, title: null, before: {}, sure: true }));
}

/** Whether one of the corrections is about these words. With `asNoFact`, it must delete or dismiss them. */
export function isNamedIn(
  log: readonly LoggedCorrection[],
  place: Pick<LookAlike, 'role' | 'text'>,
  asNoFact = false,
): boolean {
  return log
    .flatMap(({ changes, number }) =>
      changes.map((change) => (change.op === 'sum' ? asFactChange(change, number) : change)),
    )
    .some((change) => {
      if (!('role' in change) || change.role !== (place.role === 'amount' ? 'decision' : place.role)) return false;
      if (asNoFact && change.op !== 'delete' && change.op !== 'dismiss') return false;
      const [quote, text] = [wordsOf(quoteOf(change)).join(' '), wordsOf(place.text).join(' ')];
      return quote.includes(text) || text.includes(quote);
    });
}
