// Finds the titles that match a given one. Of two titles that match, one has all the content words of the other.
// So only a few are compared: those with the rarest word of the given one, and those whose own rarest word it has.
import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '../memoised.ts';
import { subjectOf, type Titled, titleMatch } from './titles.ts';

export const titleDefinitions: readonly string[] = [
  // `forms` has those of each content word, as in ` sale sal , plot `.
  `CREATE TABLE link_titles (id INTEGER PRIMARY KEY, scope TEXT NOT NULL, language TEXT NOT NULL, title TEXT NOT NULL,
    forms TEXT NOT NULL, UNIQUE (scope, title, language)) STRICT`,
  `CREATE TABLE link_title_words (scope TEXT NOT NULL, form TEXT NOT NULL, is_rarest INTEGER NOT NULL,
    title INTEGER NOT NULL, PRIMARY KEY (scope, form, is_rarest, title)) STRICT, WITHOUT ROWID`,
];

export interface IndexedTitle extends Titled {
  readonly id: number;
}

export interface TitleIndex {
  /** Returns the id of the title, which may be there already. */
  add(titled: Titled): number;
  idOf(titled: Titled): number | undefined;
  remove(titled: Titled): void;
  /** Those that match it, or that it matches. It need not be in the index, and nothing may be added afterwards. */
  search(titled: Titled): readonly IndexedTitle[];
}

/** A word in more titles is frequent enough, so they are counted no further. */
const maxCounted = 5_000;

/** Of the distinct titles of one scope. Which word was taken for the rarest affects only the speed of a search. */
export function titleIndex(db: DatabaseSync, scope: string): TitleIndex {
  const statements = {
    id: db.prepare('SELECT id FROM link_titles WHERE scope = ? AND title = ? AND language = ?'),
    add: db.prepare('INSERT INTO link_titles VALUES (NULL, ?, ?, ?, ?)'),
    addForm: db.prepare('INSERT INTO link_title_words VALUES (?, ?, ?, ?)'),
    remove: db.prepare('DELETE FROM link_titles WHERE id = ?'),
    removeForm: db.prepare(
      'DELETE FROM link_title_words WHERE scope = ? AND form = ? AND is_rarest IN (0, 1) AND title = ?',
    ),
    count: db.prepare(
      `SELECT count(*) AS n FROM (SELECT 1 FROM link_title_words WHERE scope = ? AND form = ? LIMIT ${maxCounted})`,
    ),
  };
  const counterOf = memoised((form) => ({ titles: Number(statements.count.get(scope, form)?.n) }));
  const countOf = (forms: readonly string[]): number => forms.reduce((sum, form) => sum + counterOf(form).titles, 0);
  const rarestFirst = (titled: Titled): (readonly string[])[] =>
    subjectOf(titled).words.toSorted((one, other) => countOf(one) - countOf(other));
  const idOf = ({ title, language }: Titled): number | undefined =>
    statements.id.get(scope, title, language)?.id as number | undefined;
  const candidatesFor = candidateFinder(db, scope);
  const searchIn = memoised((language) =>
    memoised((title) => {
      const own = { title, language };
      return candidatesFor(rarestFirst(own)).filter(
        (other) => titleMatch(own, other) > 0 || titleMatch(other, own) > 0,
      );
    }),
  );
  return {
    idOf,
    add(titled) {
      const known = idOf(titled);
      if (known !== undefined) return known;
      const words = rarestFirst(titled);
      const forms = ` ${words.map((word) => word.join(' ')).join(' , ')} `;
      const id = Number(statements.add.run(scope, titled.language, titled.title, forms).lastInsertRowid);
      for (const form of new Set(words.flat())) {
        counterOf(form).titles += 1;
        statements.addForm.run(scope, form, Number(words[0]?.includes(form)), id);
      }
      return id;
    },
    remove(titled) {
      const id = idOf(titled);
      if (id === undefined) return;
      for (const form of new Set(subjectOf(titled).words.flat())) statements.removeForm.run(scope, form, id);
      statements.remove.run(id);
    },
    search: ({ title, language }) => searchIn(language)(title),
  };
}

/** The search takes the forms of each word, the rarest word first. */
function candidateFinder(db: DatabaseSync, scope: string): (words: readonly (readonly string[])[]) => IndexedTitle[] {
  const withForms = (condition: string): string =>
    `SELECT t.id, t.title, t.language, t.forms FROM json_each(?2) f
      CROSS JOIN link_title_words w ON w.scope = ?1 AND w.form = f.value CROSS JOIN link_titles t ON t.id = w.title
      WHERE ${condition}`;
  const longer = db.prepare(
    withForms("EXISTS (SELECT 1 FROM json_each(?3) WHERE instr(t.forms, ' ' || value || ' '))"),
  );
  const shorter = db.prepare(withForms('w.is_rarest = 1'));
  return (words) => {
    const [rarest = [], second = rarest] = words;
    const own = new Set(words.flat());
    const hasAll = (forms: string): boolean => words.every((word) => word.some((form) => forms.includes(` ${form} `)));
    const isAmong = (forms: string): boolean =>
      forms.split(' , ').every((word) => word.split(' ').some((form) => own.has(form)));
    const rows = [
      ...longer.all(scope, JSON.stringify(rarest), JSON.stringify(second)).filter(({ forms }) => hasAll(String(forms))),
      ...shorter.all(scope, JSON.stringify([...own])).filter(({ forms }) => isAmong(String(forms))),
    ];
    return Array.from(new Map(rows.map((row) => [row.id, row])).values(), ({ id, title, language }) => ({
      id: Number(id),
      title: String(title),
      language: String(language),
    }));
  };
}
