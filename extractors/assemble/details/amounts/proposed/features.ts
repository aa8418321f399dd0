// Describes a sum under a label of recommendation or decision by the words around it, and by the sums before it.
//
//   1. at der gives en anlægsbevilling på 900.000 kr. til en sti, finansieret med 600.000 kr. fra puljen
//      └─ lead ─────────────────────────┘ ^^^^^^^^^^^ └─ after ─────────────────┘
import { flags, steps } from '#extractors/assemble/details/payees/traits.ts';
import type { ItemScope } from '#extractors/assemble/details/place.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { SectionRole } from '#schemas/record.ts';
import { partsOf } from '../arithmetic.ts';
import type { PrintedSum } from '../sums.ts';

/** Characters and words that are read on each side of a sum. */
const reach = { characters: 260, lead: 9, earlier: 26, after: 10 } as const;
/** Letters that stand for each end of a compound: "indtæg…", "…illing". */
const stemLength = 6;
/** Sums before this one with which it is compared. */
const maxEarlier = 20;

/** In lowercase. A figure becomes `#`, and a capitalised word within a sentence `^`, so that no feature is a name. */
export function tokensOf(text: string): string[] {
  const printed = text.match(/\p{L}{1,40}|\d[\d.,]{0,20}\d|\d|[,.:(%/]|\n/gu) ?? [];
  const tokens = printed.map((token, i) => {
    if (/^\d/u.test(token)) return '#';
    const isName = /^\p{Lu}\p{Ll}/u.test(token) && /[\p{L},]/u.test(printed[i - 1] ?? '');
    return isName ? '^' : token === '\n' ? '.' : token.toLowerCase();
  });
  return tokens.filter((token, i) => token !== tokens[i - 1]);
}

const stemOf = (token = '|'): string => token.slice(0, stemLength);

function bagOf(place: string, tokens: readonly string[]): string[] {
  const words = tokens.filter(({ length }) => length > 2);
  const endings = words.filter(({ length }) => length > stemLength + 2).map((word) => `-${word.slice(-stemLength)}`);
  return [...words.map(stemOf), ...endings].map((stem) => `${place} ${stem}`);
}

/** The nearest tokens one by one, and in pairs. */
function nearest(side: string, tokens: readonly string[], count: number): string[] {
  return Array.from({ length: count }, (_, i) => [
    ...bagOf(`${side} near`, tokens.slice(i, i + 1)),
    `${side} ${i} ${stemOf(tokens[i])}`,
    `${side} pair ${stemOf(tokens[i])} ${stemOf(tokens[i + 1])}`,
  ]).flat();
}

export interface Section {
  readonly role: SectionRole;
  readonly body: Span;
}

/** `sums` are those of the section, in printed order, and `recommended` those of the item's recommendation. */
export function kindFeatures(
  sum: PrintedSum,
  sums: readonly PrintedSum[],
  recommended: readonly PrintedSum[],
  { role, body }: Section,
  { segment, segmented: { layout } }: ItemScope,
): string[] {
  const at = sums.indexOf(sum);
  const earlier = sums.slice(Math.max(0, at - maxEarlier), at);
  const [previous, next] = [sums[at - 1], sums[at + 1]];
  const upTo = (from: number): string[] =>
    tokensOf(layout.text.slice(Math.max(from, sum.start - reach.characters), sum.start)).reverse();
  const lead = upTo(Math.max(sum.sentence.start, previous?.end ?? 0)).slice(0, reach.lead);
  const end = Math.min(sum.line.end, next?.start ?? Infinity, sum.end + reach.characters);
  const after = tokensOf(layout.text.slice(sum.end, end)).slice(0, reach.after);
  const continues = previous !== undefined && previous.end > sum.sentence.start;
  // In "900 kr. i 2031 og 700 kr. i 2032", the words before the first sum govern both.
  const head = earlier.findLast(
    (each, i) => tokensOf(layout.text.slice(earlier[i - 1]?.end ?? body.start, each.start)).length > reach.lead / 2,
  );
  const isSeries = continues && head !== undefined && lead.length <= reach.lead / 2;
  const governing = isSeries ? tokensOf(layout.text.slice(head.sentence.start, head.start)).slice(-reach.lead) : lead;
  const isPart = earlier.some(
    (whole, i) =>
      partsOf(whole.value, sums.slice(at - earlier.length + i + 1, at + maxEarlier).reverse()) >= earlier.length - i,
  );
  // A row or a point depends on the line that leads to its list.
  const colon = layout.text.slice(body.start, sum.line.start).lastIndexOf(':\n') + body.start;
  const intro =
    colon < body.start ? [] : tokensOf(layout.text.slice(Math.max(body.start, colon - reach.characters), colon));
  const rest = tokensOf(layout.text.slice(sum.end, Math.min(sum.sentence.end, sum.end + reach.characters)));
  const others = role === 'decision' ? recommended.map(({ value }) => value / sum.value) : [];
  const features = [
    'any',
    role,
    `wording ${sum.wording}`,
    ...nearest('before', lead, 4),
    ...nearest('after', after, 3),
    ...bagOf('lead', governing),
    ...bagOf('earlier', upTo(body.start).slice(0, reach.earlier)),
    ...bagOf('after', after),
    ...bagOf('intro', intro.slice(-reach.lead)),
    ...bagOf('rest', rest.slice(0, reach.earlier)),
    ...bagOf('vicinity', [...governing, ...after]),
    ...bagOf('title', tokensOf(sliceOf(layout.text, segment.title))),
    ...steps('digits', Math.log10(Math.abs(sum.value)) + 1, [3, 4, 5, 7, 8, 9]),
    ...steps(`${role} offset`, sum.start - body.start, [200, 500, 1000]),
    ...flags({
      first: at === 0,
      only: sums.length === 1,
      continues,
      row: sum.list !== undefined,
      'as recommended': others.includes(1),
      'near a recommended sum': others.some((ratio) => ratio !== 1 && ratio > 0.5 && ratio < 2),
      negative: sum.value <= 0,
      repeated: earlier.some(({ value }) => value === sum.value),
      smaller: continues && previous.value > sum.value,
      part: isPart,
      total: partsOf(sum.value, earlier) > 0,
    }),
  ];
  return [...new Set(features)];
}
