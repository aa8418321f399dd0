// Measures what the nearest results add to the CPU time of a search. The catalogue is only read.
//
//   node bench/search.ts STORE/catalogue.sqlite [SEARCHES.txt]
//
// The file has one search on each line. Without it, searches are made of words from the titles of the catalogue.
import fs from 'node:fs';
import { openForReading } from '#catalogue/database.ts';
import { search, strictSearch } from '#catalogue/search/search.ts';

const [file, searchesFile] = process.argv.slice(2);
if (file === undefined) throw new Error('Give the path of a catalogue.');

const limit = 10;
const madeSearches = 40;
/** Each search is run so often, and the median counts. */
const runs = 3;

using db = openForReading(file);

/** Words of two different titles, which few items have together, as keywords and as questions. */
function searchesFromTitles(): Record<string, string[]> {
  const titles = db
    .prepare('SELECT title FROM items GROUP BY title ORDER BY min(id)')
    .all()
    .map(({ title }) => String(title).match(/\p{L}{5,30}/gu) ?? [])
    .filter((words) => words.length >= 3);
  const wordsAt = (at: number): string[] => titles[Math.floor((at * titles.length) / (madeSearches + 1))] ?? [];
  const pairs = Array.from({ length: madeSearches }, (_, at) =>
    [at, at + 1].map((one) => wordsAt(one).slice(-2).join(' ')),
  );
  return {
    keywords: pairs.map((pair) => pair.join(' ')),
    questions: pairs.slice(0, madeSearches / 2).map((pair) => `What was decided about the ${pair.join(' and the ')}?`),
  };
}

const median = (values: readonly number[]): number =>
  values.toSorted((one, other) => one - other)[values.length >> 1] ?? Number.NaN;

function milliseconds(work: () => unknown): number {
  const times = Array.from({ length: runs }, () => {
    const started = process.threadCpuUsage();
    work();
    const { user, system } = process.threadCpuUsage(started);
    return (user + system) / 1000;
  });
  return median(times);
}

const kinds = searchesFile
  ? { searches: fs.readFileSync(searchesFile, 'utf8').trim().split(/\r?\n/) }
  : searchesFromTitles();
console.log('| median CPU milliseconds | searches with nearest results | strict | with them | ratio |');
for (const [kind, searches] of Object.entries(kinds)) {
  const measured = searches
    .filter((typed) => search(db, typed, {}, limit).partial !== undefined)
    .map((typed) => ({
      strict: milliseconds(() => strictSearch(db, typed, {}, limit)),
      whole: milliseconds(() => search(db, typed, {}, limit)),
    }));
  const [strict, whole] = [median(measured.map((each) => each.strict)), median(measured.map((each) => each.whole))];
  const cells = [kind, measured.length, strict.toFixed(0), whole.toFixed(0), (whole / strict).toFixed(1)];
  console.log(`| ${cells.join(' | ')} |`);
}
