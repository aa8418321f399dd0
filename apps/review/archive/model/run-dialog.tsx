// The button and dialog that send many meetings to the language model. Shown only if the server has one.
import './model.css';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Fragment, type ReactNode, useState } from 'react';
import type { AssistResult, ConfiguredModel } from '../../../../schemas/model.ts';
import type { LatestRun, RunStatus } from '../../../server/model/schemas.ts';
import { modelMessages } from '../../document/messages/model.ts';
import { api } from '../../frame/api.ts';
import { useFormat } from '../../frame/format.ts';
import { useMessages } from '../../frame/language.tsx';
import { Failure } from '../../manage/notices.tsx';
import { ProgressBar, pollInterval } from '../../teach/progress.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { messages } from './messages.ts';
import { Outgoing } from './outgoing.tsx';

const queryKey = ['model', 'run'];

/** `filters` are those of the document list. */
export function ModelRunButton({ filters }: { readonly filters: Readonly<Record<string, string>> }): ReactNode {
  const [t, shared] = [useMessages(messages), useMessages(modelMessages)];
  const client = useQueryClient();
  const [isOpen, setOpen] = useState(false);
  const [isChoosing, setChoosing] = useState(false);
  const [choice, setChoice] = useState<'doubtful' | 'listed' | null>(null);
  const model = useQuery({ queryKey: ['model'], queryFn: () => api<ConfiguredModel>('/v1/model') }).data?.model;
  const run = useQuery({
    queryKey,
    queryFn: () => api<LatestRun>('/v1/model/runs'),
    enabled: !!model,
    refetchInterval: ({ state }) => state.data?.run?.state === 'running' && pollInterval,
  }).data?.run;
  const filter = Object.fromEntries(Object.entries(filters).filter(([name, value]) => value && name !== 'order'));
  const chosen = choice ?? (Object.keys(filter).length > 0 ? 'listed' : 'doubtful');
  const { mutate, error, isPending } = useMutation({
    mutationFn: (action: 'estimate' | 'send' | 'cancel' | 'undo') =>
      action === 'estimate'
        ? api('/v1/model/runs', { body: chosen === 'listed' ? { filter } : {} })
        : api(`/v1/model/runs/${run?.id}/${action}`, { method: 'POST' }),
    async onSettled() {
      await client.refetchQueries({ queryKey });
      setChoosing(false);
    },
  });
  if (!model) return null;
  const isRunning = run?.state === 'running';
  const open = (): void => {
    // An earlier estimate may be for other filters.
    setChoosing(run?.step === 'estimate');
    setOpen(true);
  };
  const button = (action: Parameters<typeof mutate>[0], label: string): ReactNode => (
    <Button
      variant={action === 'estimate' || action === 'send' ? 'primary' : 'default'}
      aria-disabled={isPending}
      onClick={() => isPending || mutate(action)}
    >
      {label}
    </Button>
  );
  const content = (): ReactNode => {
    if (isRunning)
      return (
        <>
          <ProgressBar label={t.steps[run.step]} progress={run.progress} />
          <p className="muted">{t.background}</p>
          <div className="row">{button('cancel', t.cancel)}</div>
        </>
      );
    if (!run || isChoosing || (run.step === 'estimate' && run.state === 'cancelled'))
      return (
        <>
          <div className="stack" role="radiogroup" aria-label={t.which}>
            {(['doubtful', 'listed'] as const).map((name) => (
              <label key={name} className="check">
                <input type="radio" name="meetings" checked={chosen === name} onChange={() => setChoice(name)} />{' '}
                {t[name]}
              </label>
            ))}
          </div>
          <p className="muted">{t.skips}</p>
          <div className="row">{button('estimate', t.estimate)}</div>
        </>
      );
    const canSend = run.step === 'estimate' && run.state === 'done' && run.estimate.documents > 0;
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
            <Outgoing run={run} />
          </>
        )}
        {canUndo && <p className="muted">{t.lastUndo}</p>}
        <div className="row">
          {canSend && button('send', t.send(run.estimate.documents))}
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

function Estimate({ run: { estimate, state } }: { readonly run: RunStatus }): ReactNode {
  const t = useMessages(messages);
  if (state !== 'done') return null;
  const { documents, inputTokens, outputTokens, withheld } = estimate;
  return (
    <>
      {documents === 0 && <p role="status">{`${t.nothing} ${t.skips}`}</p>}
      <Figures
        figures={{
          [t.meetings]: documents,
          [t.inputTokens]: inputTokens,
          [t.outputTokens]: outputTokens,
          [t.withheld]: withheld,
        }}
      />
    </>
  );
}

function Results({ run: { step, state, results, progress } }: { readonly run: RunStatus }): ReactNode {
  const t = useMessages(messages);
  if (state === 'running') return null;
  const counts = Object.entries(results).map(([name, count]) => [t.results[name as AssistResult['status']], count]);
  return (
    <>
      <p role="status" className={state === 'done' && !results.failed ? 'notice success' : 'notice warning'}>
        {step === 'undo' && state === 'done' ? t.undone : t.ended[state]}
      </p>
      <Figures figures={{ ...Object.fromEntries(counts), [t.remaining]: progress.total - progress.done }} />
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
