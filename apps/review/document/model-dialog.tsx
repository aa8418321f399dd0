// The dialog that estimates, and then sends, one document or some of its pages to the language model.
import '../archive/model/model.css';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import type { RunRequest, RunStatus } from '#operations/services/model/schemas.ts';
import type { ConfiguredModel } from '#schemas/assist/model.ts';
import { ConnectForm } from '../archive/model/connect-form.tsx';
import { ModelFailure, RequestFailure } from '../archive/model/failure.tsx';
import { messages } from '../archive/model/messages.ts';
import { useModelSetup } from '../archive/model/notice.tsx';
import { OutgoingDocument } from '../archive/model/outgoing.tsx';
import { canSend, Estimate, Results, RunProgress } from '../archive/model/run-views.tsx';
import { setupMessages } from '../archive/model/setup-messages.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { ProgressBar, pollInterval } from '../teach/progress.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { modelMessages } from './messages/model.ts';
import { useReload } from './reload.ts';
import { useWorkspace } from './workspace.ts';

interface Props {
  /** To transcribe. Without them, the text is sent. */
  readonly pages?: readonly number[] | undefined;
  onClose(): void;
}

export function ModelDialog({ pages, onClose }: Props): ReactNode {
  const [t, own] = [useMessages(modelMessages), useMessages(setupMessages)];
  const { id } = useWorkspace().record;
  const { model, setup } = useModelSetup();
  const { price, maxCost } = setup?.remembered?.choice ?? {};
  const request = { document: { id, pages: pages && [...pages] }, price, maxCost };
  const title = pages ? t.transcribeTitle(pages) : t.ask;
  return (
    <Dialog title={model ? title : own.connect} onClose={onClose}>
      <div className="stack model-run">
        {setup && model && <DocumentRun model={model} request={request} onClose={onClose} />}
        {setup && !model && <ConnectForm remembered={setup.remembered} />}
      </div>
    </Dialog>
  );
}

interface RunProps {
  readonly model: NonNullable<ConfiguredModel['model']>;
  readonly request: RunRequest;
  onClose(): void;
}

function DocumentRun({ model, request, onClose }: RunProps): ReactNode {
  const [t, shared] = [useMessages(messages), useMessages(modelMessages)];
  const { record, facts, cursor, setTab } = useWorkspace();
  const { run, act, error, isPending, isReverted } = useDocumentRun(request);
  const retry = (): void => act('estimate');
  const isText = !request.document?.pages;
  const button = (action: Action, label: string): ReactNode => (
    <Button variant={action === 'send' ? 'primary' : 'default'} aria-disabled={isPending} onClick={() => act(action)}>
      {label}
    </Button>
  );
  const showDisputes = (): void => {
    onClose();
    setTab('check');
    cursor.selectFact(facts.find(({ dispute }) => dispute));
  };
  if (error) return <RequestFailure error={error} onRetry={retry} />;
  if (isReverted) return <p className="notice success">{shared.reverted}</p>;
  if (!run) return <ProgressBar label={t.steps.estimate} progress={null} />;
  if (run.state === 'running')
    return (
      <>
        <RunProgress run={run} />
        {run.step === 'send' && <p className="muted">{t.background}</p>}
        {run.step === 'send' && <div className="row">{button('cancel', t.cancel)}</div>}
      </>
    );
  const isSent = run.step === 'send';
  const isWithheld = run.results.withheld || run.pages?.withheld;
  return (
    <>
      {isSent && <Results run={run} />}
      {canSend(run) && <Estimate run={run} model={model} />}
      {canSend(run) && isText && <OutgoingDocument id={record.id} />}
      {!isSent && !canSend(run) && !run.problem && (
        <p role="status">{isWithheld ? shared.withheld[isText ? 'text' : 'pages'] : shared.upToDate}</p>
      )}
      {run.problem && <ModelFailure cause={run.diagnosis ?? run.cause} detail={run.problem} onRetry={retry} />}
      <div className="row">
        {canSend(run) && button('send', shared.send)}
        {isSent && !!run.disputes && (
          <Button variant="primary" onClick={showDisputes}>
            {t.disputes(run.disputes)}
          </Button>
        )}
        {isText && record.extraction.model && button('revert', shared.revert)}
        <Button onClick={onClose}>{canSend(run) ? t.cancel : shared.back}</Button>
      </div>
    </>
  );
}

type Action = 'estimate' | 'send' | 'cancel' | 'revert';

interface DocumentRunState {
  readonly run: RunStatus | undefined;
  readonly error: Error | null;
  readonly isPending: boolean;
  readonly isReverted: boolean;
  act(action: Action): void;
}

/** Starts with the estimate. A run that was sent reloads the document when it ends, even if the dialog is closed. */
function useDocumentRun(request: RunRequest): DocumentRunState {
  const { id } = useWorkspace().record;
  const [run, setRun] = useState<RunStatus>();
  const reload = useReload();
  const follow = async (started: RunStatus): Promise<void> => {
    let status = started;
    while (status.state === 'running') {
      setRun(status);
      await new Promise((resolve) => setTimeout(resolve, pollInterval));
      status = await api<RunStatus>(`/v1/model/runs/${status.id}/status`);
    }
    if (status.step === 'send') await reload();
    setRun(status);
  };
  const { mutate, error, isPending, isSuccess, variables } = useMutation({
    async mutationFn(action: Action) {
      if (action === 'revert') return api(`/v1/documents/${id}/assist`, { method: 'DELETE' }).then(reload);
      if (action === 'estimate') return api<RunStatus>('/v1/model/runs', { body: request }).then(follow);
      return api<RunStatus>(`/v1/model/runs/${run?.id}/${action}`, { method: 'POST' }).then(follow);
    },
  });
  useEffect(() => mutate('estimate'), [mutate]);
  return {
    run,
    error,
    isPending: isPending && run?.state !== 'running',
    isReverted: isSuccess && variables === 'revert',
    act: (action) => (isPending && action !== 'cancel' ? undefined : mutate(action)),
  };
}
