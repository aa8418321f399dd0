// Lists the privacy prompts that recur in an archive, their places, and the items that were made public together.
import type { DatabaseSync } from 'node:sqlite';
import { hull } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readVerifiedText } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Opening, Prompt, PromptPlace } from '#schemas/edits/prompts.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { ReadCatalogue } from '../database.ts';
import type { Logs } from '../look-alikes/logs.ts';

/** In fewer meetings, a prompt is as quickly answered in each. */
const minMeetings = 3;
/** Characters that are shown on either side of a number or address. */
const contextLength = 120;

interface Row extends Pick<PromptPlace, 'id' | 'document' | 'start' | 'end'> {
  readonly prompt: string;
  readonly kind: Prompt['kind'];
  readonly words: string;
}

const columns = 'p.id, p.document, p.prompt, p.kind, p.words, p.text_start AS start, p.text_end AS "end"';

/** With a `document`, only those that it has. A dismissed prompt is listed however rare it has become, so that it can be restored. */
export async function listPrompts(store: Store, read: ReadCatalogue, document?: string): Promise<Prompt[]> {
  const dismissals = await readDismissals(store);
  const query = `SELECT ${columns} FROM privacy_prompts p
    WHERE ?1 IS NULL OR prompt IN (SELECT prompt FROM privacy_prompts WHERE document = ?1)`;
  const rows = await read((db) => rowsOf<Row>(db, query, document ?? null));
  const groups = Map.groupBy(
    rows.filter(({ id }) => !dismissals.has(id)),
    ({ prompt }) => prompt,
  );
  return [...groups]
    .flatMap(([id, own]): Prompt[] => {
      const [first] = own;
      const meetings = new Set(own.map((row) => row.document)).size;
      const dismissed = dismissals.has(id);
      if (!first || (meetings < minMeetings && !dismissed)) return [];
      const spans = own.filter((row) => row.document === document).map((row) => hull([row]));
      const words = JSON.parse(first.words);
      return [{ id, kind: first.kind, words, places: own.length, meetings, dismissed, ...(document && { spans }) }];
    })
    .sort(
      (a, b) =>
        Number(a.kind === 'closure') - Number(b.kind === 'closure') || b.places - a.places || a.id.localeCompare(b.id),
    );
}

/** Throws `bad_args` if there is none. A prompt about a person has no id, so it is never found. */
export async function findPrompt(store: Store, read: ReadCatalogue, id: string): Promise<Prompt> {
  const found = (await listPrompts(store, read)).find((prompt) => prompt.id === id);
  if (found) return found;
  throw new MinutebookError(
    'bad_args',
    'No recurring prompt has this id. It may be answered already; list them again.',
  );
}

type PlaceRow = Row & Pick<PromptPlace, 'name' | 'date'> & { version: string; sha256: string };

function placeRows(db: DatabaseSync, prompt: string): PlaceRow[] {
  const query = `SELECT ${columns}, d.name, d.version, d.text_sha256 AS sha256, m.date FROM privacy_prompts p
    JOIN documents d ON d.id = p.document JOIN meetings m ON m.id = d.id WHERE prompt = ? ORDER BY m.date, d.id, start`;
  return rowsOf<PlaceRow>(db, query, prompt);
}

/** Oldest first. A place whose text is damaged cannot be shown, and is left out. */
export async function placesOfPrompt(store: Store, read: ReadCatalogue, prompt: string): Promise<PromptPlace[]> {
  const dismissals = await readDismissals(store);
  const rows = (await read((db) => placeRows(db, prompt))).filter(({ id }) => !dismissals.has(id));
  const places: PromptPlace[] = [];
  for (const [document, own] of Map.groupBy(rows, (row) => row.document)) {
    const bytes = await orCorruption(readVerifiedText(store, document, own[0]?.version ?? '', own[0]?.sha256 ?? ''));
    if (bytes instanceof Error) continue;
    const whole = Buffer.from(bytes).toString();
    for (const { id, kind, name, date, start, end } of own) {
      const text = kind === 'closure' ? whole.slice(start, end).trim() : around(whole, { start, end });
      places.push({ id, document, name, date, start, end, text });
    }
  }
  return places;
}

/** In whole words, on one line. A number often has a line of its own, which does not say whose it is. */
function around(text: string, { start, end }: Span): string {
  const before = text.slice(Math.max(0, start - contextLength), start);
  const after = text.slice(end, end + contextLength);
  return [
    before.length < contextLength ? before : before.replace(/^\S*/u, '…'),
    text.slice(start, end),
    after.length < contextLength ? after : `${after.slice(0, after.lastIndexOf(' ') + 1)}…`,
  ]
    .join('')
    .replaceAll(/[\n\f\t]+/gu, ' · ');
}

/** Those that are still in force anywhere, newest first. */
export function openingsIn(logs: Logs): Opening[] {
  const openings = new Map<string, Opening>();
  for (const [document, log] of logs) {
    const inForce = log.filter(({ undone }) => !undone);
    const closedAgain = inForce.flatMap(({ batch, changes }) => (changes[0]?.op === 'close' && batch?.id) || []);
    for (const { batch, author, time, changes } of inForce) {
      const [first] = changes;
      if (!batch || first?.op !== 'open' || closedAgain.includes(batch.id)) continue;
      const text = first.anchors[0]?.quote ?? '';
      const opening = openings.get(batch.id) ?? { id: batch.id, author, time, text, places: 0, documents: [] };
      opening.places += changes.length;
      if (opening.documents.at(-1) !== document) opening.documents.push(document);
      openings.set(batch.id, opening);
    }
  }
  return [...openings.values()].sort((a, b) => b.time.localeCompare(a.time));
}
