// Selects text with the keyboard while the pages have the focus.
import type { KeyboardEvent } from 'react';
import { passageOf } from '../facts/facts.ts';
import type { Workspace } from '../workspace.ts';
import {
  type Direction,
  extended,
  moved,
  type Selection,
  selectionOf,
  spanOf,
  type Unit,
  unitAt,
} from './selection.ts';

const arrows: Readonly<Record<string, [Unit, Direction]>> = {
  ArrowLeft: ['word', -1],
  ArrowRight: ['word', 1],
  ArrowUp: ['line', -1],
  ArrowDown: ['line', 1],
};

/** The selection, or else the text of the selected fact, or else the first line of the current page. */
export function startingSelection({ cursor, view }: Workspace): Selection | null {
  const span = (cursor.fact && passageOf(cursor.fact)) ?? view.text?.lines.find(({ page }) => page >= view.currentPage);
  return cursor.selection ?? (span ? selectionOf(span) : null);
}

export function selectByKey(event: KeyboardEvent, workspace: Workspace): void {
  const next = event.metaKey || event.ctrlKey ? null : selectionAfter(event, workspace);
  if (next === null) return;
  event.preventDefault();
  workspace.cursor.selectText(next);
}

function selectionAfter({ key, shiftKey, altKey }: KeyboardEvent, workspace: Workspace): Selection | null {
  const { text } = workspace.view;
  const from = startingSelection(workspace);
  if (!text || !from) return null;
  if (key === 'Home' || key === 'End') {
    const line = unitAt(text, 'line', from.head.start);
    const head = unitAt(text, 'word', key === 'Home' ? line.start : line.end - 1);
    return { anchor: shiftKey ? spanOf(from) : head, head };
  }
  const [unit, direction] = arrows[key] ?? [];
  // Alt with the left or right arrow goes through the browser's history.
  if (!unit || !direction || (altKey && unit === 'word')) return null;
  if (!workspace.cursor.selection && !workspace.cursor.fact) return from;
  return (shiftKey ? extended : moved)(text, from, altKey ? 'paragraph' : unit, direction);
}
