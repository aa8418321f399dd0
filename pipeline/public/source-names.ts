// Leaves file names and web addresses out of a public view where they may give hidden text away. A search for the masked
// words would let an abbreviation through, so a name or address stays only if each of its parts is known to be harmless.

import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { contracted, nameWordsIn } from '#extractors/privacy/masks/spellings.ts';
import { wordingCorrections } from '#pipeline/stages/edits/correction-origins.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Attachment, MinutesRecord } from '#schemas/record.ts';
import { maskedName } from '#schemas/redacted-text.ts';
import { textsIn } from './fields.ts';

/** For a view that hides something, since the address leads to the whole file. */
export function withoutAddress(view: MinutesRecord): MinutesRecord {
  const { sourceUrl: _, ...supplied } = view.supplied ?? {};
  return { ...view, ...(view.supplied && { supplied }) };
}

/** The view with only those of its file's name and its web addresses that pass the test. */
export function withSourceNames(view: MinutesRecord, isKept: (name: string) => boolean = () => false): MinutesRecord {
  const linked = (list: readonly Attachment[]): Attachment[] =>
    list.map((one) => (one.url === null || isKept(one.url) ? one : { ...one, url: null }));
  return {
    ...(view.supplied?.sourceUrl && isKept(view.supplied.sourceUrl) ? view : withoutAddress(view)),
    file: isKept(view.file.name) ? view.file : { ...view.file, name: `${maskedName}.pdf` },
    items: view.items.map((item) => ({ ...item, attachments: linked(item.attachments) })),
    attachments: linked(view.attachments),
  };
}

/** The words of the masks in all meetings of a file, which share its name and address. */
export async function maskedInFile(store: Store, fileId: string, isAlreadyPublic: boolean): Promise<string[]> {
  const inputs = await readInputs(store, fileId);
  const lifted = isAlreadyPublic ? wordingCorrections(inputs) : null;
  return correctionLog(inputs)
    .flatMap(({ number, undone, changes }) => (undone || lifted?.has(number) ? [] : changes))
    .flatMap((change) => (change.op === 'mask' ? change.quote : []));
}

const ids =
  /(?<![\p{L}\d])(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?=[a-f]{0,63}\d)(?=\d{0,63}[a-f])[\da-f]{12,64})(?![\p{L}\d])/giu;
const endings =
  /\.(?:pdf|docx?|odt|rtf|txt|md|html?|xml|aspx?|php|jpe?g|png|tiff?|zip)(?![\p{L}\d])|(?<=\d)(?:st|nd|rd|th)(?!\p{L})/giu;

const keysIn = (text: string): string[] => nameWordsIn(text).map(({ key }) => contracted(key));

/** The words and numbers of a name or an address, without its origin, its ids and its extension. */
export function partsOfName(name: string): string[] {
  const path = name.replace(/^https?:\/\/[^/?#]{1,255}/iu, '');
  const decoded = path.replaceAll(/(?:%[\da-f]{2}){1,200}/giu, (bytes) =>
    Buffer.from(bytes.replaceAll('%', ''), 'hex').toString(),
  );
  const rest = decoded.replaceAll(ids, ' ').replaceAll(endings, ' ');
  return keysIn(rest.replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '));
}

function monthsIn(language: string): string[] {
  const formats = (['long', 'short'] as const).map((month) => new Intl.DateTimeFormat([language, 'en'], { month }));
  return formats.flatMap((format) =>
    Array.from({ length: 12 }, (_, month) => format.format(new Date(2000, month, 15))),
  );
}

interface Knowledge {
  /** The masked passages of its file. */
  readonly masked: readonly string[];
  /** What the public gets besides the view. */
  readonly text: string;
  /** The parts that the other addresses of its source share. */
  readonly shared: readonly string[];
  /** Of its own address. That of any other link may name a person. */
  readonly origin: string | undefined;
  readonly isDateMasked: boolean;
}

/** Letters up to which a word may be initials, and with which a longer one may shorten a name. */
const shortLength = 3;
/** Digits from which a masked number is also looked for inside a longer one. */
const longNumber = 4;

export function harmlessTest(view: MinutesRecord, knowledge: Knowledge): (name: string) => boolean {
  const { masked, text, shared, origin, isDateMasked } = knowledge;
  const open = [text, ...textsIn(withSourceNames(view)), ...(isDateMasked ? [] : monthsIn(view.language))];
  const shown = new Set(keysIn(open.join('\n')));
  // A mask may have been typed in lowercase.
  const names = masked
    .flatMap((quote) => nameWordsIn(quote).filter(({ isCapitalised }) => isCapitalised || !/\p{Lu}/u.test(quote)))
    .map(({ key }) => contracted(key))
    .filter((key) => /\D/u.test(key));
  const numbers = masked.flatMap((quote) => quote.match(/\d+/gu) ?? []);
  const ofDate = new Set(view.meeting.date?.split('-').map(Number));
  const mayBeName = (word: string): boolean =>
    (word.length <= shortLength && [...word].every((letter) => names.some((name) => name.startsWith(letter)))) ||
    names.some((name) => name.startsWith(word) || (!shown.has(word) && word.includes(name.slice(0, shortLength))));
  const mayBeMasked = (digits: string): boolean =>
    (digits.length >= longNumber && numbers.join('').includes(digits)) ||
    numbers.some((own) => Number(own) === Number(digits) || (own.length >= longNumber && digits.includes(own)));
  const isHarmless = (part: string): boolean =>
    /^\d+$/u.test(part)
      ? !isDateMasked && (ofDate.has(Number(part)) || !mayBeMasked(part))
      : (shown.has(part) || shared.includes(part)) && !mayBeName(part);
  return (name) => {
    const isElsewhere = /^https?:/iu.test(name) && URL.parse(name)?.origin !== origin;
    return !isElsewhere && !name.includes('█') && partsOfName(name).every(isHarmless);
  };
}
