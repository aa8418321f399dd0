// Extends a mask on one spelling of a merged payee to all of its spellings.
import type { DatabaseSync } from 'node:sqlite';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { isRedactionMask } from '#pipeline/stages/edits/added-corrections.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { ReadCatalogue } from '../database.ts';
import { typedWords } from '../search/folding.ts';
import { meetingsWith, type NameMask, type Spelling } from './spellings.ts';

interface PrintedPayee {
  readonly payee: string;
  readonly name: string;
  /** The id of the meeting. */
  readonly id: string;
  readonly file: string;
}

const mergedPayees = (db: DatabaseSync): PrintedPayee[] =>
  rowsOf(
    db,
    `SELECT DISTINCT a.payee_id AS payee, a.payee AS name, d.id, d.file_id AS file
      FROM amounts a JOIN documents d ON d.id = substr(a.id, 1, 64)
      WHERE a.payee_id IN (SELECT payee_id FROM amounts WHERE payee_id <> printed_payee_id) ORDER BY 1, 2, 3`,
  );

/** Either may be the longer one: a surname masks a name, and so does a sentence that has it. */
const covers = (quote: string, name: string): boolean =>
  [matchesIn(searchable(name), quote, 'und'), matchesIn(searchable(quote), name, 'und')].some((matches) =>
    matches.some(({ reason }) => !reason),
  );

/** A mask of the archive counts, and so does any that a person or a redacted copy has put in a file where the payee is paid. */
export async function payeeSpellings(
  store: Store,
  read: ReadCatalogue,
  masks: readonly NameMask[],
): Promise<Spelling[]> {
  const printed = await read(mergedPayees);
  const quotes = new Map<string, string[]>();
  for (const file of new Set(printed.map((each) => each.file))) {
    const inputs = await orCorruption(readInputs(store, file));
    const changes = (inputs instanceof Error ? [] : correctionLog(inputs)).flatMap((entry) =>
      entry.undone || (entry.inherited && !isRedactionMask(entry)) ? [] : entry.changes,
    );
    quotes.set(
      file,
      changes.flatMap((change) => (change.op === 'mask' && !change.archive ? change.quote : [])),
    );
  }
  const ofArchive = masks.filter(({ archive }) => archive !== undefined);
  const hidden = [...Map.groupBy(printed, ({ payee }) => payee).values()].flatMap((places) => {
    const names = [...new Set(places.map(({ name }) => name))];
    const own = new Set(
      places.flatMap(({ file, name }) => quotes.get(file)?.filter((quote) => covers(quote, name)) ?? []),
    );
    const shared = ofArchive.filter(({ quote }) => names.some((name) => covers(quote, name)));
    return [...shared, ...Array.from(own, (quote) => ({ quote }))].map((mask) => ({ mask, names, places }));
  });
  if (hidden.length === 0) return [];
  return read((db) =>
    hidden.flatMap(({ mask, names, places }) => [
      ...places.map(({ id, name }) => ({ mask, id, name })),
      // One word may mean something else where the payee is not paid.
      ...names.flatMap((name) => {
        const words = typedWords(name);
        return words.length > 1 ? meetingsWith(db, words).map((id) => ({ mask, id, name })) : [];
      }),
    ]),
  );
}
