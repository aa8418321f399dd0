// Compares the folder of a paper with that of some minutes.
import { memoised } from '../../memoised.ts';
import { wordList } from '../../word-lists.ts';
import { readFileName } from '../dates/file-names.ts';
import { type Document, folderOf } from './documents.ts';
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

/** Its folder is named after something else, such as "Youth club". `business` has more words of the meeting. */
export function liesApart(paper: Document, minutes: Document, business = ''): boolean {
  const subjects = foldersApart(paper, minutes).map((name) => subjectOf(`${minutes.language}/${name}`));
  if (subjects.every(({ size }) => size === 0)) return false;
  const known = stemsOf(keyWords([minutes.path, minutes.organization, minutes.body, business].join(' ')));
  return subjects.some((subject) => subject.size > 0 && subject.isDisjointFrom(known));
}
