// Lets the reader put a question to the language model, above the results of a search.
import './ask.css';
import { Fragment, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { RequestFailure } from '#apps/review/archive/model/failure.tsx';
import { useModelSetup } from '#apps/review/archive/model/notice.tsx';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Answer, Usage } from './answer.tsx';
import { messages } from './messages.ts';
import { useThread } from './thread.ts';

/** A search with a question mark or this many words is taken for a question. */
const questionWords = 4;

export function AskPanel({ search }: { readonly search: string }): ReactNode {
  const t = useMessages(messages);
  const { model, setup } = useModelSetup();
  const { turns, open, ask, cancel, clear } = useThread(search);
  const [typed, setTyped] = useState<string>();
  if (!model) {
    if (model === undefined || !setup || !(search.includes('?') || search.split(' ').length >= questionWords))
      return null;
    return (
      <p className="notice">
        {setup.canConnect ? t.connect : t.operator} {setup.canConnect && <Link href="/settings">{t.settings}</Link>}
      </p>
    );
  }
  const label = turns.length > 0 ? t.followUp : t.question;
  const question = typed ?? open?.question ?? (turns.length > 0 ? '' : search);
  const submit = (): void => {
    if (question.trim() === '') return;
    ask(question.trim());
    setTyped(undefined);
  };
  const stop = (): void => {
    setTyped(question);
    cancel();
  };
  return (
    <section className="card stack ask-panel" aria-label={t.question}>
      <div className="stack" aria-live="polite">
        {turns.map((turn, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: turns are only added.
          <Fragment key={at}>
            <h2>{turn.question}</h2>
            <Answer answer={turn.answer} />
          </Fragment>
        ))}
        {open && <h2>{open.question}</h2>}
        {open?.error && <RequestFailure error={open.error} onRetry={() => ask(open.question)} />}
      </div>
      {open && !open.error ? (
        <div className="row spread">
          <span role="status" className="muted">
            {open.progress ? t.round(open.progress.round) : t.starting}{' '}
            {!!open.progress?.usage.requests && <Usage usage={open.progress.usage} />}
          </span>
          <Button onClick={stop}>{t.cancel}</Button>
        </div>
      ) : (
        <form className="row" action={submit}>
          <input
            aria-label={label}
            placeholder={label}
            maxLength={1_000}
            value={question}
            onChange={({ target }) => setTyped(target.value)}
          />
          <Button type="submit" variant="primary">
            {t.ask}
          </Button>
          {turns.length > 0 && <Button onClick={clear}>{t.clear}</Button>}
        </form>
      )}
      {turns.length === 0 && (
        <small className="muted">
          {t.sends(model.name, model.host)} {!model.sendConfidential && t.withheld}
        </small>
      )}
    </section>
  );
}
