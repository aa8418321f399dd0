// The commands that move around a document without changing it.
import { navigate } from 'wouter/use-browser-location';
import { type Fact, isPassage, needsCheck } from '../facts/facts.ts';
import { linkTo } from '../links.ts';
import { type Direction, spanOf, type Unit, unitAt } from '../pages/selection.ts';
import { startingSelection } from '../pages/text-keys.ts';
import type { Workspace } from '../workspace.ts';
import type { Commands } from './keys.ts';

const zoomStep = 1.25;

export function navigationCommands(workspace: Workspace): Commands {
  const { cursor, record } = workspace;
  const [previous, next] = [adjacentMeeting(workspace, -1), adjacentMeeting(workspace, 1)];
  const link = linkTo(record.id, cursor);
  return {
    nextFact: () => stepFact(workspace, 1),
    previousFact: () => stepFact(workspace, -1),
    nextCheck: () => stepFact(workspace, 1, needsCheck),
    previousCheck: () => stepFact(workspace, -1, needsCheck),
    nextMeeting: next !== null && (() => navigate(next)),
    previousMeeting: previous !== null && (() => navigate(previous)),
    // Without HTTPS there is no clipboard, but the address bar has the same link.
    copyLink:
      isSecureContext && (() => navigator.clipboard.writeText(origin + link).then(() => workspace.setCopiedLink(link))),
    help: () => workspace.setHelpOpen(true),
  };
}

export function pageCommands(workspace: Workspace): Commands {
  const { view, cursor, listRef } = workspace;
  const { text } = view;
  const select = (unit: Unit) => (): void => {
    const selection = startingSelection(workspace);
    view.scrollRef.current?.focus();
    if (!selection || !text) return;
    const { start, end } = spanOf(selection);
    cursor.selectText({ anchor: unitAt(text, unit, start), head: unitAt(text, unit, end - 1) });
  };
  return {
    zoomIn: () => view.setZoom(view.zoom * zoomStep),
    zoomOut: () => view.setZoom(view.zoom / zoomStep),
    fitWidth: () => view.setZoom(1),
    rotate: view.rotate,
    preview: () => workspace.setPreviewOpen(true),
    selectText: text && select('word'),
    sentence: text && select('sentence'),
    paragraph: text && select('paragraph'),
    find:
      text &&
      (() => {
        view.findRef.current?.focus();
        view.findRef.current?.select();
      }),
    leaveText() {
      cursor.selectFact(cursor.fact ?? factBeforeSelection(workspace), { scroll: false });
      listRef.current?.focus();
    },
  };
}

export function stepFact(workspace: Workspace, direction: Direction, isWanted = (_: Fact): boolean => true): void {
  const { listed, cursor, tab } = workspace;
  const from = cursor.fact ?? factBeforeSelection(workspace);
  const index = from ? listed.indexOf(from) : -1;
  const candidates = direction > 0 ? listed.slice(index + 1) : listed.slice(0, index + (cursor.fact ? 0 : 1)).reverse();
  const next = candidates.find(isWanted);
  if (next) cursor.selectFact(next);
  if (tab !== 'check') workspace.setTab('facts');
  workspace.listRef.current?.focus();
}

function factBeforeSelection({ listed, cursor: { span } }: Workspace): Fact | undefined {
  const startOf = ({ evidence }: Fact): number => evidence[0]?.start ?? Infinity;
  return listed
    .filter((fact) => span && (!fact.issue || isPassage(fact)) && startOf(fact) <= span.start)
    .sort((a, b) => startOf(a) - startOf(b))
    .at(-1);
}

/** The link to the previous or next meeting of the file. */
export function adjacentMeeting({ meetings, record }: Workspace, direction: Direction): string | null {
  const meeting = meetings[meetings.findIndex(({ id }) => id === record.id) + direction];
  return meeting ? `/documents/${meeting.id}` : null;
}
