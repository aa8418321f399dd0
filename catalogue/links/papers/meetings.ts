// Finds the meeting that a paper belongs to, by its date and its folder.

import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { findDates, isoDate } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { calendarFor } from '../dates/calendars.ts';
import { covers, type NamedDate, readFileName } from '../dates/file-names.ts';
import { type Document, fileNameOf, folderOf, namedItem, ownId } from './documents.ts';
import { isOfOtherOrganization, liesApart } from './folders.ts';
import { keyWords, readingsIn, readName, stemsOf } from './names.ts';

export interface PaperPlace {
  /** The main document of the meeting. */
  readonly meeting: Document;
  readonly reason: string;
}

export interface Places {
  readonly byId: ReadonlyMap<string, Document>;
  /** Null unless the link is certain enough to be shown. */
  meetingOf(paper: Document): PaperPlace | null;
  /** The id of the main document of that meeting, or else of the only meeting in the nearest folder that has any. */
  homeOf(paper: Document): string | null;
  /** The days that its name or its folder gives. */
  namedDays(document: Document): string[];
}

/** Lines at the top of a paper in which it says which meeting it is for, and their greatest length. */
const heading = { lines: 5, length: 160 } as const;

export function placesIn(documents: readonly Document[]): Places {
  const byId = new Map(documents.map((document) => [document.id, document]));
  const minutes = documents.filter(({ kind, copyOf }) => !isPaperKind(kind) && copyOf === undefined);
  const meetings = minutes.filter(({ id, key }) => id === key);
  const byDate = Map.groupBy(meetings, ({ date }) => date);
  const inFolder = meetingsByFolder(minutes);
  const soleMeeting = ({ path }: Document): { meeting: Document; folder: string } | null => {
    const folder = foldersAbove(path).find((each) => inFolder.has(each));
    const meeting = folder === undefined ? undefined : byId.get(inFolder.get(folder) ?? '');
    return meeting && folder !== undefined ? { meeting, folder } : null;
  };

  function byDay(paper: Document): PaperPlace | null {
    const days = new Set(meetingDays(paper));
    const found = [...days].flatMap((day) => byDate.get(day) ?? []).filter((one) => mayBeOf(paper, one));
    const tests = [
      () => true,
      (one: Document) => namesBody(`${paper.path} ${headingOf(paper).join(' ')}`, one),
      (one: Document) => folderOf(one.path) === folderOf(paper.path),
    ];
    const [meeting] = tests.map((test) => found.filter(test)).find(({ length }) => length === 1) ?? [];
    return meeting ? { meeting, reason: 'it gives the date of the meeting' } : null;
  }

  function byFolder(paper: Document): PaperPlace | null {
    const sole = soleMeeting(paper);
    if (sole === null || !isFolderOf(sole.folder, sole.meeting)) return null;
    const { meeting } = sole;
    const days = [meeting.date, ...daysIn(fileNameOf(meeting), meeting.language)];
    const own = [paper.date, ...daysIn(fileNameOf(paper), paper.language)].filter((day) => day !== null);
    // The folder may also have the agenda of a meeting whose minutes are missing.
    if (paper.kind === 'agenda' && own.length > 0 && !own.some((day) => days.includes(day))) return null;
    return { meeting, reason: 'it lies in the folder of the meeting' };
  }

  const placeOf = memoised((id): { place: PaperPlace | null } => {
    const paper = byId.get(id);
    const main = byId.get(byId.get(paper?.preferred ?? '')?.key ?? '');
    if (paper?.kind === 'agenda' && paper.preferred !== ownId(paper) && main && !isPaperKind(main.kind))
      return { place: { meeting: main, reason: 'it has the items of the meeting' } };
    return { place: paper && isPaperKind(paper.kind) ? (byDay(paper) ?? byFolder(paper)) : null };
  });
  return {
    byId,
    meetingOf: ({ id }) => placeOf(id).place,
    homeOf: (paper) => (placeOf(paper.id).place ?? soleMeeting(paper))?.meeting.id ?? null,
    namedDays: (document) => [...daysIn(fileNameOf(document), document.language), ...folderDays(document)],
  };
}

