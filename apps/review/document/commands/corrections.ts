// The commands that correct a document.
import { hull } from '#extractors/annotations/spans.ts';
import { partsAt, peopleOf } from '#extractors/languages/names/names.ts';
import { unwrapped } from '#extractors/languages/names/wrapped-names.ts';
import type { Span } from '#extractors/text/span.ts';
import { isTextName } from '#pipeline/readers/formats/file-kind.ts';
import type { Edit, FactRole } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { selectedFacts } from '../cursor.ts';
import { formValues } from '../editing/fact-form.tsx';
import { type Fact, factAt, factsOf, isPassage, meetingFields, passageOf, startOf } from '../facts/facts.ts';
import { overlaps } from '../pages/geometry.ts';
import { type IndexedText, unitAt } from '../pages/selection.ts';
import type { Workspace } from '../workspace.ts';
import { checkCommands, dismissalOf } from './checking.ts';
import { finishDocument } from './finishing.ts';
import type { Commands } from './keys.ts';
import { adjacentMeeting, moveOn } from './navigation.ts';
import { publishingCommands } from './publishing.ts';
import { signersCommand } from './signers.ts';

const roles: readonly FactRole[] = ['heading', 'decision', 'vote', 'attendee', 'attachment', ...meetingFields];

export function correctionCommands(workspace: Workspace): Commands {
  const { editor, state } = workspace;
  return {
    ...textCommands(workspace),
    ...factCommands(workspace),
    ...checkCommands(workspace),
    ...publishingCommands(workspace),
    editLine: lineCommand(workspace),
    readPicture: pictureCommand(workspace),
    signers: signersCommand(workspace),
    finish: () => workspace.setFinishing(true),
    reviewNext: () => finishDocument(workspace, ['review']),
    undo: (state.undoable !== null || editor.isSaving) && (() => undo(workspace)),
    review: state.status !== 'reviewed' && (() => editor.save({ op: 'review', clear: false })),
    joinPrevious:
      adjacentMeeting(workspace, -1) !== null && (() => editor.save({ op: 'remove-boundary', edge: 'start' })),
  };
}

/** The look-alikes of the latest correction were saved after it, so they are taken back first. */
function undo({ editor, offer }: Workspace): void {
  if (offer.batches.length > 0 && !editor.isSaving) offer.undo(offer.batches);
  else editor.save({ op: 'undo' });
}

/** For the first line of the selected text or fact. */
function lineCommand({ cursor, view }: Workspace): Commands['editLine'] {
  const offset = (cursor.span ?? cursor.fact?.evidence[0])?.start ?? -1;
  const line = view.text?.lines.find(({ start, end }) => start <= offset && offset < end);
  return line !== undefined && (() => view.editLine(offset));
}

/** For a page whose text is the PDF's own. */
function pictureCommand({ editor, view, record }: Workspace): Commands['readPicture'] {
  if (isTextName(record.file.name)) return false;
  const page = view.pages.find(({ number }) => number === view.currentPage);
  if (!page || page.textSource === 'ocr' || page.transcription) return false;
  return () => editor.isSaving || editor.save({ op: 'read-picture', page: page.number });
}

/** They act on the selected text, or on a selected passage that no fact explains. */
function textCommands(workspace: Workspace): Commands {
  const { cursor, editor, view, tab } = workspace;
  const selection = cursor.span ?? (cursor.fact && isPassage(cursor.fact) ? passageOf(cursor.fact) : null);
  if (selection === null || view.text === null || cursor.marked.length > 0) return {};
  const add = (edit: Edit, role: FactRole) => (): void =>
    editor.save(edit, ({ record }) => {
      if (tab !== 'check') workspace.setTab('facts');
      cursor.follow(
        factsOf(record).findLast(
          ({ kind, evidence }) => kind === role && evidence.some((at) => overlaps(at, selection)),
        ),
      );
    });
  const setBoundary = (edit: Edit) => (): void => editor.save(edit);
  return {
    ...Object.fromEntries(roles.map((role) => [role, add({ op: 'add', role, selection }, role)])),
    operative: operativeCommand(workspace, selection, view.text.text.slice(selection.start, selection.end)),
    elected: electedCommand(workspace, selection, view.text),
    spending: () =>
      editor.save({ op: 'count', selection }, ({ record }) => cursor.follow(decisionWithSum(record, selection))),
    split: add({ op: 'split', selection }, 'heading'),
    newMeeting: setBoundary({ op: 'add-boundary', selection }),
    moveStart:
      adjacentMeeting(workspace, -1) !== null && setBoundary({ op: 'move-boundary', edge: 'start', selection }),
    moveEnd: adjacentMeeting(workspace, 1) !== null && setBoundary({ op: 'move-boundary', edge: 'end', selection }),
  };
}

function decisionWithSum(record: MinutesRecord, selection: Span): Fact | undefined {
  const facts = factsOf(record);
  const holder = record.items
    .flatMap(({ decisions }) => decisions)
    .find(({ amounts }) => amounts.some(({ evidence }) => evidence?.some((at) => overlaps(at, selection))));
  return facts.find(({ evidence }) => evidence === holder?.evidence) ?? headingAbove(facts, selection);
}

const headingAbove = (facts: readonly Fact[], selection: Span): Fact | undefined =>
  facts.findLast((fact) => fact.kind === 'heading' && fact.item && startOf(fact) <= selection.start);

