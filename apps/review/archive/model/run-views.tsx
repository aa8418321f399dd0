// The estimate, the progress and the result of a run, for one document or many.
import { Fragment, type ReactNode } from 'react';
import { Link } from 'wouter';
import { modelMessages } from '#apps/review/document/messages/model.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import { ProgressBar } from '#apps/review/teach/progress.tsx';
import type { RunChanges, RunStatus } from '#operations/services/model/schemas.ts';
import type { AssistResult, ConfiguredModel } from '#schemas/assist/model.ts';
import { messages } from './messages.ts';
import { setupMessages } from './setup-messages.ts';

interface Props {
  readonly run: RunStatus;
}

export function canSend({ step, state, estimate, pages }: RunStatus): boolean {
  return step === 'estimate' && state === 'done' && (estimate.documents > 0 || !!pages?.waiting);
}

/** Documents and pages that were sent without a usable answer. */
const countUnusable = ({ results, pages }: RunStatus): number =>
  (results.failed ?? 0) + (results.rejected ?? 0) + (pages?.refused ?? 0);

export function RunProgress({ run: { step, activity, progress, waitsUntil, silence, cost } }: Props): ReactNode {
  const [t, own] = [useMessages(messages), useMessages(setupMessages)];
  const { number } = useFormat();
  const time = (iso: string): string =>
    new Date(iso).toLocaleTimeString(document.documentElement.lang, { hour12: false });
  return (
    <>
      <ProgressBar label={step === 'send' && activity ? t.activities[activity] : t.steps[step]} progress={progress} />
      {waitsUntil && <p className="notice warning">{t.waitsUntil(time(waitsUntil))}</p>}
      {silence && (
        <p role="status" className="notice warning">
          {t.silent} {(silence.isLastTry ? t.lastTry : t.nextTry)(time(silence.until))}
        </p>
      )}
      {step === 'send' && !!cost && <p>{own.spent(number(cost))}</p>}
    </>
  );
}

export function Estimate({ run, model }: Props & { readonly model: NonNullable<ConfiguredModel['model']> }): ReactNode {
  const [t, shared, own] = [useMessages(messages), useMessages(modelMessages), useMessages(setupMessages)];
  const { estimate, pages, cost, request } = run;
  const sendsText = !request.document?.pages;
  return (
    <>
      {canSend(run) && <p className="notice info">{t.notSentYet}</p>}
      <Figures
        figures={{
          [t.meetings]: estimate.documents - (estimate.others ?? 0),
          [t.others]: estimate.others ?? 0,
          [t.pages.waiting]: pages?.waiting ?? 0,
          [t.inputTokens]: estimate.inputTokens,
          [t.outputTokens]: estimate.outputTokens,
          [t.cost]: cost ?? 0,
          [t.withheld]: estimate.withheld,
          [t.pages.withheld]: pages?.withheld ?? 0,
        }}
      />
      {canSend(run) && (
        <>
          {estimate.inputTokens === 0 && <p>{t.free}</p>}
          {estimate.inputTokens > 0 && cost === undefined && <p className="muted">{t.noPrice}</p>}
          <p>{(sendsText ? shared.destination : shared.pageDestination)(model.name, model.host)}</p>
          {sendsText && (
            <p className={model.sendConfidential ? 'notice warning' : 'muted'}>
              {model.sendConfidential ? shared.sendsAll : `${shared.withholds} ${t.names}`}
            </p>
          )}
          {!!pages?.waiting && (
            <p className="notice warning">
              {own.images} {sendsText && t.afterImages}
            </p>
          )}
        </>
      )}
    </>
  );
}

export function Results({ run }: Props): ReactNode {
  const t = useMessages(messages);
  const { step, state, results, progress, pages = {}, templates = [], budgetReached, changes } = run;
  if (state === 'running') return null;
  const counts = Object.entries(results).map(([name, count]) => [t.results[name as AssistResult['status']], count]);
  const pageCounts = Object.entries(pages).map(([name, count]) => [
    name === 'waiting' ? t.pagesLeft : t.pages[name as keyof typeof t.pages],
    count,
  ]);
  const learned = templates
    .filter(({ applied }) => applied)
    .map(({ name, agreement }) => [t.agreement(name), Math.round((agreement ?? 0) * 100)]);
  const learns = run.request.learnProfiles || run.request.modelReads === 'sample';
  const hasSuccess = !!(results.applied || run.pages?.transcribed || results.reverted);
  const ending = (): keyof typeof t.ended => {
    if (state !== 'done') return state === 'failed' && hasSuccess ? 'stopped' : state;
    if (budgetReached) return 'budget';
    if (countUnusable(run) > 0) return hasSuccess ? 'partly' : 'failed';
    if (step === 'undo') return 'undone';
    return hasSuccess ? 'done' : 'unchanged';
  };
  return (
    <>
      <p role="status" className={['done', 'undone'].includes(ending()) ? 'notice success' : 'notice warning'}>
        {t.ended[ending()]}
      </p>
      <Figures
        figures={{
          ...Object.fromEntries([...pageCounts, ...counts, ...learned]),
          [t.remaining]: progress.total - progress.done - (results.failed ?? 0),
          [t.cost]: run.cost ?? 0,
        }}
      />
      {step === 'send' && learns && !!results.failed && !run.templates && <p>{t.notLearned}</p>}
      {changes && (hasSuccess || changes.meetings > 0) && <Changes changes={changes} />}
    </>
  );
}

function Changes({
  changes: { meetings, facts, withheld, withheldCount },
}: {
  readonly changes: RunChanges;
}): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  return (
    <>
      {meetings === 0 ? (
        <p>{t.noChanges}</p>
      ) : (
        <table className="table model-changes">
          <thead>
            <tr>
              <th>{t.changedIn(meetings)}</th>
              <th className="numeric">{t.added}</th>
              <th className="numeric">{t.removed}</th>
            </tr>
          </thead>
          <tbody>
            {Object.entries(facts).map(([group, { added, removed }]) => (
              <tr key={group}>
                <td>{t.groups[group as keyof typeof facts]}</td>
                <td className="numeric">{format.number(added)}</td>
                <td className="numeric">{format.number(removed)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {withheldCount === 0 ? (
        <p className="muted">{t.noneWithheld}</p>
      ) : (
        <div className="notice warning">
          {t.newlyWithheld(withheldCount)}
          <ul className="model-withheld">
            {withheld.map(({ id, name, date, item }) => (
              <li key={id + item}>
                <Link href={links.document(id)}>{format.meeting(name, date)}</Link>: {item ?? t.wholeDocument}
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}

/** Leaves out zeros. */
function Figures({ figures }: { readonly figures: Readonly<Record<string, number>> }): ReactNode {
  const { number } = useFormat();
  const shown = Object.entries(figures).filter(([, count]) => count > 0);
  if (shown.length === 0) return null;
  return (
    <dl className="model-figures">
      {shown.map(([label, count]) => (
        <Fragment key={label}>
          <dt>{label}</dt>
          {/* A cost can be less than a thousandth. */}
          <dd>{number(Math.max(count, 0.001))}</dd>
        </Fragment>
      ))}
    </dl>
  );
}
