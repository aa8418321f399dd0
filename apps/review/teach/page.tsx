// The Teach page: the review queue, or a job that learns, applies or rolls back a profile.
import './teach.css';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link, Redirect, useSearchParams } from 'wouter';
import type { LearningJob } from '#schemas/learning/teaching.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { useTitle } from '../frame/title.ts';
import { QueryState } from '../ui/states.tsx';
import { Job } from './job.tsx';
import { messages } from './messages.ts';
import { Queue } from './queue.tsx';

export function TeachPage(): ReactNode {
  const t = useMessages(messages);
  const [params] = useSearchParams();
  const [job, document] = [params.get('job'), params.get('document')];
  useTitle(t.title);
  return (
    <div className="page stack teach">
      <div className="row spread">
        <h1>{t.title}</h1>
        {(job || document) && <Link href="/teach">{t.toQueue}</Link>}
      </div>
      {job && <Job key={job} id={job} />}
      {!job && (document ? <StartLearning document={document} /> : <Queue />)}
    </div>
  );
}

/** Learning changes nothing, so a link may start it. The job's own address survives a reload. */
function StartLearning({ document }: { readonly document: string }): ReactNode {
  const query = useQuery({
    queryKey: ['teach', 'start', document],
    queryFn: () => api<LearningJob>('/v1/learning', { body: { document } }),
    gcTime: 0,
  });
  return <QueryState query={query}>{({ id }) => <Redirect replace to={`/teach?job=${id}`} />}</QueryState>;
}
