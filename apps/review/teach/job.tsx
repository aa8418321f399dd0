// Follows a job from learning through its preview to the updated documents.

import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { Link } from 'wouter';
import type { LearningJob, Preview } from '#schemas/learning/teaching.ts';
import { api } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { ErrorState, Loading } from '../ui/states.tsx';
import { Changes } from './changes.tsx';
import { DocumentChoices, useChoice } from './leave-out.tsx';
import { Lessons } from './lessons.tsx';
import { messages } from './messages.ts';
import { ProgressBar, pollInterval } from './progress.tsx';
import { RollBack } from './roll-back.tsx';

const isRunning = (state?: string): state is 'learning' | 'applying' | 'rolling-back' =>
  state === 'learning' || state === 'applying' || state === 'rolling-back';

export function Job({ id }: { readonly id: string }): ReactNode {
  const t = useMessages(messages);
  const client = useQueryClient();
  const url = `/v1/learning/${encodeURIComponent(id)}`;
  const {
    data: job,
    error,
    refetch,
  } = useQuery({
    queryKey: ['teach', 'job', id],
    queryFn: () => api<LearningJob>(url),
    refetchInterval: ({ state }) => (isRunning(state.data?.state) && !state.error ? pollInterval : false),
  });
  const apply = useMutation({ mutationFn: () => api(`${url}/apply`, { method: 'POST' }), onSuccess: () => refetch() });
  const choice = useChoice(job?.preview);
  const isDone = job?.state === 'applied' || job?.state === 'rolled-back';
  // The records that other pages have cached are out of date now.
  useEffect(() => {
    if (isDone) client.removeQueries({ type: 'inactive' });
  }, [isDone, client]);
  if (error) return <ErrorState error={error} onRetry={refetch} />;
  if (!job) return <Loading />;
  const { state, progress, preview } = job;
  const open = state === 'ready' ? choice : undefined;
  const { rules = null, profile = null } = preview?.score ?? {};
  const isWorse = rules !== null && profile !== null && profile < rules && !choice.isChanged;
  const failure = apply.error ?? choice.error ?? (job.error && new Error(job.error));
  return (
    <>
      {preview && (
        <Summary preview={preview}>
          {state === 'ready' && (
            <>
              <Link className={isWorse ? 'button primary' : 'button'} href="/teach">
                {t.discard}
              </Link>
              <Button
                variant={isWorse ? 'default' : 'primary'}
                disabled={apply.isPending || choice.isPending}
                onClick={() => (choice.isChanged ? choice.learnAgain() : apply.mutate())}
              >
                {choice.isChanged ? t.updatePreview : isWorse ? t.applyAnyway : t.apply(preview.affected)}
              </Button>
            </>
          )}
          {state === 'applied' && <RollBack profile={preview} />}
        </Summary>
      )}
      <Failure error={failure || null} />
      {isRunning(state) && <ProgressBar label={t.states[state]} progress={progress} />}
      {state === 'ready' && isWorse && (
        <p role="alert" className="notice warning">
          {t.worse}
        </p>
      )}
      {state === 'ready' && (
        <p role="status" className="notice info">
          {choice.isChanged ? t.previewOutdated : t.states.ready}
        </p>
      )}
      {isDone && <Outcome job={job} />}
      {preview && <Lessons preview={preview} />}
      {preview && <DocumentChoices preview={preview} choice={open} />}
      {preview && <Changes preview={preview} choice={open} />}
    </>
  );
}

function Summary({
  preview: { name, examples, score, replaces },
  children,
}: {
  readonly preview: Preview;
  readonly children: ReactNode;
}): ReactNode {
  const t = useMessages(messages);
  const { percent } = useFormat();
  return (
    <section className="card stack">
      <div className="row spread">
        <div>
          <h2>{name}</h2>
          <p className="muted">
            {t.learnedFrom(examples)} {replaces && t.replaces}
          </p>
        </div>
        <div className="row">{children}</div>
      </div>
      <p className="row">
        {score && (
          <strong className="teach-score">
            {percent(score.rules ?? 0)} → {percent(score.profile ?? 0)}
          </strong>
        )}
        <span className="muted">{score ? t.score : t.noScore}</span>
      </p>
    </section>
  );
}

function Outcome({ job: { state, failures } }: { readonly job: LearningJob }): ReactNode {
  const t = useMessages(messages);
  if (failures.length === 0)
    return (
      <p role="status" className="notice success">
        {state === 'applied' ? t.states.applied : t.states['rolled-back']}
      </p>
    );
  return (
    <div role="alert" className="notice warning">
      {t.failures}
      <ul>
        {failures.map(({ id, message }) => (
          <li key={id}>
            <Link href={`/documents/${id}`}>{message}</Link>
          </li>
        ))}
      </ul>
    </div>
  );
}
