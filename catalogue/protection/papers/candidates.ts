// Indexes the documents that closed business may refer to, by the words of their names and titles.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { readFileName } from '#catalogue/links/dates/file-names.ts';
import {
  type Document,
  fileNameOf,
  namedItem,
  ownId,
  readDocuments,
  titlesOf,
} from '#catalogue/links/papers/documents.ts';
import { foldersApart } from '#catalogue/links/papers/folders.ts';
import { longNumbersIn, type PaperNames, specificStems } from '#catalogue/links/papers/matcher.ts';
import { placesIn } from '#catalogue/links/papers/meetings.ts';
import { type Name, readName } from '#catalogue/links/papers/names.ts';
import { memoised } from '#catalogue/memoised.ts';
import { isPaperKind } from '#schemas/papers.ts';

/** Its titles are without its letterhead. An agenda has none, because its first lines are the titles of items. */
export interface Candidate extends PaperNames {
  readonly document: Document;
  /** It is taken for minutes, and has attendees or votes or is one of a meeting's extracts. Any other document may be a paper. */
  readonly isMinutes: boolean;
}

export interface Candidates {
  readonly byId: ReadonlyMap<string, Document>;
  /** By a `whole`, a `subject`, a stem, `#` and its number, or `§` and that of its item. Minutes have no stems. */
  withKey(key: string): readonly Candidate[];
  /** The names of papers, and their titles unless those recur, by their first word. */
  startingWith(word: string): readonly { readonly candidate: Candidate; readonly name: Name }[];
  /** Whether its date or its folder puts it with this meeting or with another. */
  placeOf(candidate: Candidate, meeting: Document | undefined): 'here' | 'elsewhere' | 'unknown';
  /** Whether it is linked to this meeting by its date or by the meeting's own folder. */
  isLinkedTo(candidate: Candidate, meeting: Document | undefined): boolean;
  /** The other documents with the same text, or with the same path but for the extension. */
  versionsOf(document: Document): readonly Document[];
}

/** Lines at the top of minutes, which the papers of their organization may repeat. */
const letterheadLines = 3;
/** More documents of one name or title are a series, of which that names no particular one. */
const maxNamesakes = 3;

/** The other names of one file do not count. */
export const isSeries = (namesakes: readonly Candidate[]): boolean =>
  namesakes.length > maxNamesakes && new Set(namesakes.map(({ document }) => ownId(document))).size > maxNamesakes;

/** `sources` are the documents with closed business. */
export function readCandidates(db: DatabaseSync, sources: ReadonlySet<string>): Candidates {
  const documents = readDocuments(db);
  const sql = 'SELECT document AS id FROM link_openings WHERE is_attended UNION SELECT id FROM meetings WHERE extract';
  const attended = new Set(rowsOf<{ id: string }>(db, sql).map(({ id }) => id));
  const isMinutes = (document: Document): boolean => !isPaperKind(document.kind) && attended.has(ownId(document));
  const places = placesIn(
    documents.map((each) =>
      isPaperKind(each.kind) || isMinutes(each) || sources.has(each.id) ? each : { ...each, kind: 'other' },
    ),
  );
  const headings = documents
    .filter((each) => isMinutes(each) || (sources.has(each.id) && each.kind !== 'other'))
    .flatMap(({ opening, organization, body }) => [...opening.split('\n', letterheadLines), organization, body]);
  const letterheads = new Set(headings.map((line) => readName(line ?? '').whole));
  const candidates = documents.map((document): Candidate => {
    const isLetterhead = ({ whole }: Name): boolean => !isMinutes(document) && letterheads.has(whole);
    const own = isMinutes(document)
      ? { ...document, opening: document.opening.split('\n', letterheadLines).join('\n') }
      : document;
    const titles = document.kind === 'agenda' ? [] : titlesOf(own).filter((title) => !isLetterhead(title));
    return {
      document,
      isMinutes: isMinutes(document),
      name: readName(fileNameOf(document)),
      titles,
      item: namedItem(document),
      language: document.language,
    };
  });
  const names = candidates.flatMap((candidate) =>
    [candidate.name, ...candidate.titles].map((name) => ({ candidate, name })),
  );
  const byKey = Map.groupBy(
    names.flatMap(({ candidate, name }) => {
      const loose = candidate.isMinutes
        ? []
        : [...specificStems(name, candidate.document.language), ...longNumbersIn(name)];
      const numbers = [name.number && `#${name.number}`, candidate.item && `§${candidate.item}`].flatMap(
        (key) => key || [],
      );
      return [name.whole, name.subject, ...loose, ...numbers].map((key) => ({
        key,
        candidate,
      }));
    }),
    ({ key }) => key,
  );
  const withKey = memoised((key) =>
    key === '' ? [] : [...new Set(byKey.get(key)?.map(({ candidate }) => candidate))],
  );
  const byId = new Map(documents.map((document) => [document.id, document]));
  const byStart = Map.groupBy(
    names.filter(
      ({ candidate, name }) => !candidate.isMinutes && (name === candidate.name || !isSeries(withKey(name.subject))),
    ),
    ({ name }) => name.words[0],
  );
  const placeOf = memoised((id) => {
    const document = byId.get(id);
    const home = document && places.byId.get(places.homeOf(document) ?? '');
    return { home, days: [...(document ? places.namedDays(document) : []), ...(home?.date ? [home.date] : [])] };
  });
  const versions = Map.groupBy(documents, ({ preferred }) => preferred);
  const stemOf = (document: Document): string =>
    ownId(document) === document.file ? document.path.replace(/\.\w{2,4}$/u, '') : document.id;
  const formats = Map.groupBy(
    documents.filter((each) => !isMinutes(each)),
    stemOf,
  );
  return {
    byId,
    withKey,
    startingWith: (word) => byStart.get(word) ?? [],
    placeOf({ document }, meeting) {
      if (meeting === undefined) return 'unknown';
      const { home, days } = placeOf(document.id);
      if (home?.key === meeting.key || days.includes(meeting.date ?? '')) return 'here';
      return home && home.id !== document.id ? 'elsewhere' : 'unknown';
    },
    isLinkedTo: ({ document }, meeting) =>
      meeting !== undefined && places.meetingOf(document)?.meeting.key === meeting.key,
    versionsOf: (document) => [
      ...(versions.get(document.preferred)?.filter((other) => other !== document) ?? []),
      ...(formats.get(stemOf(document))?.filter(({ path }) => path !== document.path) ?? []),
    ],
  };
}

/** A meeting receives the accounts of last year and the budget for the next. */
const nearYears = 1;

const readingsOf = memoised((language) => memoised((name) => readFileName(name, language).readings));

/** Its name or its own folders give a year, and none that is near that of the meeting. */
export function isOfOtherYear({ document }: Candidate, meeting: Document | undefined): boolean {
  if (!meeting?.date) return false;
  const year = Number(meeting.date.slice(0, 4));
  const years = [fileNameOf(document), ...foldersApart(document, meeting)].flatMap((name) => [
    // Digits that could be a date with a short year may as well be a case number.
    ...readingsOf(document.language)(name).flatMap((each) =>
      Math.abs(each.year - year) <= nearYears ? each.year : [],
    ),
    ...(name.match(/(?<!\d)(?:19|20)\d\d(?=\D|$|[01]\d[0-3]\d(?!\d))/gu) ?? []).map(Number),
  ]);
  return years.length > 0 && years.every((each) => Math.abs(each - year) > nearYears);
}