/** Those of the item that the selection is in. */
function decisionsAround(facts: readonly Fact[], selection: Span): Fact[] {
  const item = headingAbove(facts, selection)?.item;
  return facts.filter((fact) => fact.kind === 'decision' && !fact.suggestion && fact.item === item);
}

/** Adds the selected names to the nearest decision of their item. If it has none, their sentence becomes one. */
function electedCommand({ facts, cursor, editor }: Workspace, selection: Span, text: IndexedText): () => void {
  return () => {
    const found = peopleOf(partsAt(unwrapped(text.text, selection), 0, text.lexicon)).map(({ name }) => name);
    const names = found.length > 0 ? found : [text.text.slice(selection.start, selection.end).replace(/[.,;:]$/, '')];
    const distance = ({ evidence }: Fact): number =>
      Math.min(...evidence.map(({ start, end }) => Math.max(0, start - selection.end, selection.start - end)));
    const nearest = (all: readonly Fact[]): Fact | undefined =>
      decisionsAround(all, selection).sort((one, other) => distance(one) - distance(other))[0];
    const decision = nearest(facts);
    const known = decision?.values?.elected ?? [];
    const added = names.filter((name) => !known.some((person) => person.name === name));
    const elected = [...known, ...added.map((name) => ({ name, office: null }))];
    const sentence = hull([
      selection,
      unitAt(text, 'sentence', selection.start),
      unitAt(text, 'sentence', selection.end - 1),
    ]);
    editor.save(
      decision
        ? { op: 'set', fact: decision.pointer, values: { elected } }
        : { op: 'add', role: 'decision', selection: sentence, values: { outcome: 'elected', elected } },
      ({ record }) => cursor.follow(nearest(factsOf(record))),
    );
  };
}

/** Adds the text to the next decision of its item, or else to the last one. */
function operativeCommand({ facts, cursor, editor }: Workspace, selection: Span, text: string): Commands['operative'] {
  const decisions = decisionsAround(facts, selection);
  const decision = decisions.find((fact) => startOf(fact) >= selection.start) ?? decisions.at(-1);
  if (!decision) return null;
  const others = (decision.values?.operative ?? []).filter(
    (part) => !part.text.includes(text) && !text.includes(part.text),
  );
  const edit: Edit = { op: 'set', fact: decision.pointer, values: { operative: [...others, { text }] } };
  return () => editor.save(edit, () => cursor.follow(decision));
}

function factCommands(workspace: Workspace): Commands {
  const { cursor, editor, facts, listed, withheld, setEditing } = workspace;
  const selected = selectedFacts(cursor);
  const [first] = selected;
  if (!first || cursor.span) return {};
  if (first.issue && selected.length === 1) {
    const fact = isPassage(first) ? undefined : factAt(facts, first.issue.path);
    const edit = (): void => {
      cursor.mark([]);
      cursor.selectFact(fact);
      setEditing(fact?.key ?? null);
    };
    return { edit: fact?.values && edit };
  }
  const stored = selected.filter(({ values, suggestion }) => values && !suggestion);
  const isAll = (test: (fact: Fact) => unknown): boolean => stored.length === selected.length && stored.every(test);
  const editsOf = (op: 'delete' | 'merge' | 'close' | 'open'): Edit[] =>
    stored.map(({ pointer }) => ({ op, fact: pointer }));
  const remove = (): void => {
    editor.save([...editsOf('delete'), ...selected.filter(({ kind }) => kind !== 'mask').flatMap(dismissalOf)]);
    moveOn(workspace);
  };
  const save =
    (op: 'merge' | 'close' | 'open', edits = editsOf(op)) =>
    (): void => {
      cursor.mark([]);
      editor.save(edits, ({ record }) => {
        const remaining = new Set(factsOf(record).map(({ key }) => key));
        const isKept = (fact: Fact): boolean =>
          remaining.has(fact.key) || (!!fact.suggestion && !selected.includes(fact));
        cursor.follow(listed.slice(listed.indexOf(cursor.fact ?? first)).find(isKept) ?? listed.findLast(isKept));
      });
    };
  const reasonOf = ({ kind, item }: Fact): string | undefined =>
    kind === 'heading' ? withheld.get(item?.id ?? '') : undefined;
  const isClosed = (fact: Fact): boolean | undefined =>
    fact.kind === 'heading' ? reasonOf(fact) !== undefined : fact.isClosed;
  const edit = (): void => {
    cursor.mark(cursor.marked);
    cursor.selectFact(first, { scroll: false });
    setEditing(first.key);
  };
  return {
    edit: isAll(({ kind }) => kind === first.kind) && Object.keys(formValues(stored)).length > 0 && edit,
    delete: stored.some(({ text, group }) => text !== '' || group !== 'meeting') && remove,
    merge: isAll(({ kind, pointer }) => kind === 'heading' && pointer !== '/items/0') && save('merge'),
    close:
      isAll((fact) => isClosed(fact) !== undefined) &&
      stored.some((fact) => !isClosed(fact) || reasonOf(fact) === 'possibly-closed') &&
      save('close'),
    open: isAll((fact) => isClosed(fact) !== undefined) && stored.some(isClosed) && save('open'),
    openOnward:
      selected.length === 1 && isAll(reasonOf) && save('open', [{ op: 'open', fact: first.pointer, onward: true }]),
  };
}
