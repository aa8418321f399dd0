// Finds the points of a recommendation that a decision names.
//
//   Ad 1-2. Anbefales.      3) Udsat.      Udvalget tiltrådte 1. og 3. at.      Points 2a and 4 were refused.
import { byStart, disjoint } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findPhrases, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { placedIn, type Span, trimmed } from '#extractors/text/span.ts';

/** Both are counted from 1. "2b" has the part 2. */
export interface Point {
  readonly number: number;
  readonly part?: number | undefined;
}

export interface Reference extends Span {
  readonly points: readonly Point[];
  /** `label`: it opens its sentence, and so all that follows is about it. `mark`: the same, with no word for a point. */
  readonly form: 'label' | 'mark' | 'mention';
}

/** Characters in which a list of points is looked for, and those of a word before a label: "Indstillingens punkt 2:". */
const [maxListLength, maxLeadLength] = [80, 20];
/** More points than any recommendation has. A higher number is that of an item or a section. */
const maxPoints = 40;

const pointWords = perLexicon(({ language }) => listMatcher(language.details.points));
const citingWords = perLexicon(({ language }) => listMatcher(language.details.citing));

const patterns = perLexicon(({ language: { general, details } }) => {
  const one = String.raw`\(?(?:\d{1,2}(?:\.? ?[a-h](?=[.):,]| (?:${general.and.join('|')}) ))?|[a-h])(?![\p{L}\d]|[.,/:]\d| ?%)[.)]{0,2}`;
  const joint = ` ?(?:[-,+&]|(?:${[...general.and, ...details.ranges].join('|')})(?= )) ?`;
  const list = `${one}(?:${joint}${one}){0,20}`;
  return {
    after: new RegExp(`^[.:]? {0,2}${list}:?`, 'u'),
    before: new RegExp(String.raw`(?<![\p{L}\d])\d{1,2}\.(?:${joint}\d{1,2}\.){0,20} "?$`, 'u'),
    mark: new RegExp(`^${list}(?:(?<=[.)])|:)(?= |$|\\p{L}{3})`, 'u'),
  };
});

/** In printed order. */
export function referencesIn(span: Span, { layout: { text }, folded, lexicon }: Segmented): Reference[] {
  const { after, before, mark } = patterns(lexicon);
  const from = (start: number): string => folded.slice(start, Math.min(span.end, start + maxListLength));
  const named = findPhrases(pointWords(lexicon), folded.slice(span.start, span.end)).flatMap((match): Reference[] => {
    const word = trimmed(folded, placedIn(match, span));
    const ordinals = before.exec(folded.slice(Math.max(span.start, word.start - maxListLength), word.start))?.[0];
    const isThat = lexicon.language.general.that.includes(folded.slice(word.start, word.end));
    const following = after.exec(from(word.end))?.[0];
    // "1. at planen godkendes" quotes a point, and a lone "a" is an article.
    const isQuoted =
      isThat && isLineStart(word.start - (ordinals?.length ?? 0), text) && !/^[.:]/u.test(from(word.end));
    const labels = (isQuoted || (following && !isThat) ? undefined : ordinals) ?? following;
    if (labels === undefined || /^ [a-h]$/u.test(labels)) return [];
    const start = word.start - (labels === ordinals ? labels.length : 0);
    const end = word.end + (labels === ordinals ? 0 : labels.length);
    const sameLine = Math.max(span.start, start - 2 * maxLeadLength, text.lastIndexOf('\n', start) + 1);
    if (isCited(folded.slice(sameLine, start), lexicon)) return [];
    const reach = Math.max(span.start, start - maxLeadLength);
    const lead = /(?:^|[\n\t]|[.!] )((?:\p{L}{2,4}[.-] ?|\p{L}{2,19} )?)$/u.exec(text.slice(reach, start));
    const prefix = lead?.[1] ?? '';
    const opens = lead !== null && (lead[0] !== prefix || reach === span.start);
    // After another word, only a closing mark shows that it is no object: "Godkender punkt 1 og udsætter …".
    const isLabel = opens && (prefix === '' || /[:)]$/u.test(labels) || /[.-] ?$/u.test(prefix));
    // "at 2 medlemmer deltager" counts people.
    if (isThat && !isLabel && labels !== ordinals) return [];
    const own = { start: start - (isLabel ? prefix.length : 0), end };
    return [{ ...own, points: pointsIn(labels, lexicon), form: isLabel ? 'label' : 'mention' }];
  });
  const openings = text.slice(span.start, span.end).matchAll(/(?<=^|\n|\p{Ll}{4}\. )[\d(a-hA-H]/gu);
  const marks = Array.from(openings).flatMap(({ index }): Reference[] => {
    const start = span.start + index;
    const [labels] = mark.exec(from(start)) ?? [];
    const end = start + (labels?.length ?? 0);
    // "3. december" is a date.
    const isDate = lexicon.calendar.months.has(/\p{L}{3,12}/u.exec(from(end))?.[0] ?? '');
    return labels && !isDate ? [{ start, end, points: pointsIn(labels, lexicon), form: 'mark' }] : [];
  });
  const rank = ({ form, start, end }: Reference): number => end - start + (form === 'label' ? maxListLength : 0);
  const all = [...named.toSorted((a, b) => rank(b) - rank(a)), ...marks];
  return disjoint(all.filter(({ points }) => points.every(({ number }) => number > 0 && number <= maxPoints))).sort(
    byStart,
  );
}

/** "Udsat, jf. ~punkt 2~" gives a ground, often in another item or paper, and disposes of no point. */
function isCited(before: string, lexicon: Lexicon): boolean {
  return findPhrases(citingWords(lexicon), before).some(({ end }) =>
    /^ ?(?:\p{L}{1,20} ){0,2}$/u.test(before.slice(end)),
  );
}

const isLineStart = (offset: number, text: string): boolean => offset === 0 || text[offset - 1] === '\n';

/** A letter after a number is a part of that point. By itself, it is a point. */
function pointsIn(labels: string, { language: { general } }: Lexicon): Point[] {
  const points: Point[] = [];
  let [isRange, isJoined] = [false, false];
  for (const [token] of labels.matchAll(/\d{1,2}|\p{L}{1,12}|[-,+&]/gu)) {
    const last = points.at(-1);
    const value = /\d/u.test(token) ? Number(token) : token.charCodeAt(0) - 'a'.charCodeAt(0) + 1;
    const isLabel = /^(?:\d{1,2}|[a-h])$/u.test(token) && !(last && !isJoined && general.and.includes(token));
    if (!isLabel) isRange = !general.and.includes(token) && !/[,+&]/u.test(token);
    else if (last && !/\d/u.test(token) && (!isJoined || last.part))
      points.splice(isJoined ? points.length : -1, 1, { number: last.number, part: value });
    else
      for (let each = isRange && last ? last.number + 1 : value; each <= value; each++) points.push({ number: each });
    isJoined = !isLabel;
  }
  return points;
}
