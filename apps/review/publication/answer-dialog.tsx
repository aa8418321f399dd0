// Asks whether the public may see the files of some documents. No answer is preselected.
import '../manage/manage.css';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { AnswerChange, AnswerReport, AnswerRequest } from '#schemas/edits/publication-answer.ts';
import { api, inChunks, inTurn } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';

interface AnswerProps {
  /** The ids of documents, or all the files that have one answer now. */
  readonly files:
    | readonly string[]
    | { readonly answered: NonNullable<AnswerRequest['answered']>; readonly count: number };
  /** They have had no answer yet, so there is none to take back. */
  readonly areNew?: boolean;
  onClose(isSaved: boolean): void;
}

/** Ids in one request, which keep it below the server's limit on a body. */
const idsPerRequest = 500;

/** Returns the files that did not get the answer: the papers of these documents, or those with a narrower restriction. */
async function saveAnswer(files: AnswerProps['files'], answer: AnswerChange | undefined): Promise<string[]> {
  const save = async (chosen: AnswerRequest): Promise<string[]> => {
    const report = await api<AnswerReport>('/v1/publication-answers', { body: { answer, ...chosen } });
    return report.stillRestricted?.flatMap((each) => each.files) ?? report.papersWithOtherAnswer ?? [];
  };
  if ('answered' in files) return save({ answered: files.answered });
  const papers = (await inTurn(inChunks(files, idsPerRequest), (documents) => save({ documents }))).flat();
  // A paper may be in a later request than its minutes.
  return [...new Set(papers).difference(new Set(files))];
}

export function AnswerDialog({ files, areNew, onClose }: AnswerProps): ReactNode {
  const t = useMessages(messages);
  const client = useQueryClient();
  const [answer, setAnswer] = useState<AnswerChange>();
  const [papers, setPapers] = useState<readonly string[]>([]);
  const { mutate, error, isPending } = useMutation({
    mutationFn: (chosen: AnswerProps['files']) => saveAnswer(chosen, answer),
    onSettled: () => void client.invalidateQueries(),
    onSuccess: (left) => (left.length > 0 ? setPapers(left) : onClose(true)),
  });
  if (papers.length > 0 && 'answered' in files && answer !== 'needs-approval')
    return (
      <Dialog key="restricted" title={t.saved} onClose={() => onClose(true)}>
        <p role="alert" className="notice warning">
          {t.stillRestricted(papers.length)} {t.single}
        </p>
      </Dialog>
    );
  if (papers.length > 0)
    return (
      <Dialog key="papers" title={t.saved} onClose={() => onClose(true)}>
        <div className="stack">
          <p role="alert" className="notice warning">
            {t.papersLeft(papers.length)}
          </p>
          <Failure error={error} />
          <div className="row">
            <Button variant="primary" disabled={isPending} onClick={() => mutate(papers)}>
              {t.answerPapers}
            </Button>
            <Button onClick={() => onClose(true)}>{t.leavePapers}</Button>
          </div>
        </div>
      </Dialog>
    );
  const choices: AnswerChange[] = ['already-public', 'needs-approval', 'by-wording'];
  if (!areNew) choices.push('none');
  // Files with the same answer got it at different times, so they have no last answer in common.
  if (!areNew && !('answered' in files)) choices.push('undo');
  return (
    <Dialog title={t.question} onClose={() => onClose(false)}>
      <div className="manage stack">
        {'answered' in files ? (
          <p className="notice warning">{t.wholeGroup(files.count, t.badges[files.answered])}</p>
        ) : (
          <p className="muted">{t.scope}</p>
        )}
        <div className="stack" role="radiogroup" aria-label={t.question}>
          {choices.map((choice) => (
            <label key={choice} className="check">
              <input type="radio" name="answer" checked={choice === answer} onChange={() => setAnswer(choice)} />
              <span>
                <strong>{t.choices[choice]}</strong>
                <br />
                {t.effects[choice]}
              </span>
            </label>
          ))}
        </div>
        <Failure error={error} />
        <div className="row">
          <Button variant="primary" disabled={answer === undefined || isPending} onClick={() => mutate(files)}>
            {t.save}
          </Button>
          <Button onClick={() => onClose(false)}>{t.cancel}</Button>
        </div>
      </div>
    </Dialog>
  );
}

export function AnswerButton({
  documents,
  onSaved,
}: {
  readonly documents: readonly string[];
  onSaved?(): void;
}): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  const close = (isSaved: boolean): void => {
    setOpen(false);
    if (isSaved) onSaved?.();
  };
  return (
    <>
      <Button disabled={documents.length === 0} onClick={() => setOpen(true)}>
        {t.open}
      </Button>
      {isOpen && <AnswerDialog files={documents} onClose={close} />}
    </>
  );
}
