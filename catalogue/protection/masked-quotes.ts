// Collects the words of every mask in a store, to check text that belongs to no document.
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { matchesIn, type Searchable, searchable } from '#extractors/privacy/masks/matches.ts';
import type { Match } from '#extractors/privacy/masks/person-names.ts';
import { nameWordsIn } from '#extractors/privacy/masks/spellings.ts';
import { labelledNumbersIn } from '#extractors/privacy/personal-numbers/labelled-numbers.ts';
import { personalNumbersIn } from '#extractors/privacy/personal-numbers/personal-number-forms.ts';
import type { CheckedDocument, ProtectedStore } from '#pipeline/public/protected-store.ts';
import { isAttachmentHold } from '#pipeline/stages/edits/added-corrections.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { limits } from '../limits.ts';
import { readAhead } from '../read-ahead.ts';

/** Letters with which a word of a mask must begin in a text, before the slower search for all its forms. */
const prefixLength = 3;
/** Capitalised words in a row, which may be a name: "A letter from Alma Quill was read." */
const nameInPassage = /(?<![\p{L}\p{N}])\p{Lu}[\p{L}'’-]{1,40}(?:\s\p{Lu}[\p{L}'’-]{1,40}){1,7}/gu;

/** By store and file, so that a server reads only the histories that have changed. */
const known = new Map<string, { readonly fingerprint: string; readonly quotes: readonly string[] }>();

/** Returns a test for text that has masked words or an identity number. If a mask cannot be read, every text has. */
export async function maskTestFor(store: ProtectedStore): Promise<(text: string) => boolean> {
  const quotes = await maskedQuotes(store);
  return quotes === null ? () => true : quotesTest(quotes);
}

/** The same test for some quotes. */
export function quotesTest(quotes: ReadonlySet<string>): (text: string) => boolean {
  const names = new Set(quotes.values().flatMap((quote) => quote.match(nameInPassage) ?? [])).difference(quotes);
  const tests = [
    // Nobody is asked about a doubtful match in such text, so it counts unless it probably names someone else.
    ...Array.from(quotes, (quote) => quoteTest(quote, ({ isRemote }) => !isRemote)),
    ...Array.from(names, (name) => quoteTest(name, ({ reason }) => !reason)),
  ];
  return (text) => {
    const source = searchable(text);
    const numbers = [...personalNumbersIn(text, 'und'), ...labelledNumbersIn(text)];
    return numbers.length > 0 || tests.some((test) => test(source));
  };
}

function quoteTest(quote: string, counts: (match: Match) => boolean): (source: Searchable) => boolean {
  const prefixes = nameWordsIn(quote).map(({ key }) => key.slice(0, prefixLength));
  // A single word may be misspelled or inflected in its first letters.
  const mayOccur = ({ words }: Searchable): boolean =>
    prefixes.length === 1 || prefixes.some((prefix) => words.some(({ key }) => key.includes(prefix)));
  return (source) => mayOccur(source) && matchesIn(source, quote, 'und', true).some(counts);
}

/** Of the archive and of each file, including the masks that no record shows yet. Null if some are unknown. */
async function maskedQuotes(store: ProtectedStore): Promise<Set<string> | null> {
  const documents = Object.values(store.checked);
  if (documents.length === 0) return null;
  const files = Map.groupBy(documents.filter(mayHaveInputs), ({ file }) => file);
  const quotes = (await readArchiveMasks(store)).map(({ quote }) => quote);
  for await (const [, own] of readAhead([...files], limits.concurrentReads, (file) => quotesOf(store, ...file))) {
    if (own === null) return null;
    quotes.push(...own);
  }
  return new Set(quotes.filter((quote) => quote !== ''));
}

const isSettled = ({ fingerprint }: CheckedDocument): boolean =>
  fingerprint !== '' && !fingerprint.includes('unsettled');

/** The version of a record names its inputs, if it has any. */
const mayHaveInputs = (document: CheckedDocument): boolean =>
  !isSettled(document) || (document.version?.includes('-i') ?? false);

async function quotesOf(
  store: ProtectedStore,
  file: string,
  meetings: readonly CheckedDocument[],
): Promise<readonly string[] | null> {
  const fingerprint = meetings.map((meeting) => meeting.fingerprint).join();
  const key = `${store.place} ${file}`;
  const earlier = known.get(key);
  if (earlier?.fingerprint === fingerprint && meetings.every(isSettled)) return earlier.quotes;
  const inputs = await orCorruption(readInputs(store, file));
  if (inputs instanceof Error) return null;
  const quotes = correctionLog(inputs)
    .flatMap((entry) => (entry.undone || isAttachmentHold(entry) ? [] : entry.changes))
    .flatMap((change) => (change.op === 'mask' ? change.quote : []));
  known.set(key, { fingerprint, quotes });
  return quotes;
}
