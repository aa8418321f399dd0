// Parses the filters that search and export share, and matches names against them.
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { nameWords, slug } from './links/names.ts';
import { wordsOf } from './search/folding.ts';
import { stemmedLanguages, stemOf } from './search/stems.ts';

/** As a user types them. */
export type TypedFilter = {
  readonly [Name in 'body' | 'organization' | 'from' | 'to' | 'language']?: string | undefined;
};

/** Null does not restrict. */
export interface Filter {
  readonly body: string | null;
  readonly organization?: string;
  /** First and last day, ISO 8601. A meeting without a date is in no period. */
  readonly from: string | null;
  readonly to: string | null;
  /** Primary language subtag, in lowercase. */
  readonly language: string | null;
}

/** Throws `bad_args` for an invalid date or language. */
export function parseFilter({ body, organization, from, to, language }: TypedFilter): Filter {
  return {
    body: body ?? null,
    ...(organization !== undefined && { organization }),
    from: from === undefined ? null : periodOf(from).first,
    to: to === undefined ? null : periodOf(to).last,
    language: language === undefined ? null : languageCode(language),
  };
}

const isoDate = z.iso.date();

/** Year first, or day first with dots. `3/4/2020` is ambiguous and refused. */
function periodOf(typed: string): { first: string; last: string } {
  const yearFirst = typed.trim().replace(/^(\d\d?)\.(\d\d?)\.(\d{4})$/, '$3-$2-$1');
  const [, year, month, day] = /^(\d{4})(?:[-/.](\d\d?)(?:[-/.](\d\d?))?)?$/.exec(yearFirst) ?? [];
  const date = (otherMonth: number, otherDay: number): string =>
    [year, month ?? otherMonth, day ?? otherDay].map((part) => String(part).padStart(2, '0')).join('-');
  if (!isoDate.safeParse(date(1, 1)).success)
    throw new MinutebookError('bad_args', `${JSON.stringify(typed)} is not a date; use 2010, 2010-05 or 2010-05-31.`);
  return { first: date(1, 1), last: date(12, new Date(Date.UTC(Number(year), Number(month ?? 12), 0)).getUTCDate()) };
}

/** Written standards of Norwegian, and country codes that people mistake for the language. */
const aliases: ReadonlyMap<string, string> = new Map(Object.entries({ nb: 'no', nn: 'no', dk: 'da', se: 'sv' }));

/** `DA`, `da-DK`, `dan`, `Danish` and `dansk` are all `da`. */
function languageCode(typed: string): string {
  const [text = ''] = typed.trim().toLowerCase().split(/[-_]/);
  if (/^[a-z]{2,3}$/.test(text)) {
    const [code = text] = Intl.getCanonicalLocales(text);
    return aliases.get(code) ?? code;
  }
  const named = stemmedLanguages.find((code) =>
    ['en', code].some((locale) => new Intl.DisplayNames(locale, { type: 'language' }).of(code)?.toLowerCase() === text),
  );
  if (named !== undefined) return named;
  throw new MinutebookError(
    'bad_args',
    `${JSON.stringify(typed)} is not a language; use ${stemmedLanguages.join(', ')}.`,
  );
}

/** True if the name has all the typed words, in any inflection or spelling: `byrådet` matches "Klitby Byråd". */
export function hasWords(name: string, typed: string, language: string): boolean {
  return [nameWords, wordsOf].some((split) => {
    const stems = (text: string): Set<string> => new Set(split(text, language).map((word) => stemOf(word, language)));
    const wanted = stems(typed);
    return wanted.size > 0 && wanted.isSubsetOf(stems(name));
  });
}

/** True if the name contains the typed text, in any case: `miljø` matches "Miljøudvalget". */
export function hasText(name: string, typed: string): boolean {
  return name.normalize('NFC').toLowerCase().includes(typed.normalize('NFC').toLowerCase());
}

/** A name under which the meetings of one `scope` are known. */
export interface NamedScope {
  readonly scope: string;
  readonly name: string;
  /** It is only what some document prints. */
  readonly isPrinted: boolean | number;
}

/** Those with the typed words. The whole name of an organization excludes the others: "Elmford" is not "North Elmford". */
export function scopesFitting(known: readonly NamedScope[], typed: string): string[] {
  const exact = known.filter(({ name, isPrinted }) => !isPrinted && slug(name) === slug(typed));
  const taken = new Set(exact.length > 0 ? known.flatMap(({ scope, isPrinted }) => (isPrinted ? [] : scope)) : []);
  const others = known.filter(({ scope, name }) => !taken.has(scope) && hasWords(name, typed, 'und'));
  return [...new Set([...exact, ...others].map(({ scope }) => scope))];
}

/** Names to suggest when none matches. */
const shownNames = 8;

export function unknownName(what: string, name: string, known: readonly string[]): MinutebookError {
  const names = [...new Set(known)].slice(0, shownNames).map((one) => JSON.stringify(one));
  const here = names.length === 0 ? 'The catalogue has none.' : `Known names include: ${names.join(', ')}.`;
  return new MinutebookError('bad_args', `No ${what} matches ${JSON.stringify(name)}. ${here}`);
}
