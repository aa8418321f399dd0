// Asks whether the public may see an upload: before it, or else once its files have arrived.
import { type ReactNode, useState } from 'react';
import { type PublicationAnswer, publicationAnswer } from '#schemas/edits/publication-answer.ts';
import { markAnswered, useUploads } from '../archive/upload/upload-queue.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { useOpenQuestions } from '../manage/waiting.tsx';
import { Button } from '../ui/button.tsx';
import { AnswerDialog } from './answer-dialog.tsx';
import { messages } from './messages.ts';

interface FieldProps {
  readonly answer: PublicationAnswer | undefined;
  onChange(answer: PublicationAnswer | undefined): void;
}

/** Only those who may approve documents can give an answer that makes them public. */
export function AnswerField({ answer, onChange }: FieldProps): ReactNode {
  const t = useMessages(messages);
  const canReview = useCan('review');
  const open = useOpenQuestions();
  const withoutAnswer = open && (open.defaultAnswer ? t.byDefault(t.badges[open.defaultAnswer]) : t.effects.none);
  const choices = publicationAnswer.options.filter((choice) => canReview || choice === 'needs-approval');
  return (
    <fieldset>
      <legend>{t.newFiles}</legend>
      {[...choices, undefined].map((choice) => (
        <label key={choice ?? 'later'} className="check">
          <input type="radio" name="new-files" checked={choice === answer} onChange={() => onChange(choice)} />
          {choice ? t.choices[choice] : t.later}
        </label>
      ))}
      <small className="muted">{answer ? t.effects[answer] : withoutAnswer}</small>
    </fieldset>
  );
}

/** It leaves out the files that the archive had before, which may have an answer of their own. */
export function UploadQuestion(): ReactNode {
  const t = useMessages(messages);
  const uploads = useUploads();
  const [asked, setAsked] = useState<readonly string[]>();
  const isSending = uploads.some(({ stage }) => stage === 'waiting' || stage === 'sending');
  const unanswered = uploads.flatMap(({ document, isAnswered, isDuplicate }) =>
    document && !isAnswered && !isDuplicate ? document : [],
  );
  const close = (isSaved: boolean): void => {
    if (isSaved) markAnswered(asked ?? []);
    setAsked(undefined);
  };
  return (
    <>
      {unanswered.length > 0 && !isSending && (
        <div className="notice info row spread">
          <p>
            {t.uploaded(unanswered.length)} <strong>{t.question}</strong>
          </p>
          <Button small variant="primary" onClick={() => setAsked(unanswered)}>
            {t.open}
          </Button>
        </div>
      )}
      {asked && <AnswerDialog files={asked} areNew onClose={close} />}
    </>
  );
}
