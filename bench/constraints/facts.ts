// Lists everything that a record states, one string for each fact, so that two records can be compared as sets.
import type { Minutes } from '#extractors/validation/record-build.ts';
import { restrictionsOf } from '#pipeline/public/restrictions.ts';
import { type Amount, isDoubtful } from '#schemas/decision.ts';
import type { Item } from '#schemas/record.ts';

/** Fields that say where a fact comes from, and not what it is. */
const provenance = new Set(['id', 'order', 'evidence', 'confidence', 'rule']);

/** A fact of an item names that item, and equal facts are numbered. */
export function factsOf(minutes: Minutes): Set<string> {
  const { file: _file, extraction, items, issues, meeting, ...others } = minutes.record;
  const facts = [
    ...fieldsOf({ ...others, ...meeting, grade: extraction.grade }),
    ...items.flatMap(itemFacts),
    ...issues.map(({ code, severity, path }) => ({ issue: { code, severity, path } })),
    ...withheldFacts(minutes),
  ];
  const isEmpty = (value: unknown): boolean => value === null || (Array.isArray(value) && value.length === 0);
  const texts = facts.map((fact) =>
    JSON.stringify(fact, (key, value) => (provenance.has(key) || isEmpty(value) ? undefined : value)),
  );
  const equal = Map.groupBy(texts, (text) => text).values();
  return new Set(equal.flatMap((same) => same.map((text, i) => (i === 0 ? text : `${text} (${i + 1})`))));
}

/** One fact for each field, or for each entry of a field that is a list. */
function fieldsOf(fields: object): object[] {
  return Object.entries(fields)
    .filter(([key, value]) => !provenance.has(key) && value !== null)
    .flatMap(([key, value]) => [value].flat().map((each: unknown) => ({ [key]: each })));
}

function itemFacts({ number, title, decisions, ...others }: Item): object[] {
  const own = {
    ...others,
    decisions: decisions.map(({ amounts: _, ...decision }) => decision),
    amounts: decisions.flatMap(({ amounts }) => amounts.map(amountFact)),
  };
  return fieldsOf(own).map((fact) => ({ item: [number, title], ...fact }));
}

/** With its offset, because a list may have equal payments. */
function amountFact(amount: Amount): object {
  return { ...amount, isDoubtful: isDoubtful(amount), at: amount.evidence?.[0]?.start };
}

/** What the public view leaves out: the document, items, and paragraphs of the text. */
function withheldFacts({ record, text }: Minutes): object[] {
  const { documentReason, withheldItems, hasClosed } = restrictionsOf(record, text);
  if (!hasClosed) return [];
  const places = [...withheldItems, ...(record.closures ?? [])].flatMap(({ evidence }) => evidence);
  const sections = withheldItems.flatMap((item) => item.sections.flatMap(({ evidence }) => evidence));
  return [{ documentReason }, ...[...places, ...sections].map(({ start, end }) => ({ withheld: [start, end] }))];
}
