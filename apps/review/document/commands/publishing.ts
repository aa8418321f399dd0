// The commands that mask text and clear a document for publication.
import { isCleared } from '#pipeline/public/clearance.ts';
import { selectedFacts } from '../cursor.ts';
import { passageOf } from '../facts/facts.ts';
import type { Workspace } from '../workspace.ts';
import { finishDocument } from './finishing.ts';
import type { Commands } from './keys.ts';

export function publishingCommands(workspace: Workspace): Commands {
  const { cursor, editor, record, standing, view } = workspace;
  const selected = cursor.span ? [] : selectedFacts(cursor);
  const [only] = selected.length === 1 ? selected : [];
  const selection = cursor.span ?? (only && !only.mask && !only.issue ? passageOf(only) : null);
  const mask = (everywhere: boolean): Commands['mask'] =>
    selection !== null &&
    view.text !== null &&
    (() =>
      editor.save({ op: 'mask', selection, everywhere }, ({ corrections }) => {
        if (workspace.tab !== 'check') workspace.setTab('facts');
        cursor.follow({ key: `mask-${corrections.at(-1)?.number}` });
      }));
  const name = cursor.span
    ? (view.text?.text.slice(cursor.span.start, cursor.span.end) ?? '')
    : only?.kind === 'mask' || only?.kind === 'attendee'
      ? only.text
      : '';
  const numbers = selected.flatMap((fact) => fact.mask?.number ?? []);
  const unmask = (): void => {
    cursor.mark([]);
    for (const number of numbers) editor.save({ op: 'undo', number });
  };
  // A key must not approve contact details or changed words unseen. The dialog lists them.
  const hasNews = record.review?.clearance === 'lapsed' || workspace.facts.some(({ contact }) => contact);
  const ask = hasNews && standing.state === 'waiting' && (() => workspace.setFinishing(true));
  return {
    mask: mask(false),
    maskEverywhere: mask(true),
    maskArchive: () => workspace.setArchiveMask(name.replaceAll(/\s+/gu, ' ')),
    unmask: numbers.length > 0 && numbers.length === selected.length && unmask,
    clear: (standing.state === 'waiting' || !isCleared(record)) && (ask || (() => editor.save({ op: 'clear' }))),
    clearNext: ask || (() => finishDocument(workspace, ['clear'])),
  };
}
