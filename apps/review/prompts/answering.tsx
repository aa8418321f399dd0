// The steps of answering a recurring prompt: its places, the answer, and what became of it.
import { type ReactNode, useState } from 'react';
import type { Opening, Prompt } from '#schemas/edits/prompts.ts';
import { ArchiveMasks } from '../document/archive-masks.tsx';
import { useMessages } from '../frame/language.tsx';
import { byMeeting, newBatchId, useBatch } from '../look-alikes/batch.ts';
import { BatchStatus } from '../look-alikes/batch-status.tsx';
import { lookAlikeMessages } from '../look-alikes/messages.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { promptMessages } from './messages.ts';
import { type Answer, PlacesDialog } from './places-dialog.tsx';
import { useDismissal } from './requests.ts';

interface Answering {
  show(prompt: Prompt): void;
  restore(prompt: Prompt): void;
  undo(opening: Pick<Opening, 'id' | 'documents'>): void;
  /** The dialogs, and a notice of the latest answer with a button that undoes it. */
  readonly view: ReactNode;
}

/** `onDone` moves the focus, because the button that had it disappears with its prompt. */
export function useAnswering(onDone: () => void): Answering {
  const t = useMessages(promptMessages);
  const { undone } = useMessages(lookAlikeMessages);
  const batch = useBatch();
  const dismissal = useDismissal();
  const [shown, setShown] = useState<Prompt | null>(null);
  const [masked, setMasked] = useState<string | null>(null);
  const [latest, setLatest] = useState<Prompt | Pick<Opening, 'id' | 'documents'> | null>(null);
  const setDismissed = (prompt: Prompt, action: 'dismiss' | 'restore'): void => {
    batch.reset();
    setLatest(prompt);
    dismissal.mutate({ action, id: prompt.id }, { onSuccess: onDone });
  };
  const undo: Answering['undo'] = (opening) => {
    dismissal.reset();
    batch.undo([opening]).then(onDone);
  };
  const onAnswer = (prompt: Prompt, answer: Answer): void => {
    setShown(null);
    if (answer === 'dismiss') setDismissed(prompt, answer);
    else if (answer === 'mask') setMasked(prompt.words[0] ?? '');
    else {
      const id = newBatchId();
      const places = answer.map(({ id, document }) => ({ id, document }));
      dismissal.reset();
      setLatest({ id, documents: [...new Set(places.map(({ document }) => document))] });
      batch.run(byMeeting(places).map((own) => ({ action: 'open', batch: { id }, places: own }))).then(onDone);
    }
  };
  const success = (text: string, onUndo?: () => void): ReactNode => (
    <div className="notice success">
      <p>{text}</p>
      {onUndo && (
        <Button small onClick={onUndo}>
          {t.undo}
        </Button>
      )}
    </div>
  );
  const { result } = batch;
  const prompt = dismissal.isSuccess && latest && 'kind' in latest ? latest : null;
  const opening = latest && 'documents' in latest ? latest : null;
  const view = (
    <div className="look-alike-notices" aria-live="polite">
      {prompt &&
        (dismissal.variables?.action === 'dismiss'
          ? success(t.dismissed(prompt), () => setDismissed(prompt, 'restore'))
          : success(t.restored))}
      {result?.isUndo && success(undone(result.places))}
      {opening &&
        result?.isUndo === false &&
        result.places > 0 &&
        success(t.opened(result.places), () => undo(opening))}
      <Failure error={dismissal.error} />
      <BatchStatus batch={batch} title={t.heading} skipped={t.skipped} />
      {shown && (
        <PlacesDialog prompt={shown} onAnswer={(answer) => onAnswer(shown, answer)} onClose={() => setShown(null)} />
      )}
      {masked !== null && <ArchiveMasks name={masked} onClose={() => setMasked(null)} />}
    </div>
  );
  return { show: setShown, restore: (prompt) => setDismissed(prompt, 'restore'), undo, view };
}
