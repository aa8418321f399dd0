// The commands that correct a document.
import type { Edit, FactRole } from '../../../../schemas/correction.ts';
import { factAt, factsOf, isPassage, meetingFields, passageOf } from '../facts/facts.ts';
import { overlaps } from '../pages/geometry.ts';
import type { Workspace } from '../workspace.ts';
import type { Commands } from './keys.ts';
import { adjacentMeeting } from './navigation.ts';

const roles: readonly FactRole[] = ['heading', 'decision', 'vote', 'attendee', 'attachment', ...meetingFields];

export function correctionCommands(workspace: Workspace): Commands {
  const { editor, state } = workspace;
  return {
    ...textCommands(workspace),
    ...factCommands(workspace),
    undo: (state.undoable !== null || editor.isSaving) && (() => editor.save({ op: 'undo' })),
    review: state.status !== 'reviewed' && (() => editor.save({ op: 'review' })),
    joinPrevious:
      adjacentMeeting(workspace, -1) !== null && (() => editor.save({ op: 'remove-boundary', edge: 'start' })),
  };
}

/** They act on the selected text, or on a selected passage that no fact explains. */
function textCommands(workspace: Workspace): Commands {
  const { cursor, editor, view, tab } = workspace;
  const selection = cursor.span ?? (cursor.fact && isPassage(cursor.fact) ? passageOf(cursor.fact) : null);
  if (selection === null || view.text === null) return {};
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
    split: add({ op: 'split', selection }, 'heading'),
    newMeeting: setBoundary({ op: 'add-boundary', selection }),
    moveStart:
      adjacentMeeting(workspace, -1) !== null && setBoundary({ op: 'move-boundary', edge: 'start', selection }),
    moveEnd: adjacentMeeting(workspace, 1) !== null && setBoundary({ op: 'move-boundary', edge: 'end', selection }),
  };
}

function factCommands({ cursor, editor, facts, listed, withheld, setEditing }: Workspace): Commands {
  const selected = cursor.fact;
  if (!selected || cursor.span || isPassage(selected)) return {};
  const fact = selected.issue ? factAt(facts, selected.issue.path) : selected;
  if (!fact?.values) return {};
  const edit = (): void => {
    cursor.selectFact(fact, { scroll: fact !== selected });
    setEditing(fact.key);
  };
  if (fact !== selected) return { edit };
  const remove = (op: 'delete' | 'merge') => (): void =>
    editor.save({ op, fact: fact.pointer }, ({ record }) => {
      const remaining = new Set(factsOf(record).map(({ key }) => key));
      const isKept = ({ key }: { key: string }): boolean => remaining.has(key);
      cursor.follow(listed.slice(listed.indexOf(fact)).find(isKept) ?? listed.findLast(isKept));
    });
  const isItem = fact.kind === 'heading';
  const reason = isItem ? withheld.get(fact.item?.id ?? '') : undefined;
  const isClosed = isItem ? reason !== undefined : fact.isClosed;
  return {
    edit,
    delete: (fact.text !== '' || fact.group !== 'meeting') && remove('delete'),
    merge: isItem && fact.pointer !== '/items/0' && remove('merge'),
    close:
      (isClosed === false || reason === 'possibly-closed') && (() => editor.save({ op: 'close', fact: fact.pointer })),
    open: isClosed && (() => editor.save({ op: 'open', fact: fact.pointer })),
  };
}
