// The commands that settle doubts with one key, and those that mark several facts.
import { hull } from '#extractors/annotations/spans.ts';
import { masksFor } from '#extractors/privacy/masks/protection.ts';
import { isDismissible } from '#extractors/validation/dismissals.ts';
import type { Edit, FactValues } from '#schemas/edits/correction.ts';
import { selectedFacts, toggled } from '../cursor.ts';
import { choicesOf } from '../facts/choices.ts';
import { type Fact, factsOf, passageOf } from '../facts/facts.ts';
import { overlaps } from '../pages/geometry.ts';
import type { Workspace } from '../workspace.ts';
import type { Commands } from './keys.ts';
import { moveOn } from './navigation.ts';

export function checkCommands(workspace: Workspace): Commands {
  const { cursor, editor, listed, tab, facts, doubts } = workspace;
  const selected = selectedFacts(cursor);
  const current = cursor.fact ?? selected.at(-1);
  if (!current || cursor.span) return {};
  const settle = (edits: readonly Edit[]) => (): void => {
    // Each mask is a correction of its own, so that it can be removed alone.
    const masks = edits.filter(({ op }) => op === 'mask' || op === 'dismiss-mask');
    if (edits.length > masks.length) editor.save(edits.filter((edit) => !masks.includes(edit)));
    for (const edit of masks) editor.save(edit);
    moveOn(workspace);
  };
  const opening = current.issue?.code === 'SEVERAL_MEETINGS' && passageOf(current);
  const dismissals = selected.flatMap(dismissalOf);
  const isAlike = ({ kind, issue, suggestion, contact, dispute }: Fact): boolean =>
    !dispute === !current.dispute &&
    kind === current.kind &&
    issue?.code === current.issue?.code &&
    !(suggestion ?? contact) === !(current.suggestion ?? current.contact);
  return {
    accept: () => {
      for (const { contact } of selected) if (contact && 'parts' in contact) editor.save(masksFor(contact));
      settle(selected.flatMap(acceptanceOf))();
    },
    dismiss: dismissals.length === selected.length && settle(dismissals),
    mark: () => cursor.mark(toggled(cursor.marked, current)),
    markAll: () =>
      cursor.mark([
        ...cursor.marked,
        ...(tab === 'check' ? facts.filter((fact) => doubts.has(fact)) : listed).filter(isAlike),
      ]),
    ...(opening && { newMeeting: () => editor.save({ op: 'add-boundary', selection: opening }) }),
    unmark: cursor.marked.length > 0 && (() => cursor.mark([])),
    ...(selected.every(({ dispute }) => dispute)
      ? {
          takeModel: settle(selected.flatMap((fact) => decisionFor('model', fact))),
          takeTagger: settle(selected.flatMap((fact) => decisionFor('tagger', fact))),
        }
      : choiceCommands(workspace, selected)),
  };
}

function decisionFor(reading: 'model' | 'tagger', { dispute }: Pick<Fact, 'dispute'>): Edit[] {
  return dispute ? [{ op: 'decide', dispute: dispute.id, reading }] : [];
}

/** Accepting a question such as "Missed vote?" adds the fact. Accepting another issue dismisses it. */
function acceptanceOf(fact: Fact): Edit[] {
  const { issue, suggestion, values, confirmer, pointer } = fact;
  // The masks of a person are saved together, apart from these edits.
  if (fact.contact)
    return 'parts' in fact.contact ? [] : [{ op: 'mask', selection: fact.contact.selection, everywhere: true }];
  if (fact.doubtfulMatch) return [{ op: 'mask', selection: hull([fact.doubtfulMatch]) }];
  if (suggestion) return fact.dispute ? decisionFor('tagger', fact) : [editOf(fact, {})];
  if (!issue) return values && (!confirmer || fact.dispute) ? [{ op: 'accept', fact: pointer }] : [];
  const role = issue.code === 'VOTE_UNEXPLAINED' ? 'vote' : issue.code === 'DECISION_UNEXPLAINED' && 'decision';
  const selection = passageOf(fact);
  return role && selection ? [{ op: 'add', role, selection }] : dismissalOf(fact);
}

export function dismissalOf({ issue, suggestion, contact, doubtfulMatch, dispute, pointer }: Fact): Edit[] {
  if (suggestion && dispute) return decisionFor('model', { dispute });
  if (doubtfulMatch) return [{ op: 'dismiss-mask', selection: hull([doubtfulMatch]) }];
  if (contact) return [{ op: 'dismiss-mask', selection: contact.selection }];
  if (suggestion) return [{ op: 'dismiss-suggestion', role: suggestion.role, selection: suggestion.selection }];
  return issue && !issue.dismissed && isDismissible(issue) ? [{ op: 'dismiss', issue: pointer }] : [];
}

function editOf({ suggestion, pointer }: Fact, values: FactValues): Edit {
  return suggestion
    ? { op: 'add', role: suggestion.role, selection: suggestion.selection, values: { ...suggestion.values, ...values } }
    : { op: 'set', fact: pointer, values };
}

/** The selection stays, because an attendee may need both a status and a role. */
function choiceCommands({ cursor, editor }: Workspace, selected: readonly Fact[]): Commands {
  const [first] = selected;
  if (!first || selected.some(({ kind }) => kind !== first.kind)) return {};
  const suggested = cursor.fact?.suggestion;
  const choose = (values: FactValues) => (): void => {
    cursor.mark([]);
    editor.save(
      selected.map((fact) => editOf(fact, values)),
      ({ record }) => {
        if (!suggested || !selected.some(({ suggestion }) => suggestion === suggested)) return;
        cursor.follow(
          factsOf(record).find(
            ({ kind, evidence }) => kind === suggested.role && evidence.some((at) => overlaps(at, suggested.selection)),
          ),
        );
      },
    );
  };
  return Object.fromEntries((choicesOf[first.kind] ?? []).map((values, i) => [`choice${i + 1}`, choose(values)]));
}
