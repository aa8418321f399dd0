// Clears several documents for publication, withdraws their clearances or releases their pages, after a confirmation.

import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { isCleared } from '#pipeline/public/clearance.ts';
import { recordedObstacle, suggestedObstacle } from '#pipeline/public/obstacles.ts';
import { uncheckedText } from '#pipeline/public/unchecked-text.ts';
import type { CorrectionState, Edit } from '#schemas/edits/correction.ts';
import type { MaskSuggestionList } from '#schemas/edits/masks.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import { api } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { ProgressBar } from '../teach/progress.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Reason } from '../ui/failure.tsx';
import { messages } from './messages.ts';

export interface Selected {
  readonly id: string;
  readonly file: string;
  readonly publicationAnswer: PublicationAnswer | null;
  readonly name: string;
  readonly date: string | null;
  /** As it was listed. A document that has changed since is not cleared, unless it only hides more. */
  readonly revision?: string | undefined;
  readonly reason?: string | undefined;
}

interface ClearProps {
  readonly op: 'clear' | 'withdraw' | 'release';
  readonly documents: readonly Selected[];
  onClose(hasRun: boolean): void;
}

export function ClearDialog({ op, documents, onClose }: ClearProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const [isCareful, setCareful] = useState(true);
  const [results, setResults] = useState<readonly (Selected & { readonly obstacle: string | Error | null })[]>([]);
  const isOpen = useRef(false);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, []);
  const { mutate, isIdle, isPending } = useMutation({
    async mutationFn() {
      for (const selected of documents) {
        if (!isOpen.current) return;
        const obstacle = await { clear, withdraw, release }[op](selected, isCareful).catch((error: Error) => error);
        setResults((earlier) => [...earlier, { ...selected, obstacle }]);
      }
    },
  });
  const left = results.filter(({ obstacle }) => obstacle !== null);
  return (
    <Dialog title={t[op].action(documents.length)} onClose={() => onClose(!isIdle)}>
      <div className="manage stack">
        {isIdle && <p>{t[op].warning}</p>}
        {isIdle && op === 'clear' && (
          <label className="check">
            <input type="checkbox" checked={isCareful} onChange={() => setCareful(!isCareful)} />
            {t.careful}
          </label>
        )}
        {isPending && <ProgressBar label={t.saving} progress={{ done: results.length, total: documents.length }} />}
        {!isIdle && !isPending && <p role="status">{t[op].done(results.length - left.length, documents.length)}</p>}
        {left.map(({ id, name, date, obstacle }) => (
          <p key={id} className="notice warning">
            <Link href={links.document(id)}>{format.meeting(name, date)}</Link>:{' '}
            {obstacle instanceof Error ? <Reason error={obstacle} /> : (t.obstacles[obstacle ?? ''] ?? obstacle)}
          </p>
        ))}
        <div className="row">
          <Button autoFocus onClick={() => onClose(!isIdle)}>
            {isIdle || isPending ? t.cancel : t.done}
          </Button>
          {isIdle && (
            <Button variant="primary" onClick={() => mutate()}>
              {t[op].action(documents.length)}
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}

/** Without a body, it only reads. */
const corrections = (id: string, body?: { revision: string; edits: Edit[] }): Promise<CorrectionState> =>
  api(`/v1/documents/${id}/corrections`, { body });

/** Resolves to the reason why it was left as it is, or null. */
async function clear({ id, revision, reason }: Selected, isCareful: boolean): Promise<string | null> {
  const state = await corrections(id);
  if (isCleared(state.record) && reason !== 'taken-down') return null;
  const suggested = (): Promise<MaskSuggestionList> => api(`/v1/documents/${id}/mask-suggestions`);
  const obstacle = isCareful && (recordedObstacle(state.record) ?? suggestedObstacle(await suggested()));
  if (obstacle) return obstacle;
  const later = state.corrections.filter(({ number }) => number > Number.parseInt(revision ?? '', 10));
  const hidesMore =
    later.length > 0 && later.every(({ changes }) => changes.every(({ op }) => op === 'mask' || op === 'close'));
  await corrections(id, { revision: (!hidesMore && revision) || state.revision, edits: [{ op: 'clear' }] });
  return null;
}

async function release({ id, revision }: Selected): Promise<string | null> {
  const state = await corrections(id);
  const edits = uncheckedText(state.record).map((page): Edit => ({ op: 'release', page }));
  if (edits.length === 0) return 'notText';
  await corrections(id, { revision: revision ?? state.revision, edits });
  return null;
}

/** A review that also cleared is left alone, because undoing it would lose its confirmed facts. */
async function withdraw({ id, publicationAnswer }: Selected): Promise<string | null> {
  if (publicationAnswer === 'already-public') return 'alreadyPublic';
  let state = await corrections(id);
  const clearances = state.corrections.filter((each) => each.state !== 'undone' && each.changes[0]?.op === 'clear');
  for (const { number } of clearances)
    state = await corrections(id, { revision: state.revision, edits: [{ op: 'undo', number }] });
  return isCleared(state.record) ? 'reviewed' : null;
}
