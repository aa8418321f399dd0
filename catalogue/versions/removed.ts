// Makes a removal hold for the same minutes with other bytes or revised words. What it stores has no text.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { textKey } from '#extractors/annotations/quotes.ts';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { isReturnHold, returnHold } from '#pipeline/stages/edits/added-corrections.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isDelivered, readArrivals } from '#pipeline/store/records/arrivals.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { ReadCatalogue } from '../database.ts';
import { keyOf, type Meeting, readProtected } from '../protection/meeting.ts';

const trace = z.strictObject({
  formatVersion: z.literal(1),
  time: z.string(),
  /** Digests: of all its words, of its date, of its body, and of the places and names under which it arrived. */
  words: z.string(),
  day: z.string(),
  body: z.string().nullable(),
  places: z.array(z.string()),
  /** Null if another version stays, so that the meeting may get further ones. */
  sketch: z.string().nullable(),
});
type Trace = z.infer<typeof trace>;

/** The share of word pairs that a revision has in common with its original, and that of a near copy. */
const similarity = { revised: 0.5, close: 0.8 } as const;
const sketchLength = 128;

/** MinHash, with four bits for each bucket of word pairs. That estimates similarity, and cannot give back a word. */
function sketchOf(text: string): string {
  const least: (string | undefined)[] = Array.from({ length: sketchLength });
  const words = textKey(text).split(' ');
  for (const [at, word] of words.entries()) {
    const digest = hash('sha256', `${words[at - 1]} ${word}`);
    const bucket = Number.parseInt(digest.slice(0, 4), 16) % sketchLength;
    if (digest.slice(4) < (least[bucket] ?? '~')) least[bucket] = digest.slice(4);
  }
  return least.map((digest) => digest?.at(-1) ?? '-').join('');
}

function similarityOf(one: string, other: string): number {
  const used = [...one].flatMap((own, at) => (own === '-' && other[at] === '-' ? [] : own === other[at]));
  return used.filter(Boolean).length / Math.max(1, used.length);
}

async function traceOf(store: Store, { record: { meeting, file }, text }: Meeting): Promise<Trace> {
  const arrivals = (await readArrivals(store, [file.sha256])).filter(isDelivered);
  return {
    formatVersion: 1,
    time: new Date().toISOString(),
    words: keyOf(textKey(text)),
    day: keyOf(meeting.date),
    body: meeting.body === null ? null : keyOf(textKey(meeting.body)),
    places: arrivals.flatMap(({ place, name }) => [place, name]),
    sketch: sketchOf(text),
  };
}

/** Call it before the document is erased. Nothing is known of one whose text is lost or unread. */
export async function rememberRemoved(store: Store, id: string, hasOtherVersion: boolean): Promise<void> {
  const meeting = await readProtected(store, id);
  if (meeting === null || textKey(meeting.text) === '') return;
  const value = { ...(await traceOf(store, meeting)), ...(hasOtherVersion && { sketch: null }) };
  await store.delete(keys.removedWords(id));
  await store.putIfAbsent(keys.removedWords(id), Buffer.from(`${JSON.stringify(value)}\n`));
}

/** A document that has come after the removal of one like it. */
export interface Return {
  readonly meeting: Meeting;
  /** The key of the trace. */
  readonly key: string;
  /** Otherwise it may be another meeting on the same template. */
  readonly isSure: boolean;
  /** Its words are not those that were removed. */
  readonly isRevised: boolean;
}

function verdictOn(removed: Trace, own: Trace): Pick<Return, 'isSure'> | null {
  if (removed.words === own.words) return { isSure: true };
  if (removed.sketch === null || own.sketch === null) return null;
  const share = similarityOf(removed.sketch, own.sketch);
  const isSamePlace = own.places.some((place) => removed.places.includes(place));
  const isSameBody = removed.body === null || own.body === null || removed.body === own.body;
  if (removed.day === own.day && isSameBody && share >= similarity.revised)
    return { isSure: own.day !== keyOf(null) && (isSamePlace || share >= similarity.close) };
  return isSamePlace && share >= similarity.close ? { isSure: false } : null;
}

interface Arrived {
  readonly id: string;
  readonly version: string;
  readonly date: string | null;
  readonly time: string;
  readonly places: string;
}

/** `settled` collects the comparisons that need not be repeated. */
export async function findReturns(store: Store, read: ReadCatalogue, settled = new Set<string>()): Promise<Return[]> {
  const traces = await Array.fromAsync(store.list(keys.allRemovedWords), async ({ key }) => {
    const bytes = await store.get(key);
    return bytes
      ? [{ key, ...parseStored(trace, bytes, `${key} (it keeps a removed document out: restore or delete it)`) }]
      : [];
  });
  if (traces.length === 0) return [];
  const arrived = await read((db) =>
    rowsOf<Arrived>(
      db,
      `SELECT id, d.version, m.document_date AS date, min(time) AS time, group_concat(place || ' ' || a.name) AS places
        FROM meetings m JOIN documents d USING (id) JOIN link_arrivals a ON a.file = d.file_id GROUP BY id`,
    ),
  );
  const returns: Return[] = [];
  for (const { key, ...removed } of traces.flat())
    for (const { id, version, date, time, places } of arrived) {
      if (time < removed.time) continue;
      const isNear = keyOf(date) === removed.day || removed.places.some((place) => places.includes(place));
      const comparison = `${key} ${id} ${version}`;
      const meeting = isNear && !settled.has(comparison) ? await readProtected(store, id) : null;
      if (meeting === null) continue;
      const own = await traceOf(store, meeting);
      const verdict = verdictOn(removed, own);
      if (verdict) returns.push({ meeting, key, ...verdict, isRevised: own.words !== removed.words });
      else settled.add(comparison);
    }
  return returns;
}

/** Withholds them until a person releases them, which ends the removal. Returns the ids of those that are newly withheld. */
export async function holdReturned(store: Store, read: ReadCatalogue, settled: Set<string>): Promise<string[]> {
  const held: string[] = [];
  for (const { meeting, key, isSure } of await findReturns(store, read, settled)) {
    const { record, log } = meeting;
    if (isSure && log.some((entry) => isReturnHold(entry) && entry.undone)) await store.delete(key);
    const hold = await appendInput(store, record.file.sha256, (inputs) =>
      correctionLog(inputs).some(isReturnHold) ? null : returnHold(),
    );
    if (hold) held.push(record.id);
  }
  return held;
}
