// Lists the people to protect in a meeting, with what the public can still read about each.

import { byStart, disjoint, hull, sharedLength } from '#extractors/annotations/spans.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { nameWordsIn } from '#extractors/privacy/masks/spellings.ts';
import { type ExposedPerson, exposedPeople, type Matter } from '#extractors/privacy/masks/subjects.ts';
import { closedPassages } from '#extractors/privacy/publication/clearance.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import { type PersonToProtect, type SensitiveName, sensitiveSubject } from '#schemas/edits/masks.ts';

export interface People {
  readonly people: PersonToProtect[];
  /** One for each name in an item. */
  readonly sensitiveNames: SensitiveName[];
}

/** Gives the first word of a span that the public can read. */
type FirstPublic = (span: Span) => Span | undefined;

/** A person is settled once their sentences are masked or closed, or they are dismissed. `pointed` are a model's names. */
export function peopleToProtect(source: LaidOutRecord, pointed: readonly Span[] = []): People {
  const { record, layout } = source;
  const exposed = isClosedDocument(record, record.closures ?? []) ? [] : exposedPeople(record, layout.text, pointed);
  if (exposed.length === 0) return { people: [], sensitiveNames: [] };
  const { masks = [], dismissedSuggestions = [] } = record.review ?? {};
  const hidden = [...masks, ...closedPassages(record, layout)];
  const dismissed = dismissedSuggestions.filter(({ role }) => role === 'mask');
  const firstPublic: FirstPublic = (span) =>
    nameWordsIn(sliceOf(layout.text, span))
      .map(({ start, end }) => ({ start: span.start + start, end: span.start + end }))
      .find((word) => sharedLength([word], hidden) === 0);
  const pending = exposed.flatMap((person) => {
    const matters = person.matters.filter(({ sentence }) => firstPublic(sentence));
    const suggestion = suggestionFor(source, { ...person, matters }, firstPublic, hidden);
    if (!suggestion || sharedLength([...person.names, ...person.matters, suggestion.selection], dismissed) > 0)
      return [];
    const named = matters.filter((matter) => sharedLength([matter], person.names) > 0 && firstPublic(matter));
    return { suggestion, named };
  });
  return {
    people: pending.map(({ suggestion }) => suggestion),
    sensitiveNames: pending
      .flatMap(({ named }) => sensitiveNamesOf(source, named))
      .sort((a, b) => byStart(a.selection, b.selection)),
  };
}

function suggestionFor(
  { layout }: LaidOutRecord,
  { names, addresses, matters }: ExposedPerson,
  firstPublic: FirstPublic,
  hidden: readonly Span[],
): PersonToProtect | null {
  const matter = matters.find(({ cue }) => cue) ?? matters[0];
  if (!matter) return null;
  const sentences = disjoint(matters.map(({ sentence }) => sentence)).sort(byStart);
  const part = (kind: 'name' | 'address' | 'sentence', span: Span, everywhere: boolean) => ({
    kind,
    text: sliceOf(layout.text, span),
    selection: hull([span]),
    everywhere,
  });
  const [fullName] = names;
  const publicNames = disjoint(names).filter(firstPublic);
  const publicAddresses = disjoint(addresses).filter(firstPublic);
  // A mask on the full name leaves a lone given name public, and asks about a lone surname.
  const otherForms = publicNames.filter(
    (name) =>
      fullName && sliceOf(layout.text, name) !== sliceOf(layout.text, fullName) && !sharedLength([name], sentences),
  );
  const parts = [
    ...(fullName && publicNames.length > 0 ? [part('name', fullName, true)] : []),
    ...otherForms.map((name) => part('name', name, false)),
    ...publicAddresses.map((address) => part('address', address, address.hasStreet)),
    ...sentences.map((sentence) => part('sentence', sentence, false)),
  ];
  // Dismissing a span releases the doubtful matches in it, so this one must have nothing that is hidden.
  const selection = [matter, ...publicNames].find((span) => sharedLength([span], hidden) === 0);
  return {
    text: sliceOf(layout.text, fullName ?? matter),
    subject: matter.cue?.meaning ?? null,
    cue: matter.cue && sliceOf(layout.text, matter.cue),
    selection: hull([selection ?? firstPublic(matter.sentence) ?? matter]),
    evidence: sentences.flatMap((sentence) => evidenceOf(layout, sentence, 'suggestion')),
    parts: parts.filter(
      (each, i) =>
        !each.everywhere || parts.findIndex(({ text, kind }) => text === each.text && kind === each.kind) === i,
    ),
  };
}

function sensitiveNamesOf({ layout }: LaidOutRecord, matters: readonly Matter[]): SensitiveName[] {
  const names = matters.flatMap(({ start, end, cue, item }): SensitiveName[] => {
    const [subject, selection] = [sensitiveSubject.safeParse(cue?.meaning).data, { start, end }];
    if (!cue || !subject) return [];
    const [text, evidence] = [sliceOf(layout.text, selection), evidenceOf(layout, selection, 'suggestion')];
    return [{ subject, cue: sliceOf(layout.text, cue), item, selection, text, evidence }];
  });
  return names.filter((name, i) => names.findIndex(({ item }) => item === name.item) === i);
}
