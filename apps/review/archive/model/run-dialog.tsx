// The button and dialog that send many meetings to the language model. Shown only if one is connected or can be.
import './model.css';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { modelMessages } from '#apps/review/document/messages/model.ts';
import { api } from '#apps/review/frame/api.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useOrganization } from '#apps/review/frame/organization.ts';
import { pollInterval } from '#apps/review/teach/progress.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Dialog } from '#apps/review/ui/dialog.tsx';
import type { LatestRun, RunRequest } from '#operations/services/model/schemas.ts';
import { ChoiceForm } from './choice-form.tsx';
import { ConnectForm } from './connect-form.tsx';
import { ModelFailure, RequestFailure } from './failure.tsx';
import { messages } from './messages.ts';
import { useModelSetup } from './notice.tsx';
import { Outgoing } from './outgoing.tsx';
import { canSend, Estimate, Results, RunProgress } from './run-views.tsx';
import { setupMessages } from './setup-messages.ts';

const queryKey = ['model', 'run'];

interface Props {
  /** Of the document list. */
  readonly filters?: Readonly<Record<string, string>>;
  /** Offers the meetings with the largest unchecked sums in this scope. */
  readonly largestSums?: RunRequest['largestSums'];
  readonly isOpen: boolean;
  setOpen(isOpen: boolean): void;
}

export function ModelRunButton({ filters = {}, largestSums, isOpen, setOpen }: Props): ReactNode {
  const [t, shared, own] = [useMessages(messages), useMessages(modelMessages), useMessages(setupMessages)];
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
  const { organization } = useOrganization();
  const filter = Object.fromEntries(
    Object.entries({ ...filters, organization }).filter(([name, value]) => value && name !== 'order'),
  );
  const { mutate, error, isPending, variables } = useMutation({
    mutationFn(action: RunRequest | 'send' | 'retry' | 'cancel' | 'undo' | 'disconnect') {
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
  const { done = 0, total = 0 } = run?.progress ?? {};
  const isLearning = run?.activity === 'learn' || run?.activity === 'update';
  const busy = `${isLearning ? t.learning : shared.busy} ${total > 0 ? `${done} / ${total}` : ''}`;
  const open = (): void => {
    // An earlier estimate may be for other filters.
    setChoosing((run?.step === 'estimate' && !run.hasEarlierChanges) || (!!largestSums && !run?.request.largestSums));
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
    if (!model) return <ConnectForm remembered={setup.remembered} />;
    if (isRunning)
      return (
        <>
          <RunProgress run={run} />
          <p className="muted">{t.background}</p>
          <div className="row">{button('cancel', t.cancel)}</div>
        </>
      );
    if (!run || isChoosing || (run.step === 'estimate' && run.state === 'cancelled' && !run.hasEarlierChanges))
      return (
        <>
          <p className="muted">{own.connected(model.name, model.host)}</p>
          <ChoiceForm
            setup={setup}
            filter={filter}
            largestSums={largestSums && { ...largestSums, ...(organization && { organization }) }}
            last={last}
            onEstimate={(request) => isPending || mutate(request)}
          >
            <Button type="submit" variant="primary" aria-disabled={isPending}>
              {t.estimate}
            </Button>
            {setup.canConnect && button('disconnect', own.disconnect)}
          </ChoiceForm>
        </>
      );
    const isEstimate = run.step === 'estimate';
    const { meetings = 0, withheldCount = 0 } = run.changes ?? {};
    const hasChanged = !!(run.results.applied || run.pages?.transcribed || meetings + withheldCount);
    const canUndo =
      run.step === 'undo'
        ? run.state !== 'done' || !!run.problem
        : run.hasEarlierChanges || (!isEstimate && hasChanged);
    const disputes = run.step === 'send' && run.disputes;
    return (
      <>
        {isEstimate && run.state === 'done' && !canSend(run) && <p role="status">{`${t.nothing} ${t.skips}`}</p>}
        {isEstimate ? run.state === 'done' && <Estimate run={run} model={model} /> : <Results run={run} />}
        {run.problem && (
          <ModelFailure
            cause={run.diagnosis ?? run.cause}
            detail={run.problem}
            onRetry={() => isPending || mutate(run.step === 'undo' ? 'undo' : 'retry')}
          />
        )}
        {canSend(run) && run.estimate.documents > 0 && <Outgoing run={run} />}
        {!!disputes && <p>{t.disputed}</p>}
        <div className="row">
          {canSend(run) &&
            button(
              'send',
              run.pages?.waiting
                ? t.sendPages
                : (run.estimate.others ? t.sendDocuments : t.send)(run.estimate.documents),
            )}
          {!!disputes && (
            <Link className="button primary" href="/documents?review=disputed" onClick={() => setOpen(false)}>
              {t.disputes(disputes)}
            </Link>
          )}
          {canUndo && button('undo', t.undo)}
          <Button onClick={() => setChoosing(true)}>{t.again}</Button>
        </div>
        {canUndo && <small className="muted">{t.lastUndo}</small>}
      </>
    );
  };
  return (
    <>
      <Button small onClick={open}>
        {isRunning ? busy : `${largestSums ? t.readLargest : shared.ask}…`}
      </Button>
      {isOpen && (
        <Dialog title={model ? shared.ask : own.connect} onClose={() => setOpen(false)}>
          <div className="stack model-run">
            {content()}
            <RequestFailure
              error={error}
              onRetry={() =>
                variables &&
                mutate(variables === 'send' && run ? (run.hasEarlierChanges ? 'retry' : run.request) : variables)
              }
            />
          </div>
        </Dialog>
      )}
    </>
  );
}
