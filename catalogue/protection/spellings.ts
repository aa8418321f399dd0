// Extends the mask of a name to the other spellings that the catalogue links to the same person.
import type { DatabaseSync } from 'node:sqlite';
import { overlap } from '#extractors/annotations/spans.ts';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { matchesIn } from '#extractors/privacy/masks/matches.ts';
import { merged } from '#extractors/privacy/masks/occurrences.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { ReadCatalogue } from '../database.ts';
import { fullness, mayStandFor, nameForm } from '../links/name-forms.ts';
import { expandQuery } from '../search/expansion.ts';
import { typedWords } from '../search/folding.ts';
import { isMasked, keyOf, type Meeting, type Protection } from './meeting.ts';

/** A mask of the whole archive, or of a whole file. */
export interface NameMask {
  readonly quote: string;
  readonly archive?: string;
  readonly file?: string;
}

export interface Spelling {
  readonly mask: NameMask;
  readonly name: string;
  /** The id of a meeting that may have it. */
  readonly id: string;
  /** It may have only the given name. */
  readonly isGiven?: boolean;
}

/** Within one meeting, the mask of a file asks about the other forms of the name by itself. */
export async function nameMasks(store: Store, read: ReadCatalogue): Promise<NameMask[]> {
  const applied = (await readArchiveMasks(store)).filter((mask) => mask.applied);
  const masks: NameMask[] = applied.map(({ id, quote }) => ({ quote, archive: id }));
  const volumes = await read((db) => db.prepare('SELECT file_id FROM documents GROUP BY 1 HAVING count(*) > 1').all());
  for (const file of volumes.flatMap((row) => row.file_id ?? []).map(String)) {
    const inputs = await orCorruption(readInputs(store, file));
    for (const { undone, inherited, changes } of inputs instanceof Error ? [] : correctionLog(inputs))
      for (const change of undone || (inherited && !inherited.document) ? [] : changes)
        if (change.op === 'mask' && change.everywhere && !change.archive) masks.push({ quote: change.quote, file });
  }
  return masks;
}

const mentions = [
  ...['attendance', 'ballots', 'dissent', 'elections'].map((table) => [table, 'name', 'person']),
  ...['mover', 'seconder'].map((role) => ['votes', role, `${role}_person`]),
].map(
  ([table, name, person]) => `SELECT substr(id, 1, 64) AS id, ${name} AS name FROM ${table} WHERE ${person} IN linked`,
);

const isFull = (name: string): boolean => {
  const form = nameForm(name);
  return form !== null && fullness(form) === 2;
};

/** A full name is looked for in every meeting. A short one, such as "Allan", counts only where it is linked. */
export function spellingsIn(db: DatabaseSync, masks: readonly NameMask[]): Spelling[] {
  if (masks.length === 0) return [];
  const people = db.prepare('SELECT p.id, n.value AS name FROM people p, json_each(names) n WHERE NOT ambiguous').all();
  const byKey = Map.groupBy(people, ({ name }) => nameForm(String(name))?.key);
  const linked = db.prepare(
    `WITH named AS (SELECT id, across FROM people WHERE id IN (SELECT value FROM json_each(?))),
      linked AS (SELECT id FROM named UNION SELECT id FROM people WHERE across IN (SELECT across FROM named))
    SELECT id, name FROM (${mentions.join(' UNION ')}) WHERE name NOT NULL`,
  );
  const fileOf = db.prepare('SELECT file_id FROM documents WHERE id = ?');
  const inPapers = paperSearch(db);
  return masks.flatMap((mask) => {
    const ids = isFull(mask.quote) ? (byKey.get(nameForm(mask.quote)?.key) ?? []).map(({ id }) => id) : [];
    const rows = linked.all(JSON.stringify(ids)).map(({ id, name }) => ({ id: String(id), name: String(name) }));
    // The mask itself is included for the files that another computer imported before it knew of the mask.
    const printed = [...new Set([mask.quote, ...rows.map(({ name }) => name).filter(isFull)])].flatMap((name) =>
      meetingsWith(db, typedWords(name)).map((id) => ({ id, name })),
    );
    return [...rows, ...printed, ...(isFull(mask.quote) ? inPapers(mask.quote, [...rows, ...printed]) : [])]
      .filter(({ id }) => !mask.file || fileOf.get(id)?.file_id === mask.file)
      .map((row) => ({ ...row, mask }));
  });
}

type Mention = Pick<Spelling, 'id' | 'name'>;

/**
 * The names that a paper lists are linked to nobody, so each that may stand for the masked name counts. The paper must be
 * of an organization that has the person, or of no known body.
 */
function paperSearch(db: DatabaseSync): (quote: string, known: readonly Mention[]) => Mention[] {
  const listed = rowsOf<Mention & { scope: string | null; body: string | null }>(
    db,
    `SELECT m.id, n.value AS name, m.scope, m.body_id AS body
      FROM link_openings JOIN meetings m ON m.id = document, json_each(people) n WHERE people <> '[]' ORDER BY 1, 2`,
  );
  const scopesOf = db.prepare('SELECT DISTINCT scope FROM meetings WHERE id IN (SELECT value FROM json_each(?))');
  return (quote, known) => {
    const scopes = new Set(scopesOf.all(JSON.stringify(known.map(({ id }) => id))).map(({ scope }) => scope));
    const names = [...new Set([quote, ...known.map(({ name }) => name).filter(isFull)])];
    const fits = (name: string): boolean =>
      names.some((full) => mayStandFor(name, full) || (isFull(name) && mayStandFor(full, name)));
    return listed.flatMap(({ id, name, scope, body }) =>
      scopes.size > 0 && (body === null || scopes.has(scope)) && fits(name) ? { id, name } : [],
    );
  };
}

/** The ids of the meetings that have this phrase. */
export function meetingsWith(db: DatabaseSync, words: ReturnType<typeof typedWords>): string[] {
  const { narrow } = expandQuery(db, { wanted: [[{ kind: 'phrase', words }]], typed: [], excluded: [] }, null);
  const search = db.prepare(
    'SELECT DISTINCT meeting AS id FROM search_index f CROSS JOIN search_items s ON s.key = f.rowid WHERE search_index MATCH ?',
  );
  return search.all(narrow).map(({ id }) => String(id));
}

/** None if the spelling is hidden already, or a person has said that it means someone else. */
export function inheritedSpelling(target: Meeting, { mask: { quote, archive }, name }: Spelling): Protection[] {
  const { id, review, language } = target.record;
  const isExempt = target.log.some(
    ({ undone, inherited, changes: [first] }) =>
      undone && !inherited && first?.op === 'mask' && archive !== undefined && first.archive === archive,
  );
  const dismissed = review?.dismissedSuggestions?.filter(({ role }) => role === 'mask') ?? [];
  const decided = [...dismissed, ...(isFull(name) ? [] : (review?.doubtfulMatches ?? []))];
  const places = merged(matchesIn(target, name, language).filter(({ reason }) => !reason)).filter(
    (span) => !isMasked(target, span) && !decided.some((other) => overlap(other, span) > 0),
  );
  if (isExempt || places.length === 0) return [];
  const key = keyOf(archive ?? quote, name, isFull(name) || id);
  return [
    {
      inherited: { key },
      quote: name,
      archive,
      ...(isFull(name) || name === quote ? { everywhere: true } : { places }),
    },
  ];
}
