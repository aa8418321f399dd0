// Stores what the text of a meeting says about its chair, because an attendee's role may come from a title alone.

import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '#catalogue/memoised.ts';
import { idsOf } from '#catalogue/rows/ids.ts';
import type { DocumentRows } from '#catalogue/rows/record-rows.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { confirmerOf } from '#schemas/confirmation.ts';
import type { Attendance, MinutesRecord } from '#schemas/record.ts';
import { nameWords } from '../names.ts';
import { isLeadingTitle, openingItems } from './office-keys.ts';

/** `sign` is that of a `Sighting`. */
export const presidingDefinition =
  'CREATE TABLE link_presiding (attendance TEXT PRIMARY KEY REFERENCES attendance(id) ON DELETE CASCADE, sign TEXT NOT NULL) STRICT';

/** Characters at the start of the header, and of each opening section, that may say who presides. */
const openingLength = 2000;

/** A line break, a label, or a full stop that does not end a title or an initial. */
const sentenceEnd = new RegExp(
  String.raw`\n| (?=\p{L}{1,20}:)|(?<=[\p{L})]{2})(?<!\b(?:${wordList('titles').join('|')}))\. `,
  'iu',
);

const cuesOf = memoised((language) =>
  wordList('presiding', language).map((phrase) => {
    const pattern = ` ${nameWords(phrase).join(' ')}`
      .replace(/^ name/u, '(?<before>(?: \\w+){1,4})')
      .replace(/ name$/u, '(?<after>(?: \\w+){1,5})')
      .replace(' any', '(?: \\w+){0,12}?');
    return new RegExp(`${pattern}\\b`, 'u');
  }),
);

export function presidingWriter(db: DatabaseSync): (record: MinutesRecord, rows: DocumentRows) => void {
  const insert = db.prepare('INSERT OR IGNORE INTO link_presiding VALUES (?, ?)');
  return (record, { passages }) => {
    const present = record.attendance.filter(({ status }) => !['absent', 'excused', 'substituted'].includes(status));
    const texts = [
      passages.slice(0, 1),
      ...record.items.map(({ title, sections }) => [{ text: title }, ...sections]),
    ].map((parts) => parts.map(({ text }) => text).join('\n'));
    const chosen = correctedChair(present);
    const chair = chosen ?? statedChair(texts.slice(0, 1 + openingItems), present, record.language);
    const save = (person: Attendance | undefined, sign: string): void => {
      if (person && (person === chosen || !hasTypedRole(person))) insert.run(idsOf(record).of(person.id), sign);
    };
    save(chair, chosen ? 'corrected' : 'presides');
    for (const person of addressed(texts.join('\n'), present, record.language)) save(person, 'addressed');
  };
}

const hasTypedRole = ({ typed }: Attendance): boolean => typed?.includes('role') ?? false;

/** The one whom a reviewer made or confirmed as chair, or left as the only chair by changing the role of a rival. */
function correctedChair(present: readonly Attendance[]): Attendance | undefined {
  const chairs = present.filter(({ role }) => role === 'chair');
  const [only, second] = chairs;
  const isChosen =
    (only && confirmerOf(only, ['role']) === 'correction') ||
    present.some((person) => hasTypedRole(person) && isLeadingTitle(person.title ?? ''));
  return chairs.find(hasTypedRole) ?? (isChosen && !second ? only : undefined);
}

/** "Mayor Holm called the meeting to order", or "The Mayor presided". */
function statedChair(
  texts: readonly string[],
  present: readonly Attendance[],
  language: string,
): Attendance | undefined {
  for (const sentence of texts.flatMap((text) => text.slice(0, openingLength).split(sentenceEnd))) {
    const text = ` ${sentence.split(' ').flatMap(wordsOf).join(' ')}`;
    for (const cue of cuesOf(language)) {
      const { before = '', after = '' } = cue.exec(text)?.groups ?? {};
      const words = [...wordsOf(before).toReversed(), ...wordsOf(after)];
      if (words.length === 0) continue;
      const office = words.filter((word) => !wordList('fillers', language).includes(word)).join();
      const chair =
        namedBy(words, present) ?? sole(present.filter(({ title }) => title && wordsOf(title).join() === office));
      if (chair) return chair;
    }
  }
  return undefined;
}

const wordsOf = memoised(nameWords);
const sole = (people: readonly Attendance[]): Attendance | undefined => (people.length === 1 ? people[0] : undefined);

/** The first of the words that is in the name of only one attendee decides. */
function namedBy(words: readonly string[], present: readonly Attendance[]): Attendance | undefined {
  const names = words.filter((word) => word.length > 1 && !particles.has(word));
  return names.map((word) => sole(present.filter(({ name }) => wordsOf(name).includes(word)))).find(Boolean);
}

const particles = new Set([...wordList('particles'), ...wordList('titles')].flatMap(nameWords));

const addressOf = memoised((language) => {
  const titles = wordList('offices', language).flatMap((entry) => entry.split('=').filter(isLeadingTitle));
  return new RegExp(String.raw`(?:^|[.,] )(?:${titles.join('|') || '$^'}) (\p{L}{2,30})`, 'gimu');
});

/** "Mayor Holm read a letter." The title must begin a clause, unlike that in "former Mayor Holm". */
function addressed(text: string, present: readonly Attendance[], language: string): Attendance[] {
  return [...text.matchAll(addressOf(language))].flatMap(([, name = '']) => namedBy(wordsOf(name), present) ?? []);
}
