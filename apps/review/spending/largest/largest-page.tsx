// Shows one sum at a time on its page, largest first: counted or unknown, until nine tenths of both are confirmed.
import './largest.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useFilters } from '#apps/review/frame/filters.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links, withQuery } from '#apps/review/frame/links.ts';
import { useTitle } from '#apps/review/frame/title.ts';
import { BatchStatus } from '#apps/review/look-alikes/batch-status.tsx';
import { Badge } from '#apps/review/ui/badge.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Failure } from '#apps/review/ui/failure.tsx';
import { Loading, QueryState } from '#apps/review/ui/states.tsx';
import { uncheckedOf } from '#catalogue/browse/checked-sums.ts';
import type { LargestSums, SumToCheck } from '#catalogue/browse/largest-sums.ts';
import { bodyText } from '#schemas/organization.ts';
import { CorrectValue } from '../correct-sum.tsx';
import { AmountNote, Money } from '../figures.tsx';
import { messages } from '../messages.ts';
import { type Action, actionKeys, type Checking, useChecking } from './checking.ts';
import { largestMessages } from './messages.ts';
import { RecurringDialog } from './recurring-dialog.tsx';
import { SumOnPage } from './sum-on-page.tsx';

export function LargestPage(): ReactNode {
  const t = { ...useMessages(messages), ...useMessages(largestMessages) };
  const money = useMoney();
  const scope = useFilters(['body', 'from', 'until']).values;
  const checking = useChecking();
  const { query, stage, sum, recurring, can, run } = checking;
  useTitle(t.checkLargest);
  // A disabled button would lose the focus while an answer is saved.
  const button = (action: Action): ReactNode => (
    <Button
      key={action}
      variant={action === 'count' ? 'primary' : 'default'}
      aria-disabled={!can(action)}
      aria-keyshortcuts={actionKeys[action]}
      onClick={() => run(action)}
    >
      {t[action]} <kbd>{actionKeys[action]}</kbd>
    </Button>
  );
  return (
    <QueryState query={query}>
      {(figures) => (
        <div className="largest-page">
          {sum && <SumOnPage key={sum.document} sum={sum} />}
          <div className="stack largest-panel">
            <div>
              <Link href={withQuery('/spending', { ...scope, body: scope.body === 'none' ? '' : scope.body })}>
                {t.back}
              </Link>
              <h1>{t.checkLargest}</h1>
              <progress
                aria-label={t.progressLabel}
                value={figures.confirmedTotal}
                max={figures.total + figures.unknownTotal || 1}
              />
              <p>
                {t.progress(money(figures.confirmedTotal), money(uncheckedOf(figures)), money(figures.unknownTotal))}{' '}
                {!query.isPlaceholderData && t.left[stage === 'nine-tenths' ? 'possible' : stage](figures.unconfirmed)}{' '}
                {(stage === 'nine-tenths' || stage === 'possible') &&
                  !query.isPlaceholderData &&
                  figures.remaining > 0 &&
                  t.remaining(figures.remaining)}
              </p>
              {stage !== 'left-out' && figures.leftOut > 0 && (
                <p>
                  {t.leftOut(figures.leftOut, money(figures.largestLeftOut))}{' '}
                  <Button small onClick={() => checking.goOn('left-out')}>
                    {t.checkLeftOut}
                  </Button>
                </p>
              )}
              {stage === 'left-out' && (
                <Button small onClick={() => checking.goOn('nine-tenths')}>
                  {t.checkOthers}
                </Button>
              )}
            </div>
            <div className="card stack" aria-live="polite" aria-atomic="true">
              {sum && <SumCard sum={sum} onCorrect={checking.correct} />}
              {!sum && (query.isPlaceholderData ? <Loading /> : <Result figures={figures} checking={checking} />)}
            </div>
            <div className="look-alike-notices" aria-live="polite">
              {recurring && (
                <div className="notice offer">
                  <p>{t.recurring(recurring.lookAlikes.length, money(recurring.total))}</p>
                  {button('showRecurring')}
                </div>
              )}
              <BatchStatus batch={checking.batch} />
            </div>
            {recurring && checking.showsRecurring && (
              <RecurringDialog
                sums={recurring.lookAlikes}
                onSettle={checking.settle}
                onClose={checking.hideRecurring}
              />
            )}
            <Failure error={checking.error} />
            <div className="stack largest-actions">
              {sum && (
                <p>
                  <strong>{t.question}</strong> <span className="muted">{t.hint}</span>
                </p>
              )}
              <div className="row">
                {(sum ? (['count', 'leaveOut', 'skip', 'undo'] as const) : (['undo'] as const)).map(button)}
              </div>
            </div>
          </div>
        </div>
      )}
    </QueryState>
  );
}

function useMoney(): (value: number) => string {
  const format = useFormat();
  const { currency } = useFilters(['currency']).values;
  return (value) => format.money(value, currency || null);
}

function SumCard({ sum, onCorrect }: { readonly sum: SumToCheck; readonly onCorrect: Checking['correct'] }): ReactNode {
  const t = useMessages(largestMessages);
  const { unknownOutcome, paidTo, typed } = useMessages(messages);
  const format = useFormat();
  const { amount, status, currency, itemTotal } = sum;
  const place = { start: sum.start?.toString(), end: sum.end?.toString() };
  return (
    <>
      <h2>
        <Money value={sum.value} currency={currency} />
      </h2>
      <div className="row spread">
        <Badge tone={status === 'counted' ? 'info' : 'warning'}>{t.statuses[status]}</Badge>
        {amount?.reason !== 'not-adopted' && <CorrectValue key={sum.id} sum={sum} save={onCorrect} />}
      </div>
      <p className="muted">{[bodyText(sum), format.date(sum.date)].filter(Boolean).join(' · ')}</p>
      <h3>
        {sum.number} {sum.title}
      </h3>
      {sum.line ? <q>{sum.line}</q> : <p>{typed}</p>}
      {amount?.payee && <p>{paidTo(amount.payee)}</p>}
      {amount && <AmountNote amount={amount} />}
      {amount?.outcome === 'unknown' && <p className="notice warning">{unknownOutcome}</p>}
      {status !== 'counted' && itemTotal !== 0 && (
        <p className="notice warning">{t.itemTotal(format.money(itemTotal, currency))}</p>
      )}
      <a href={withQuery(links.document(sum.document), place)} target="_blank" rel="noreferrer">
        {t.openMeeting}
      </a>
    </>
  );
}

function Result({ figures, checking }: { readonly figures: LargestSums; readonly checking: Checking }): ReactNode {
  const t = useMessages(largestMessages);
  const { unconfirmed, outside, remaining } = figures;
  const { stage, skipped, goOn } = checking;
  const hasOutside = stage !== 'outside' && outside > 0;
  const finished =
    stage === 'left-out' ? t.leftOutDone : hasOutside || figures.leftOut > 0 ? t.possibleDone : t.allDone;
  return (
    <>
      <h2>{unconfirmed === 0 ? finished : stage === 'nine-tenths' && remaining === 0 ? t.done : t.skipped(skipped)}</h2>
      <p>
        {hasOutside && t.outside(outside)} {t.missed}
      </p>
      <div className="row">
        {unconfirmed > 0 && (
          <Button onClick={() => goOn(stage === 'nine-tenths' ? 'possible' : stage)}>{t.goOn}</Button>
        )}
        {hasOutside && <Button onClick={() => goOn('outside')}>{t.checkOutside}</Button>}
      </div>
    </>
  );
}
