// The button and dialog that send many meetings to the language model. Shown only if one is connected or can be.
import './model.css';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Fragment, type ReactNode, useState } from 'react';
import type { AssistResult } from '../../../../schemas/model.ts';
import type { LatestRun, RunRequest, RunStatus } from '../../../server/model/schemas.ts';
import { modelMessages } from '../../document/messages/model.ts';
import { api } from '../../frame/api.ts';
import { useFormat } from '../../frame/format.ts';
import { useMessages } from '../../frame/language.tsx';
import { Failure } from '../../manage/notices.tsx';
import { ProgressBar, pollInterval } from '../../teach/progress.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ChoiceForm } from './choice-form.tsx';
import { ConnectForm } from './connect-form.tsx';
import { messages } from './messages.ts';
import { useModelSetup } from './notice.tsx';
import { Outgoing } from './outgoing.tsx';
import { setupMessages } from './setup-messages.ts';

const queryKey = ['model', 'run'];

interface Props {
  /** Of the document list. */
  readonly filters: Readonly<Record<string, string>>;
  readonly isOpen: boolean;
  setOpen(isOpen: boolean): void;
}

export function ModelRunButton({ filters, isOpen, setOpen }: Props): ReactNode {
  const [t, shared, own] = [useMessages(messages), useMessages(modelMessages), useMessages(setupMessages)];
  const { number } = useFormat();
  const client = useQueryClient();
  const [isChoosing, setChoosing] = useState(false);
  const [last, setLast] = useState<RunRequest>();
  const { model, setup } = useModelSetup();
  const run = useQuery({
    queryKey,
    queryFn: () => api<LatestRun>('/v1/model/runs'),
    enabled: !!model,
    refetchInterval: ({ state }) => state.data?.run?.state === 'running' && pollInterval,
  }).data?.run;
  const filter = Object.fromEntries(Object.entries(filters).filter(([name, value]) => value && name !== 'order'));
  const { mutate, error, isPending } = useMutation({
    mutationFn(action: RunRequest | 'send' | 'cancel' | 'undo' | 'disconnect') {
      if (action === 'disconnect') return api('/v1/model/setup', { method: 'DELETE' });
      if (typeof action === 'string') return api(`/v1/model/runs/${run?.id}/${action}`, { method: 'POST' });
      setLast(action);
      return api('/v1/model/runs', { body: action });
    },
    async onSettled() {
      await client.refetchQueries({ queryKey: ['model'] });
      setChoosing(false);
    },
  });
  if (!setup || (!model && !setup.canConnect)) return null;
  const isRunning = run?.state === 'running';
  const open = (): void => {
    // An earlier estimate may be for other filters.
    setChoosing(run?.step === 'estimate');
    setOpen(true);
  };
  const button = (action: Parameters<typeof mutate>[0], label: string): ReactNode => (
    <Button
      variant={action === 'send' ? 'primary' : 'default'}
      aria-disabled={isPending}
      onClick={() => isPending || mutate(action)}
    >
      {label}
    </Button>
  );
  const content = (): ReactNode => {
    if (!model) return <ConnectForm />;
    if (isRunning)
      return (
        <>
          <ProgressBar label={t.steps[run.step]} progress={run.progress} />
          {run.step === 'send' && !!run.cost && <p>{own.spent(number(run.cost))}</p>}
          <p className="muted">{t.background}</p>
          <div className="row">{button('cancel', t.cancel)}</div>
        </>
      );
    if (!run || isChoosing || (run.step === 'estimate' && run.state === 'cancelled'))
      return (
        <>
          <p className="muted">{own.connected(model.name, model.host)}</p>
          <ChoiceForm setup={setup} filter={filter} last={last} onEstimate={(request) => isPending || mutate(request)}>
            <Button type="submit" variant="primary" aria-disabled={isPending}>
              {t.estimate}
            </Button>
            {setup.canConnect && button('disconnect', own.disconnect)}
          </ChoiceForm>
        </>
      );
    const hasImages = !!run.pages?.waiting;
    const canSend = run.step === 'estimate' && run.state === 'done' && (run.estimate.documents > 0 || hasImages);
    const canUndo = run.step === 'send' || (run.step === 'undo' && (run.state !== 'done' || run.problem !== null));
    return (
      <>
        {run.step === 'estimate' ? <Estimate run={run} /> : <Results run={run} />}
        {run.problem && <Failure error={new Error(run.problem)} />}
        {canSend && (
          <>
            <p>{shared.destination(model.name, model.host)}</p>
            <p className={model.sendConfidential ? 'notice warning' : 'muted'}>
              {model.sendConfidential ? shared.sendsAll : `${shared.withholds} ${t.names}`}
            </p>
            {hasImages && <p className="notice warning">{`${own.images} ${t.afterImages}`}</p>}
            {run.estimate.documents > 0 && <Outgoing run={run} />}
          </>
        )}
        {canUndo && <p className="muted">{t.lastUndo}</p>}
        <div className="row">
          {canSend && button('send', hasImages ? t.sendPages : t.send(run.estimate.documents))}
          {canUndo && button('undo', t.undo)}
          <Button onClick={() => setChoosing(true)}>{t.again}</Button>
        </div>
      </>
    );
  };
  return (
    <>
      <Button small onClick={open}>
        {isRunning ? `${shared.busy} ${run.progress.done} / ${run.progress.total}` : `${shared.ask}…`}
      </Button>
      {isOpen && (
        <Dialog title={shared.ask} onClose={() => setOpen(false)}>
          <div className="stack model-run">
            {content()}
            <Failure error={error} />
          </div>
        </Dialog>
      )}
    </>
  );
}

