// Finds the meetings that may be versions of a document whose record is lost, which the catalogue therefore cannot link.
import type { Store } from '#pipeline/store/objects/store.ts';
import { survivingText } from '#pipeline/store/records/quarantine.ts';
import type { ReadCatalogue } from '../database.ts';
import { typedWords } from '../search/folding.ts';
import { meetingsWith } from './spellings.ts';

/** The text is compared by the first words of its lines. */
const phrases = { words: 4, min: 3, max: 100, sharedByVersions: 0.5 };
/** Characters at the start of a text in which its date stands. */
const headerLength = 1_000;

/** If a person has hidden something in it, either its wording or its date is enough, and without a text any meeting is. */
export async function possibleVersions(
  store: Store,
  read: ReadCatalogue,
  id: string,
  hides: boolean,
): Promise<string[]> {
  const text = await survivingText(store, id);
  const lines = text
    .split('\n')
    .map((line) => typedWords(line).slice(0, phrases.words))
    .filter((words) => words.length === phrases.words);
  const sample = lines.filter((_, at) => at % Math.ceil(lines.length / phrases.max) === 0);
  const numbers = new Set(text.slice(0, headerLength).match(/\d+/g)?.map(Number));
  return read((db) => {
    const matches = Map.groupBy(
      sample.flatMap((words) => meetingsWith(db, words)),
      String,
    );
    const isPossible = (other: string, date: string): boolean => {
      if (sample.length < phrases.min) return hides;
      const hasWording = (matches.get(other)?.length ?? 0) >= phrases.sharedByVersions * sample.length;
      const hasDate = numbers.has(Number(date.slice(0, 4))) && numbers.has(Number(date.slice(8)));
      return hides ? hasWording || hasDate : hasWording && hasDate;
    };
    return db
      .prepare('SELECT id, date FROM meetings')
      .all()
      .flatMap((row) => (isPossible(String(row.id), String(row.date)) ? String(row.id) : []));
  });
}
