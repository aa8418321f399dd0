// Tells by its folder and its text whether a paper belongs with some minutes.
import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { readFileName } from '../dates/file-names.ts';
import { type Document, fileNameOf, folderOf } from './documents.ts';
import { keyWords, stemsOf } from './names.ts';

/** The names of the folders that the paper lies in, and the minutes do not. */
export function foldersApart(paper: Document, minutes: Document): string[] {
  const [own, others] = [folderOf(paper.path).split('/'), folderOf(minutes.path).split('/')];
  const first = own.findIndex((name, at) => name !== others[at]);
  return first < 0 ? [] : own.slice(first).filter((name) => name !== '');
}

const lists = ['common', 'folders', 'attachments', 'agendaItems', 'meetings', 'qualifiers', 'drafts'] as const;
const generalStems = stemsOf(lists.flatMap((list) => wordList(list).flatMap(keyWords)));
/** Letters by which a plural may be longer than the listed word. */
const endings = [0, 1, 2];

/** Without dates, and without the words that any archive has in the names of its folders. */
const subjectOf = memoised((languageAndName) => {
  const [language = '', name = ''] = languageAndName.split('/');
  const stems = [...stemsOf(keyWords(readFileName(name, language).pattern))];
  return new Set(stems.filter((stem) => !endings.some((cut) => generalStems.has(stem.slice(0, stem.length - cut)))));
});

const stemsIn = (...texts: readonly (string | null)[]): Set<string> => stemsOf(keyWords(texts.join(' ')));

/** What those of the names are about that have nothing to do with the minutes. */
function otherSubjects(names: readonly string[], minutes: Document, business = ''): Set<string>[] {
  const subjects = names.map((name) => subjectOf(`${minutes.language}/${name}`)).filter(({ size }) => size > 0);
  const known = subjects.length > 0 && stemsIn(minutes.path, minutes.organization, minutes.body, business);
  return known ? subjects.filter((subject) => subject.isDisjointFrom(known)) : [];
}

/** Its folder is named after something else, such as "Youth club". `business` has more words of the meeting. */
export const liesApart = (paper: Document, minutes: Document, business = ''): boolean =>
  otherSubjects(foldersApart(paper, minutes), minutes, business).length > 0;

const kindsOfOrganization = stemsIn(
  ...(['organizations', 'councils', 'bodies'] as const).flatMap((list) => wordList(list)),
);
/** "City of Elmford" gives that of "Elmford", and "City Council" none. */
const organizationStems = memoised((name) => stemsIn(name).difference(kindsOfOrganization));

/**
 * It prints the name of another organization. Or it is filed under another name than the minutes, and either prints that
 * name, or lacks the name of the organization under which the minutes are filed:
 *
 *   Elmford/2024-03-12 minutes.pdf    "City of Elmford, City Council"
 *   Oakham/2024-03-12 agenda.pdf      "City Council"
 */
export function isOfOtherOrganization(paper: Document, minutes: Document): boolean {
  const [printed, own] = [organizationStems(paper.organization ?? ''), organizationStems(minutes.organization ?? '')];
  if (printed.size > 0 && own.size > 0 && printed.isDisjointFrom(own)) return true;
  // The name of any other paper says what it is about.
  const names = [...foldersApart(paper, minutes), ...(paper.kind === 'agenda' ? [fileNameOf(paper)] : [])];
  const others = otherSubjects(names, minutes);
  if (others.length === 0) return false;
  const [text, filedUnder] = [stemsIn(paper.organization, paper.opening), own.intersection(stemsIn(minutes.path))];
  const namesOwner = (stems: ReadonlySet<string>): boolean => !stems.isDisjointFrom(text.union(stemsIn(paper.path)));
  if (filedUnder.size > 0 && !namesOwner(filedUnder)) return true;
  return others.some(
    (subject) => subject.isSubsetOf(printed) || (subject.isSubsetOf(text) && own.size > 0 && !namesOwner(own)),
  );
}
