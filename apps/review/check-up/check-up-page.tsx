// The page that says what was understood of the archive, and lets a reviewer settle the doubts.
import './check-up.css';
import { type ReactNode, useId, useRef, useState } from 'react';
import { Link } from 'wouter';
import type { CheckUp, Doubt } from '#catalogue/check-up/schema.ts';
import { inAskingOrder } from '#catalogue/check-up/wording.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useOrganization } from '../frame/organization.ts';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { LookAlikeNotice } from '../look-alikes/notice.tsx';
import { useOffer } from '../look-alikes/offer.ts';
import { useOpenQuestions } from '../manage/waiting.tsx';
import { ArchivePrompts } from '../prompts/archive-prompts.tsx';
import { usePrompts } from '../prompts/requests.ts';
import { PayeeDoubtCard } from '../spending/merging.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { copy, type Done, useAnswer, useLatestAnswer, useUndo } from './answer.ts';
import { Dismissed } from './dismissed.tsx';
import { messages } from './messages.ts';
import { BatchList, Wordings } from './recurring.tsx';
import { Warnings } from './warnings.tsx';

// The step Sort asks about kinds.
const doubtsIn = (checkUp: CheckUp): Doubt[] => inAskingOrder(checkUp).filter(({ action }) => action !== 'kind');

export function CheckUpPage(): ReactNode {
  const t = useMessages(messages);
  const query = useCatalogue<CheckUp>('/v1/check-up');
  const offer = useOffer('all');
  const { prompts } = usePrompts();
  const heading = useRef<HTMLHeadingElement>(null);
  const [done, setDone] = useState<Done | null>(null);
  const last = useLatestAnswer();
  const onDone = (latest: Done): void => {
    setDone(latest);
    // The button that had the focus disappears with its doubt.
    heading.current?.focus({ preventScroll: true });
  };
  const doubts = query.data ? doubtsIn(query.data) : [];
  const shown = doubts.reduce((sum, { similar = [] }) => sum + 1 + similar.length, 0);
  const undo = useUndo(onDone);
  // Unlike `moreDoubts`, the step's badge counts each of the similar ones.
  const open = useOpenQuestions();
  const { organization } = useOrganization();
  const more = open && !organization ? open.doubts - open.wordings - shown : (query.data?.moreDoubts ?? 0);
  useTitle(t.title);
  return (
    <div className="page stack">
      <div className="row">
        <h1 ref={heading} tabIndex={-1}>
          {t.title}
        </h1>
        <span role="status" className="muted">
          {done && t.done[done.action]}
        </span>
        {last && (
          <Button disabled={undo.isPending} onClick={() => undo.mutate(last)}>
            {t.undo}
          </Button>
        )}
      </div>
      <Failure error={undo.error} />
      <QueryState query={query}>
        {(checkUp) => (
          <>
            <h2>{t.summary(checkUp, organization)}</h2>
            {checkUp.papers > 0 && <p>{t.papers(checkUp)}</p>}
            <LookAlikeNotice offer={offer} isForAll />
            {doubts.length === 0 && !checkUp.payeeDoubts ? (
              prompts.every(({ dismissed }) => dismissed) && <EmptyState title={t.none} />
            ) : (
              <p className="muted">{t.help}</p>
            )}
            {doubts.map((doubt) => (
              <DoubtCard key={doubt.id} doubt={doubt} onDone={onDone} />
            ))}
            {checkUp.payeeDoubts?.map((doubt) => (
              <PayeeDoubtCard key={doubt.id} doubt={doubt} onDone={onDone} />
            ))}
            {shown > 0 && more > 0 && <p className="muted">{t.more(more)}</p>}
          </>
        )}
      </QueryState>
      <ArchivePrompts />
      <Warnings />
      <Wordings doubts={query.data?.recurringDoubts ?? []} total={open?.wordings} onDismissed={onDone} />
      <Dismissed onDone={onDone} />
      <BatchList offer={offer} />
    </div>
  );
}

interface DoubtProps {
  readonly doubt: Doubt;
  onDone(done: Done): void;
}

