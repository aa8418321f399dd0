// Suggests masks for what the public can still read: contact details, and people in sensitive matters.

import { byStart, sharedLength } from '#extractors/annotations/spans.ts';
import { findWords } from '#extractors/annotators/model/pointers.ts';
import { answeredPersons } from '#extractors/annotators/model/private-persons.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { contactsIn } from '#extractors/privacy/masks/contacts.ts';
import { residentsAddresses } from '#extractors/privacy/masks/home-addresses.ts';
import { covers } from '#extractors/privacy/masks/matches.ts';
import { closedPassages } from '#extractors/privacy/publication/clearance.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { withoutWording } from '#pipeline/public/wording.ts';
import type { LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import { isDismissed } from '#pipeline/store/edits/dismissals.ts';
import { readAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import type { MaskSuggestion, MaskSuggestionList, PersonToProtect, PrivatePerson } from '#schemas/edits/masks.ts';
import { contactId, undecidedAmong } from './contacts.ts';
import { peopleToProtect } from './people.ts';
import { findCorrections, withLayout } from './state.ts';

/** An outdated record has none. */
async function readMaskSuggestions(store: Store, state: CorrectionState): Promise<MaskSuggestionList> {
  const isAlreadyPublic = (await readAnswer(store, state.record.file.sha256)) === 'already-public';
  const record = isAlreadyPublic ? await withoutWording(store, state.record) : state.record;
  const source = await withLayout(store, { ...state, record });
  if (source === null) return { textSha256: null, suggestions: [], sensitiveNames: [], people: [] };
  const { textSha256 } = state.record.extraction;
  const pointed = answeredPersons(source.layout, (await readMeeting(store, state.id)).inputs);
  const { people, sensitiveNames } = peopleToProtect(source, pointed);
  const further = privatePersons(source, pointed).filter(
    ({ text }) => !sensitiveNames.some((name) => name.text === text),
  );
  // A model's name may be public only in a running header, or outside the closed item that tells of the matter.
  const rest = further.filter(
    ({ text }) => !people.some((person) => [person, ...person.parts].some((each) => each.text.includes(text))),
  );
  return {
    textSha256,
    suggestions: await unanswered(store, source, people),
    sensitiveNames,
    people: [...people, ...rest.map(nameAlone)],
    ...(further.length > 0 && { privatePersons: further }),
  };
}

/** By id or unique id prefix. Throws `conflict` for an outdated record. */
export async function findMaskSuggestions(store: Store, prefix: string): Promise<MaskSuggestionList> {
  const list = await readMaskSuggestions(store, await findCorrections(store, prefix));
  if (list.textSha256 !== null) return list;
  throw new MinutebookError('conflict', 'The record is from an older version. Run `minutebook upgrade`.');
}

function nameAlone(person: PrivatePerson): PersonToProtect {
  const { text, selection } = person;
  return { ...person, subject: null, cue: null, parts: [{ kind: 'name', text, selection, everywhere: true }] };
}

/** One for each name that a model pointed out, at its first public mention. */
function privatePersons({ record, layout }: LaidOutRecord, pointed: readonly Span[]): PrivatePerson[] {
  if (pointed.length === 0 || isClosedDocument(record, record.closures ?? [])) return [];
  const { masks = [], dismissedSuggestions = [] } = record.review ?? {};
  const hidden = [...masks, ...closedPassages(record, layout)];
  const dismissed = dismissedSuggestions.filter(({ role }) => role === 'mask');
  return [...new Set(pointed.map((span) => sliceOf(layout.text, span)))].flatMap((text) => {
    const places = findWords(layout, { start: 0, end: layout.text.length }, text);
    const selection = places.find((place) => sharedLength([place], hidden) === 0);
    if (!selection || sharedLength(places, dismissed) > 0) return [];
    return { selection, text, evidence: evidenceOf(layout, selection, 'suggestion') };
  });
}

/** One for each address or number, however often it is printed. */
export function maskSuggestions({ record, layout }: LaidOutRecord): MaskSuggestion[] {
  const closed = closedPassages(record, layout);
  const isClosed = (contact: Span): boolean => closed.some((span) => covers(span, contact));
  const homes = residentsAddresses(record, layout.text).map(({ start, end }) => ({
    kind: 'address' as const,
    start,
    end,
  }));
  const found = [...contactsIn(layout.text, record.language, layout.lines), ...homes].sort(byStart);
  return undecidedAmong(found, record, layout.text, isClosed).map((contact) => {
    const { kind, ...selection } = contact;
    const [text, evidence] = [sliceOf(layout.text, contact), evidenceOf(layout, contact, 'suggestion')];
    return { kind, selection, text, evidence };
  });
}

/** An answer for the whole archive does not apply within a sentence about a person's circumstances. */
async function unanswered(
  store: Store,
  source: LaidOutRecord,
  people: readonly PersonToProtect[],
): Promise<MaskSuggestion[]> {
  const { record, layout } = source;
  const listed = people.flatMap(({ parts }) => parts.flatMap(({ kind, text }) => (kind === 'address' ? text : [])));
  const suggestions = maskSuggestions(source).filter(({ text }) => !listed.includes(text));
  const isAnswered = await Promise.all(suggestions.map(({ text }) => isDismissed(store, contactId(text))));
  if (!isAnswered.includes(true)) return suggestions;
  const sentences = people.flatMap(({ parts }) =>
    parts.flatMap((part) => (part.kind === 'sentence' ? part.selection : [])),
  );
  const personal = contactsIn(layout.text, record.language, layout.lines)
    .filter((contact) => sharedLength([contact], sentences) > 0)
    .map((contact) => contactId(sliceOf(layout.text, contact)));
  return suggestions.filter(({ text }, i) => !isAnswered[i] || personal.includes(contactId(text)));
}
