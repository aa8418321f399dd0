// The commands that move around a document without changing it.
import { navigate } from 'wouter/use-browser-location';
import { selectedFacts } from '../cursor.ts';
import { doubtsFrom } from '../facts/doubts.ts';
import { type Fact, isPassage } from '../facts/facts.ts';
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
    nextCheck: () => stepDoubt(workspace, 1),
    previousCheck: () => stepDoubt(workspace, -1),
    optional: workspace.toggleOptional,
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
    transcript: view.toggleTranscript,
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

export function stepFact(workspace: Workspace, direction: Direction): void {
  const { listed, cursor } = workspace;
  const from = cursor.fact ?? factBeforeSelection(workspace);
  const index = from ? listed.indexOf(from) : -1;
  const candidates = direction > 0 ? listed.slice(index + 1) : listed.slice(0, index + (cursor.fact ? 0 : 1)).reverse();
  if (candidates[0]) selectRow(workspace, candidates[0]);
  showList(workspace);
}

/** In the tab of doubts, the row of a folded list stands for all of it. */
export function selectRow({ tab, doubts, cursor }: Workspace, fact: Fact): void {
  const list = doubts.get(fact);
  if (tab === 'check' && list && list !== doubts.get(cursor.fact)) cursor.selectDoubt([list]);
  else cursor.selectFact(fact);
}

/** After the last doubt comes the first. */
function stepDoubt(workspace: Workspace, direction: Direction): void {
  const { facts, doubts, cursor } = workspace;
  const [next] = [cursor.fact, undefined]
    .flatMap((from) => doubtsFrom(facts, doubts, from, direction))
    .filter((list) => list !== doubts.get(cursor.fact));
  if (next) cursor.selectDoubt([next]);
  showList(workspace, next);
}

/** After the selection was settled. It does not start over, because earlier doubts may be settled but not yet saved. */
export function moveOn(workspace: Workspace): void {
  const { facts, doubts, cursor } = workspace;
  const selected = selectedFacts(cursor);
  const current = cursor.fact ?? selected.at(-1);
  // Someone who settles the facts of a doubt one by one goes on with the next of them.
  const own = current ? (doubts.get(current) ?? []) : [];
  const rest = own.slice(current && own.indexOf(current)).map((fact) => [fact]);
  const lists = [...rest, ...doubtsFrom(facts, doubts, current, 1).filter((list) => list !== own)];
  const open = lists.map((list) => list.filter((fact) => !selected.includes(fact)));
  cursor.mark([]);
  const visible = open.flatMap((list) =>
    workspace.tab !== 'check' && isScattered(list) ? list.map((fact) => [fact]) : [list],
  );
  cursor.selectDoubt(visible.filter((list) => list.length > 0));
  showList(workspace);
}

/** Only the tab of doubts shows such facts together. Elsewhere, the next key would change some that are out of sight. */
const isScattered = (doubt: readonly Fact[]): boolean =>
  doubt.some(({ item, issue }) => !issue && item !== doubt[0]?.item);

function showList({ tab, setTab, listRef }: Workspace, doubt: readonly Fact[] = []): void {
  if (tab !== 'check') setTab(isScattered(doubt) ? 'check' : 'facts');
  listRef.current?.focus();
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
