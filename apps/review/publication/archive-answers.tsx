// Shows how many of the archive's files have each answer to whether the public may see them, and changes that.
import { type ReactNode, useState } from 'react';
import { useMessages } from '../frame/language.tsx';
import { useOpenQuestions } from '../manage/waiting.tsx';
import { Button } from '../ui/button.tsx';
import { AnswerDialog } from './answer-dialog.tsx';
import { messages } from './messages.ts';

const answers = ['none', 'already-public', 'needs-approval', 'by-wording'] as const;

export function ArchiveAnswers(): ReactNode {
  const t = useMessages(messages);
  const { answers: counts } = useOpenQuestions() ?? {};
  const [chosen, setChosen] = useState<(typeof answers)[number]>();
  const given = answers.filter((answer) => counts?.[answer]);
  if (counts === undefined || given.length === 0) return null;
  return (
    <section className="card stack" aria-label={t.archive}>
      <h2>{t.archive}</h2>
      {given.map((answer) => (
        <p key={answer} className="row">
          <strong>{t.badges[answer]}:</strong> {t.files(counts[answer])}
          <Button small aria-label={`${t.change} ${t.badges[answer]}`} onClick={() => setChosen(answer)}>
            {t.change}
          </Button>
        </p>
      ))}
      <small className="muted">{t.single}</small>
      {chosen && (
        <AnswerDialog files={{ answered: chosen, count: counts[chosen] }} onClose={() => setChosen(undefined)} />
      )}
    </section>
  );
}

/** For the page on which the user publishes. */
export function UnansweredNotice(): ReactNode {
  const t = useMessages(messages);
  const open = useOpenQuestions();
  const [count, setCount] = useState<number>();
  return (
    <>
      {open && open.unanswered > 0 && (
        <div className="notice warning row spread">
          <p>
            <strong>{t.archive}</strong> {t.unanswered(open.unanswered)}
          </p>
          <Button small onClick={() => setCount(open.answers.none)}>
            {t.answer}
          </Button>
        </div>
      )}
      {count && <AnswerDialog files={{ answered: 'none', count }} areNew onClose={() => setCount(undefined)} />}
    </>
  );
}