function DoubtCard({ doubt, onDone }: DoubtProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const canReview = useCan('review');
  const textId = useId();
  const { action, suggestions, guests = [], similar } = doubt;
  const isAboutPerson = doubt.kind === 'ambiguous-name' || doubt.kind === 'unknown-voter';
  const hasOtherName = doubt.kind === 'duplicate-body' && doubt.reason !== null;
  const [answer, setAnswer] = useState(doubt.kind === 'inferred-organization' ? doubt.names[0] : doubt.dates[0]);
  const [redated, setRedated] = useState(doubt.kind === 'same-day' ? doubt.documents[0] : undefined);
  const { mutate, error, isPending } = useAnswer(doubt.id, onDone);
  return (
    <form
      className="card doubt"
      aria-labelledby={textId}
      onSubmit={(event) => {
        event.preventDefault();
        mutate({ action: 'settle', answer, document: redated?.id });
      }}
    >
      <div className="stack">
        <p id={textId}>
          {doubt.organization && <strong>{doubt.organization}: </strong>}
          {t.doubt(doubt, doubt.dates.map(format.date))}
        </p>
        <ul className="plain-list row">
          {doubt.documents.map(({ id, name, date, path }) => (
            <li key={id}>
              <Link href={links.document(id)}>{format.meeting(path ?? name, date)}</Link>
            </li>
          ))}
        </ul>
        {isAboutPerson && suggestions.length > 0 && (
          <div className="row" role="radiogroup" aria-label={t.mayBe}>
            <span aria-hidden>{t.mayBe}</span>
            {suggestions.map((name) => (
              <label key={name} className="check">
                <input
                  type="radio"
                  name={textId}
                  disabled={!canReview}
                  checked={answer === name}
                  onChange={() => setAnswer(name)}
                />{' '}
                {name} {guests.includes(name) && t.guest}
              </label>
            ))}
          </div>
        )}
        {canReview && redated && (
          <div className="row" role="radiogroup" aria-label={t.redate}>
            <span aria-hidden>{t.redate}</span>
            {doubt.documents.map((one) => (
              <label key={one.id} className="check">
                <input type="radio" name={textId} checked={redated.id === one.id} onChange={() => setRedated(one)} />{' '}
                {one.path ?? one.name}
              </label>
            ))}
          </div>
        )}
        {similar && (
          <details>
            <summary>{t.similar(similar.length)}</summary>
            <ul>
              {similar.map(({ id, body, names, dates, documents: [first] }) => (
                <li key={id}>
                  {[names.join(', '), body, dates.map(format.date).join(' – ')].filter(Boolean).join(' · ')}{' '}
                  {first && <Link href={links.document(first.id)}>{first.path ?? first.name}</Link>}
                </li>
              ))}
            </ul>
          </details>
        )}
      </div>
      {canReview && (
        <div className="row">
          {(action === 'name' || action === 'date') && (
            <input
              required
              type={action === 'date' ? 'date' : 'text'}
              aria-label={t.fields[action]}
              placeholder={t.fields[action]}
              list={action === 'name' ? `${textId}-suggestions` : undefined}
              value={answer ?? ''}
              onChange={({ target }) => setAnswer(target.value)}
            />
          )}
          <datalist id={`${textId}-suggestions`}>
            {suggestions.map((value) => (
              <option key={value} value={value} />
            ))}
          </datalist>
          {action !== null && action !== 'kind' && (
            <Button type="submit" variant={hasOtherName ? 'default' : 'primary'} disabled={isPending}>
              {t.actions[action]}
            </Button>
          )}
          {doubt.kind === 'same-day' && (
            <Button disabled={isPending} onClick={() => mutate(copy)}>
              {t.isCopy}
            </Button>
          )}
          <Button
            variant={hasOtherName ? 'primary' : 'default'}
            disabled={isPending}
            onClick={() => mutate({ action: 'dismiss' })}
          >
            {t.dismiss}
          </Button>
          {similar && (
            <Button disabled={isPending} onClick={() => mutate({ action: 'dismiss', similar: true })}>
              {t.dismissAll(similar.length + 1)}
            </Button>
          )}
        </div>
      )}
      <Failure error={error} />
    </form>
  );
}