/** From the nearest to the imported folder itself, whose name is empty. */
function foldersAbove(path: string): string[] {
  const folder = folderOf(path);
  return folder === '' ? [''] : [folder, ...foldersAbove(folder)];
}

/** For each folder with minutes in or below it: the id of the meeting, or an empty text if there are several. */
function meetingsByFolder(minutes: readonly Document[]): Map<string, string> {
  const meetings = new Map<string, string>();
  for (const { path, key } of minutes)
    for (const folder of foldersAbove(path)) meetings.set(folder, (meetings.get(folder) ?? key) === key ? key : '');
  return meetings;
}

const readings = memoised((languageAndName): readonly NamedDate[] => {
  const [language = '', name = ''] = languageAndName.split('/');
  return readingsIn(readFileName(name, language).readings, language);
});

const daysIn = (name: string, language: string): string[] =>
  readings(`${language}/${name}`).flatMap(({ year, month, day }) => (month && day && isoDate(year, month, day)) || []);

const folderDays = ({ path, language }: Document): string[] =>
  folderOf(path)
    .split('/')
    .map((name) => daysIn(name, language))
    .findLast(({ length }) => length > 0) ?? [];

const headingOf = ({ opening }: Document): string[] =>
  opening.split('\n', heading.lines).filter(({ length }) => length <= heading.length);

/** A letter or an invoice may bear the date of a meeting by chance, so any paper but an agenda needs a second sign. */
function meetingDays(paper: Document): string[] {
  const { kind, date, language } = paper;
  const name = fileNameOf(paper);
  const named = [...daysIn(name, language), ...folderDays(paper)];
  if (kind === 'agenda') return date === null ? named : named.includes(date) ? [date] : [date, ...named];
  const lines = headingOf(paper);
  const printed = lines.flatMap((line, at) => {
    if (!/\d/u.test(line) || !namesMeeting(`${lines[at - 1] ?? ''} ${line}`)) return [];
    return findDates(fold(line), calendarFor(language)).flatMap(({ iso }) => iso ?? []);
  });
  const isForMeeting = readName(name).number !== null || namedItem(paper) !== null || namesMeeting(name);
  return [...printed, ...(isForMeeting ? named : folderDays(paper))];
}

const meetingNouns = [...new Set([...wordList('meetings'), ...wordList('assemblies')].flatMap(keyWords))];
const namesMeeting = (text: string): boolean =>
  keyWords(text).some((word) => meetingNouns.some((noun) => word.endsWith(noun)));

/** A folder for a year or a month may hold a single meeting by chance. */
function isFolderOf(folder: string, meeting: Document): boolean {
  const name = folder.slice(folder.lastIndexOf('/') + 1);
  const dates = readings(`${meeting.language}/${name}`).filter((each) => covers(each, meeting.date ?? ''));
  if (dates.some(({ day }) => day)) return true;
  return namesMeeting(name) ? /\d/u.test(name) : dates.some(({ month }) => month) && namesBody(name, meeting);
}

const generalStems = stemsOf([...wordList('meetings'), ...wordList('qualifiers')].flatMap(keyWords));
const bodyStems = memoised((text) => stemsOf(keyWords(text)).difference(generalStems));

function namesBody(text: string, { body }: Document): boolean {
  const own = bodyStems(body ?? '');
  return own.size > 0 && own.isSubsetOf(stemsOf(keyWords(text)));
}

function mayBeOf(paper: Document, meeting: Document): boolean {
  const [own, others] = [bodyStems(paper.body ?? ''), bodyStems(meeting.body ?? '')];
  const isSameBody = own.isSubsetOf(others) || others.isSubsetOf(own) || namesBody(headingOf(paper).join(' '), meeting);
  if (!isSameBody || isOfOtherOrganization(paper, meeting)) return false;
  const namesOwner =
    paper.body !== null || paper.organization !== null || namesBody(headingOf(paper).join(' '), meeting);
  return namesOwner || !liesApart(paper, meeting);
}