function Estimate({ run: { estimate, state, pages, cost = 0 } }: { readonly run: RunStatus }): ReactNode {
  const t = useMessages(messages);
  if (state !== 'done') return null;
  const { documents, inputTokens, outputTokens, withheld } = estimate;
  return (
    <>
      {documents === 0 && !pages?.waiting && <p role="status">{`${t.nothing} ${t.skips}`}</p>}
      <Figures
        figures={{
          [t.meetings]: documents,
          [t.pages.waiting]: pages?.waiting ?? 0,
          [t.inputTokens]: inputTokens,
          [t.outputTokens]: outputTokens,
          [t.cost]: cost,
          [t.withheld]: withheld,
          [t.pages.withheld]: pages?.withheld ?? 0,
        }}
      />
    </>
  );
}

function Results({ run }: { readonly run: RunStatus }): ReactNode {
  const t = useMessages(messages);
  const { step, state, results, progress, pages = {}, templates = [], budgetReached } = run;
  if (state === 'running') return null;
  const counts = Object.entries(results).map(([name, count]) => [t.results[name as AssistResult['status']], count]);
  const pageCounts = Object.entries(pages).map(([name, count]) => [t.pages[name as keyof typeof t.pages], count]);
  const learned = templates
    .filter(({ applied }) => applied)
    .map(({ name, agreement }) => [t.agreement(name), Math.round((agreement ?? 0) * 100)]);
  return (
    <>
      <p
        role="status"
        className={state === 'done' && !results.failed && !budgetReached ? 'notice success' : 'notice warning'}
      >
        {step === 'undo' && state === 'done' ? t.undone : budgetReached ? t.budget : t.ended[state]}
      </p>
      <Figures
        figures={{
          ...Object.fromEntries([...pageCounts, ...counts, ...learned]),
          [t.disputes]: run.disputes ?? 0,
          [t.cost]: run.cost ?? 0,
          [t.remaining]: progress.total - progress.done,
        }}
      />
    </>
  );
}

/** Leaves out zeros. */
function Figures({ figures }: { readonly figures: Readonly<Record<string, number>> }): ReactNode {
  const { number } = useFormat();
  return (
    <dl className="model-figures">
      {Object.entries(figures)
        .filter(([, count]) => count > 0)
        .map(([label, count]) => (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd>{number(count)}</dd>
          </Fragment>
        ))}
    </dl>
  );
}
