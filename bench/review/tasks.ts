// Lists what a reviewer must change to turn a record into its gold record.
import { type Fact, factsOf, isPassage, passageOf } from '#apps/review/document/facts/facts.ts';
import { alignGold, assembleAligned } from '#evaluation/alignment/align.ts';
import { compareRecord } from '#evaluation/comparison.ts';
import { pairUp } from '#evaluation/pairing.ts';
import { samePerson } from '#evaluation/person.ts';
import { minSimilarity, similarityFrom } from '#evaluation/wording.ts';
import { factSpan, sharedLength } from '#extractors/annotations/spans.ts';
import { headingAt } from '#extractors/annotators/corrections/headings.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export type Task =
  | { readonly op: 'delete'; readonly key: string }
  | { readonly op: 'set'; readonly key: string; readonly values: FactValues }
  | {
      readonly op: 'add';
      readonly wanted: Fact;
      readonly span: Span;
      /** What must be set after adding it from its text. */
      readonly values: FactValues;
      /** The rows that add it without a selection, each with what must be set then. */
      readonly offers: readonly { readonly key: string; readonly values: FactValues }[];
    };

const checked = ['outcome', 'status', 'role', 'level', 'yes', 'no', 'abstain', 'result'] as const;

/** `listed` has the facts of the record and its suggestions. Labelled facts that are not on the page are left out. */
export function tasksOf(record: MinutesRecord, listed: readonly Fact[], gold: GoldRecord, rules: Annotated): Task[] {
  const { meeting, attendance, items, attachments } = assembleAligned(alignGold(gold, rules));
  const labelled = factsOf({ ...record, meeting, attendance, items, attachments, issues: [] });
  const misread = compareRecord(gold, record).misses.map(({ group }) => group);
  const found = listed.filter(({ suggestion }) => !suggestion);
  const addition = (wanted: Fact): Task => {
    const span = wanted.kind === 'decision' ? factSpan(wanted) : (passageOf(wanted) ?? { start: 0, end: 0 });
    const replaced = found.find((fact) => fact.kind === wanted.kind && sharedLength(fact.evidence, [span]) > 0);
    const parsed = { ...wanted.values, ...parsedValues(wanted, span, rules, replaced?.values) };
    const offers = listed
      .map((fact) => (isPassage(fact) ? asFact(fact, rules) : fact))
      .filter((fact) => (fact.suggestion || fact.issue) && matchScore(wanted, fact) > 0)
      .map(({ key, values }) => ({ key, values: differences(wanted, { ...parsed, ...values }) }));
    return { op: 'add', wanted, span, values: differences(wanted, parsed), offers };
  };
  const fields = found
    .filter(({ group, kind }) => group === 'meeting' && misread.some((each) => each === `meeting.${kind}`))
    .map(({ key, kind }): Task => {
      const wanted = labelled.find((fact) => fact.kind === kind && fact.evidence.length > 0);
      return wanted ? addition(wanted) : { op: 'delete', key };
    });
  const isLabelled = {
    attendee: gold.attendance,
    heading: gold.items,
    decision: gold.items?.some((item) => item.decisions),
    vote: gold.items?.some((item) => item.votes),
    attachment: gold.attachments ?? gold.items?.some((item) => item.attachments),
  };
  const lists = Object.entries(isLabelled).flatMap(([role, isKnown]): Task[] => {
    const own = (facts: readonly Fact[]): Fact[] => facts.filter(({ kind }) => isKnown && kind === role);
    const { pairs, missed, extra } = pairUp(own(labelled), own(found), matchScore);
    const isReplaced = ({ evidence }: Fact): boolean =>
      missed.some((fact) => sharedLength(fact.evidence, evidence) > 0);
    return [
      ...missed.map(addition),
      ...extra.filter((fact) => !isReplaced(fact)).map(({ key }): Task => ({ op: 'delete', key })),
      ...pairs.flatMap(({ gold: wanted, got: { key, values: has } }): Task[] => {
        const values = differences(wanted, has);
        return Object.keys(values).length > 0 ? [{ op: 'set', key, values }] : [];
      }),
    ];
  });
  return [...fields, ...lists];
}

/** By the thresholds of `minutebook evaluate`. */
function matchScore(wanted: Fact, fact: Fact): number {
  if (wanted.kind !== fact.kind) return 0;
  if (wanted.kind === 'attendee') return samePerson(wanted.text, fact.text);
  if (wanted.group !== 'meeting' && sharedLength(wanted.evidence, fact.evidence) === 0) return 0;
  return wanted.kind === 'vote' ? 1 : similarityFrom(minSimilarity.same, wanted.text, fact.text);
}

/** The decision or vote that an unexplained passage would become. */
function asFact(fact: Fact, { segmented }: Annotated): Fact {
  const kind = fact.issue?.code === 'VOTE_UNEXPLAINED' ? 'vote' : 'decision';
  const span = passageOf(fact);
  return span
    ? { ...fact, kind, evidence: fact.evidence.slice(0, 1), text: sliceOf(segmented.layout.text, span) }
    : fact;
}

/** The values that selected text gets. The counts of a vote are taken to be parsed right. */
function parsedValues({ kind }: Fact, span: Span, { segmented }: Annotated, replaced: FactValues = {}): FactValues {
  if (kind === 'attendee') return { status: replaced.status ?? 'present', role: replaced.role ?? 'member' };
  if (kind === 'heading') return { level: replaced.level ?? headingAt(segmented, span).level };
  return kind === 'decision' ? { outcome: outcomeIn(segmented, [span])?.outcome ?? replaced.outcome ?? 'unknown' } : {};
}

function differences({ values: wanted = {} }: Fact, has: FactValues = {}): FactValues {
  const plain = (field: string, value: unknown): unknown =>
    field === 'role' && value === 'unknown' ? 'member' : value;
  return Object.fromEntries(
    checked
      .filter((field) => (wanted[field] ?? null) !== null && plain(field, wanted[field]) !== plain(field, has[field]))
      .map((field) => [field, wanted[field]]),
  );
}

/** The rows at which a reviewer would notice the error: the wrong fact, or an offer of the right one. */
export function rowsOf(task: Task, listed: readonly Fact[]): Fact[] {
  if (task.op !== 'add') return listed.filter(({ key }) => key === task.key);
  const isReplaced = ({ kind, suggestion, group, evidence }: Fact): boolean =>
    kind === task.wanted.kind && !suggestion && (group === 'meeting' || sharedLength(evidence, [task.span]) > 0);
  return listed.filter((fact) => isReplaced(fact) || task.offers.some(({ key }) => key === fact.key));
}
