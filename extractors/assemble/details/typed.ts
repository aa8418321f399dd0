// Turns details that a reviewer typed into those of the record. Each gets evidence if it is printed in the item.

import { findQuote, tokenize, withPunctuation } from '#extractors/annotations/quotes.ts';
import { firstOffset, itemSpan } from '#extractors/annotations/spans.ts';
import { figuresIn, type Money, moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Confirmer, withConfirmed } from '#schemas/confirmation.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Amount, DecisionPart, Dissent, ElectedPerson } from '#schemas/record.ts';
import { undecided } from './amounts/states.ts';
import { localCurrency } from './currency.ts';
import { cite, type Place, personIdOf } from './place.ts';

type Typed<Key extends keyof FactValues> = NonNullable<FactValues[Key]>[keyof NonNullable<FactValues[Key]> & number];

const rule = 'correction-decision';

/** Of a typed text to the printed one. It allows for a corrected OCR error in a few words. */
const minSimilarity = 0.8;

export function typedOperative(
  { text }: Typed<'operative'>,
  read: readonly DecisionPart[],
  place: Place,
): DecisionPart {
  const span = printedAt(text, place);
  const found = span && withPunctuation(place.segmented.layout.text, span);
  return read.find((part) => part.text === text) ?? { text, evidence: cite(place, found, rule) };
}

/** Equal values are paired with those that were read in their order, since a list may have several equal payments. */
export function typedAmounts(
  typed: readonly Typed<'amounts'>[],
  read: readonly Amount[],
  place: Place,
  by: Confirmer,
): Amount[] {
  const byValue = Map.groupBy(read, ({ value }) => value);
  return typed.map(({ value, currency, kind, payee: name }) => {
    const known = byValue.get(value)?.shift();
    const { verbatim, evidence } = known ?? printedAmount(value, place);
    const { payee: _payee, ...kept } = (!kind || kind === known?.kind ? known : undefined) ?? {};
    const payee = name === undefined || name === known?.payee?.name ? known?.payee : typedPayee(name, place);
    const amount: Amount = {
      ...{ kind: 'other', confidence: undecided, ...kept, value, currency, verbatim, evidence },
      ...(payee && { payee }),
      ...(known?.period && { period: known.period }),
    };
    return kind ? withConfirmed({ ...amount, kind, confidence: 1 }, ['kind'], by) : amount;
  });
}

function typedPayee(name: string | null, place: Place): Amount['payee'] {
  return name === null ? undefined : { name, evidence: cite(place, printedAt(name, place), rule) };
}

/** Updates typed amounts when their text is retyped. A changed sum keeps its kind, and a further one has none. */
export function retypedAmounts(
  amounts: readonly Typed<'amounts'>[],
  [oldText, newText]: readonly [string, string],
  { segmented }: Place,
): Typed<'amounts'>[] {
  const [before, after] = [moneyIn(oldText, segmented.lexicon), moneyIn(newText, segmented.lexicon)];
  const [removed, added] = [sumsWithout(before, after), sumsWithout(after, before)];
  const isPaired = removed.length === added.length;
  const list = [...amounts];
  const count = (sums: readonly { value: number }[], value: number): number =>
    sums.filter((sum) => sum.value === value).length;
  const dropped = removed.map(({ value }) => {
    const index = list.findLastIndex((amount) => amount.value === value);
    return index >= 0 && (isPaired || count(list, value) > count(after, value)) ? list.splice(index, 1)[0] : undefined;
  });
  for (const [i, { value, currency, verbatim }] of added.entries()) {
    const replaced = isPaired ? dropped[i] : undefined;
    const own = replaced && currency === removed[i]?.currency ? replaced.currency : currency;
    if (count(list, value) < (replaced ? count(after, value) : 1))
      list.push({ ...replaced, value, currency: own ?? localCurrency(verbatim, segmented) });
  }
  return list;
}

function sumsWithout(sums: readonly Money[], others: readonly Money[]): Money[] {
  const unmatched = Map.groupBy(others, ({ value, currency }) => `${value} ${currency}`);
  return sums.filter(({ value, currency }) => !unmatched.get(`${value} ${currency}`)?.pop());
}

function printedAmount(value: number, place: Place): { verbatim: string; evidence: Evidence[] } {
  const { layout, lexicon } = place.segmented;
  const [span] = [moneyIn, figuresIn].flatMap((find) =>
    [itemSpan(place.segment), ...place.passages].flatMap((part) => {
      const equal = find(layout.text.slice(part.start, part.end), lexicon).filter((money) => money.value === value);
      return nearest(equal, part.start, place) ?? [];
    }),
  );
  return { verbatim: span ? sliceOf(layout.text, span) : String(value), evidence: cite(place, span, rule) };
}

export function typedDissent(
  { person, group, text }: Typed<'dissent'>,
  read: readonly Dissent[],
  place: Place,
): Dissent {
  const known = read.find(
    (each) => each.person === person && (person !== null || each.group === group) && (text ?? each.text) === each.text,
  );
  if (known) return { ...known, person, group };
  const { layout, lexicon } = place.segmented;
  const quote = text ?? person ?? group ?? '';
  const span = printedAt(quote, place);
  const sentence = sentencesIn(layout.text, place.segment.body, lexicon).find(({ end }) => span && end > span.start);
  const cited = text ? span : sentence;
  const words = text ?? (cited ? sliceOf(layout.text, cited) : quote);
  return { person, group, text: words, ...personIdOf(place, person), evidence: cite(place, cited, rule) };
}

export function typedElected(
  { name, office }: Typed<'elected'>,
  read: readonly ElectedPerson[],
  place: Place,
): ElectedPerson {
  const evidence = read.find((each) => each.name === name)?.evidence ?? cite(place, printedAt(name, place), rule);
  return { name, ...personIdOf(place, name), office, evidence };
}

/** Only the item is searched, because another one may be closed to the public. */
export function printedAt(quote: string, place: Place): Span | undefined {
  const { start, end } = itemSpan(place.segment);
  const matches = findQuote(tokenize(place.segmented.layout.text.slice(start, end)), quote, minSimilarity);
  const best = matches.reduce((max, { similarity }) => Math.max(max, similarity), 0);
  return nearest(
    matches.filter(({ similarity }) => similarity === best),
    start,
    place,
  );
}

/** The span nearest to the decision. The given ones count from `offset`. */
function nearest(spans: readonly Span[], offset: number, { passages }: Place): Span | undefined {
  const [from, to] = [firstOffset(passages), passages.at(-1)?.end ?? 0];
  const distance = ({ start }: Span): number => Math.max(0, from - start, start - to);
  return spans
    .map(({ start, end }) => ({ start: start + offset, end: end + offset }))
    .sort((a, b) => distance(a) - distance(b))[0];
}
