// Checks edits against the current record and turns them into anchored changes.

import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import { sharedLength } from '#extractors/annotations/spans.ts';
import { isMeetingField } from '#extractors/annotators/corrections/locate.ts';
import { isSaidMinutes } from '#extractors/annotators/metadata/state.ts';
import { isSecondaryField, type SecondaryFact, secondaryFacts } from '#extractors/assemble/secondary-facts.ts';
import { positionAt, startOfFile } from '#extractors/meetings/position.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { prepareText } from '#extractors/outline/prepared-text.ts';
import { segment } from '#extractors/outline/segment.ts';
import { isTextField, valuesIn } from '#extractors/parse/meeting/field-values.ts';
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { withheldItems, withheldOnward } from '#extractors/privacy/closures/withheld.ts';
import { seenPages } from '#extractors/privacy/publication/seen-words.ts';
import type { Span } from '#extractors/text/span.ts';
import { findFact, type RecordFact, recordFacts } from '#pipeline/stages/edits/record-facts.ts';
import { accessTargets, anchorsOf, factTarget, type LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { kindOf } from '#schemas/decision.ts';
import { type Change, type Edit, type FactRole, type FactValues, valuesByRole } from '#schemas/edits/correction.ts';
import { type SecondaryRole, valuesBySecondaryRole } from '#schemas/edits/fact-values.ts';
import type { MeetingRange, Position } from '#schemas/edits/input.ts';
import { checkYear } from '../typed-date.ts';
import { displacedBy, peopleIn } from './attendees.ts';
import { issueDismissal } from './dismissals.ts';
import { isMaskEdit, maskChange, releaseChange } from './publication.ts';
import { selectedSpan, withoutPunctuation } from './selection.ts';
import { withAmountLists } from './single-amounts.ts';
import { retypedSum, sumChange } from './sums.ts';

const invalid = (message: string): MinutebookError => new MinutebookError('bad_args', message);

/** For all edits but undo and those of boundaries. Throws `bad_args`. */
export function anchorEdits(source: LaidOutRecord, requested: readonly Edit[], range: MeetingRange | null): Change[] {
  const edits = withAmountLists(requested, source.record);
  const whole = range ?? { from: startOfFile, to: null };
  if (edits.length === 1 && edits[0]?.op === 'review') return [reviewOf(source, whole, edits[0].clear)];
  if (edits.length === 1 && edits[0]?.op === 'clear')
    return [{ op: 'clear', ...whole, seen: seenPages(source.record, source.layout) }];
  if (edits.every((edit) => edit.op === 'release')) return edits.map(({ page }) => releaseChange(source, page, whole));
  if (edits.every(isMaskEdit)) return edits.map((edit) => maskChange(source, edit));
  let segmented: Segmented | undefined;
  const lazySegmented = (): Segmented => {
    segmented ??= segment(prepareText(source.layout, { isSaidMinutes: isSaidMinutes(source.record.supplied) }));
    return segmented;
  };
  const [only] = edits;
  if (edits.length === 1 && only?.op === 'count' && only.value !== undefined)
    return retypedSum(source, only, only.value, lazySegmented);
  const verdicts = edits.map((edit) => sumChange(source, edit, lazySegmented));
  const selectedPeople: Span[] = [];
  const secondary = new Map(secondaryFacts(source.record).map((fact) => [fact.pointer, fact]));
  // Like the other meeting fields, these also have their name as an id.
  for (const fact of [...secondary.values()]) if (isSecondaryField(fact.role)) secondary.set(fact.role, fact);
  const deleted = edits.flatMap((edit) =>
    edit.op === 'delete' && !secondary.has(edit.fact) ? findFact(source.record, edit.fact).id : [],
  );
  const changes = edits.flatMap((edit, i): Change[] => {
    if (verdicts[i]) return [verdicts[i]];
    if ('fact' in edit) {
      const fact = secondary.get(edit.fact);
      return fact ? [secondaryChange(source, fact, edit)] : changesTo(source, findFact(source.record, edit.fact), edit);
    }
    if (edit.op === 'decide') return decisionOn(source, edit);
    if (edit.op === 'dismiss') return [issueDismissal(source, edit.issue)];
    if (edit.op === 'dismiss-suggestion') {
      const anchors = anchorsOf(source.layout, [selectedSpan(source.layout, edit.selection)]);
      return [{ op: 'dismiss', role: edit.role, anchors }];
    }
    if (edit.op !== 'add' && edit.op !== 'split') throw invalid(`Send the edit "${edit.op}" in a request of its own.`);
    const { role, values } = edit.op === 'add' ? edit : ({ role: 'heading', values: undefined } as const);
    checkValues(role, values);
    const span = selectedSpan(source.layout, edit.selection);
    if (role === 'attendee') selectedPeople.push(span);
    return additions(source, role, span, values, lazySegmented);
  });
  const added = new Set(changes.map((change) => change.op === 'add' && change.role));
  if (source.record.items.length === 0 && !added.has('heading') && (added.has('decision') || added.has('vote')))
    throw invalid('A decision or vote belongs to an item, and this meeting has none. Add a heading first.');
  const kept = source.record.attendance.filter(({ id }) => !deleted.includes(id));
  const displaced = selectedPeople
    .flatMap((span) => displacedBy(lazySegmented(), kept, span))
    .filter(({ span }) => sharedLength([span], selectedPeople) === 0);
  return [
    ...changes,
    ...displaced.flatMap(({ span, values }) => additions(source, 'attendee', span, values, lazySegmented)),
  ];
}

/** Where the changes are made, which decides their meeting if a boundary is added later. */
export function positionOf(
  { layout }: LaidOutRecord,
  [first]: readonly Change[],
  range: MeetingRange | null,
): Position {
  if (layout.lines.length === 0) return range?.from ?? startOfFile;
  if (first?.op === 'mask' && first.lines[0]) return first.lines[0].at;
  const anchor =
    first && 'anchors' in first
      ? (first.anchors[0] ?? (first.op === 'sum' ? first.decision?.[0] : undefined))
      : undefined;
  return positionAt(layout, (anchor && resolveAnchor(layout, anchor)?.start) ?? 0);
}

function additions(
  { layout }: LaidOutRecord,
  role: FactRole,
  selected: Span,
  values: FactValues | undefined,
  segmented: () => Segmented,
): Change[] {
  const isName = isMeetingField(role) ? isTextField(role) : role === 'attendee' || role === 'attachment';
  const span = isName ? withoutPunctuation(layout.text, selected) : selected;
  if (isMeetingField(role)) {
    const value = values?.value ?? valuesIn(segmented(), role, span)[0]?.value;
    if (value === undefined)
      throw invalid(`The selection has no unambiguous ${role === 'date' ? 'date' : 'time'}. Type the value instead.`);
    return [{ op: 'add', role, anchors: anchorsOf(layout, [span]), values: { value } }];
  }
  if (role === 'heading' && span.end > layout.bodyEnd)
    throw invalid('A running header or footer cannot start an item. Select a line of the body, and change its title.');
  const spans = role === 'attendee' && values?.name === undefined ? peopleIn(segmented(), span) : [span];
  return spans.map((each) => ({ op: 'add', role, anchors: anchorsOf(layout, [each]), values }));
}

function changesTo(source: LaidOutRecord, fact: RecordFact, edit: Extract<Edit, { fact: string }>): Change[] {
  if (edit.op === 'close' || edit.op === 'open') {
    if (fact.role !== 'heading' && fact.role !== 'attachment')
      throw invalid('Only an item or attachment can be closed or made public.');
    if (edit.op === 'open' && edit.onward) return openingsFrom(source, fact);
    const subItems = source.record.items
      .filter(({ parent }) => edit.op === 'close' && parent === fact.id)
      .map(({ id }) => findFact(source.record, id));
    return [fact, ...subItems]
      .flatMap((each) => accessTargets(source, each))
      .map((target) => ({ op: edit.op, ...target }));
  }
  const target = { ...factTarget(source, fact), before: fact.values };
  if (edit.op === 'merge' && (fact.role !== 'heading' || fact.pointer === '/items/0'))
    throw invalid('Only an item that follows another can be merged into it.');
  if (edit.op === 'accept' && Object.keys(fact.values).length > 0) {
    // An empty list stays open, so that a later correction of the text or outcome can fill it.
    const seen = Object.entries(fact.values).filter(([, value]) => !Array.isArray(value) || value.length > 0);
    return [{ op: 'set', ...target, values: Object.fromEntries(seen) }];
  }
  if (edit.op !== 'set') return [{ op: 'delete', ...target }];
  if (Object.keys(edit.values).length === 0) throw invalid('Give at least one value to set.');
  checkValues(fact.role, edit.values);
  const decision = source.record.items.flatMap(({ decisions }) => decisions).find(({ id }) => id === fact.id);
  if (edit.values.topic && decision && (edit.values.kind ?? kindOf(decision)) !== 'business')
    throw invalid('Only a decision of business has a topic. Set its kind to business, or leave the topic out.');
  return [{ op: 'set', ...target, values: edit.values }];
}

function secondaryChange({ record, layout }: LaidOutRecord, fact: SecondaryFact, edit: Edit): Change {
  const { role, values: before } = fact;
  const change = { op: 'secondary', role, anchors: anchorsOf(layout, fact.evidence), before } as const;
  if (edit.op === 'delete') return change;
  if (edit.op === 'accept') return Object.keys(before).length > 0 ? { ...change, values: before } : change;
  if (edit.op !== 'set') throw invalid(`${fact.pointer} can only be set, accepted or deleted.`);
  const { values } = edit;
  if (Object.keys(values).length === 0) throw invalid('Give at least one value to set.');
  checkValues(role, values);
  if (values.person && !record.attendance.some(({ name }) => name === values.person))
    throw invalid(`No attendee is called "${values.person}". Choose an attendee, or add this person first.`);
  if (role === 'change' && values.itemNumber && !record.items.some(({ number }) => number === values.itemNumber))
    throw invalid(`No item has the number "${values.itemNumber}". Give the number that its heading has.`);
  return { ...change, values };
}

function openingsFrom(source: LaidOutRecord, { id, role }: RecordFact): Change[] {
  const { record, layout } = source;
  const closures = closuresOf(record, layout.text);
  if (role !== 'heading' || !withheldItems(record, closures).has(id))
    throw invalid(`${id} is not a withheld item. Choose the first withheld item that was dealt with in public.`);
  return withheldOnward(record, closures, id)
    .flatMap((each) => accessTargets(source, findFact(record, each)))
    .map((target) => ({ op: 'open', ...target }));
}

/** Gives ordinary changes, which hold whatever either reader says later. */
function decisionOn(source: LaidOutRecord, { dispute: id, reading }: Extract<Edit, { op: 'decide' }>): Change[] {
  const dispute = source.record.disputes?.find((each) => each.id === id);
  if (!dispute?.readings)
    throw invalid(
      `The record has no dispute ${JSON.stringify(id)}. \`minutebook corrections disputes ID\` lists them.`,
    );
  const { fact, readings } = dispute;
  const values = readings[reading];
  if (fact !== null)
    return changesTo(
      source,
      findFact(source.record, fact),
      values ? { op: 'set', fact, values } : { op: 'delete', fact },
    );
  const target = { ...factTarget(source, dispute), before: readings.tagger };
  return [values ? { op: 'add', ...target, values } : { op: 'delete', ...target }];
}

function checkValues(
  role: FactRole | SecondaryRole,
  values: object | undefined,
): asserts values is FactValues | undefined {
  const schema = { ...valuesByRole, ...valuesBySecondaryRole }[role];
  const [issue] = schema.partial().safeParse(values ?? {}).error?.issues ?? [];
  if (issue?.code === 'unrecognized_keys')
    throw invalid(`This ${role} has no "${issue.keys[0]}". You can set: ${Object.keys(schema.shape).join(', ')}.`);
  if (issue) throw invalid(`${issue.message}.`);
  if (role === 'date' && values && 'value' in values) checkYear(values.value);
}

function reviewOf(source: LaidOutRecord, range: MeetingRange, clears = false): Change {
  const facts = recordFacts(source.record).filter(({ values }) => Object.keys(values).length > 0);
  return {
    op: 'review',
    ...range,
    facts: facts.map((fact) => ({ ...factTarget(source, fact), values: fact.values })),
    closed: facts.filter(({ isClosed }) => isClosed).flatMap((fact) => accessTargets(source, fact)),
    ...(clears ? { seen: seenPages(source.record, source.layout) } : { clear: false }),
  };
}
