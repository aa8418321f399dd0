// Lets the user leave documents out of a profile, which is then learned again.
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link, useLocation } from 'wouter';
import type { LearningJob, Preview } from '#schemas/learning/teaching.ts';
import { api } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { messages } from './messages.ts';

export interface Choice {
  readonly leftOut: ReadonlySet<string>;
  /** True if the preview was made with other documents. */
  readonly isChanged: boolean;
  readonly isPending: boolean;
  readonly error: Error | null;
  toggle(id: string): void;
  learnAgain(): void;
}

export function useChoice(preview: Preview | null | undefined): Choice {
  const [, navigate] = useLocation();
  const [toggled, setToggled] = useState<ReadonlySet<string>>(new Set());
  const leftOut = toggled.symmetricDifference(new Set(preview?.leftOut.map(({ id }) => id)));
  const { mutate, isPending, error } = useMutation({
    mutationFn: () =>
      api<LearningJob>('/v1/learning', { body: { document: preview?.learnedFrom[0]?.id, leaveOut: [...leftOut] } }),
    onSuccess: ({ id }) => navigate(`/teach?job=${id}`),
  });
  return {
    leftOut,
    isChanged: toggled.size > 0,
    isPending,
    error,
    toggle: (id) => setToggled(toggled.symmetricDifference(new Set([id]))),
    learnAgain: () => mutate(),
  };
}

interface LeaveOutProps {
  readonly id: string;
  readonly name: string;
  readonly choice: Choice;
}

export function LeaveOut({ id, name, choice }: LeaveOutProps): ReactNode {
  const t = useMessages(messages);
  return (
    <label className="row nowrap">
      <input
        type="checkbox"
        aria-label={`${t.leaveOut} ${name}`}
        checked={choice.leftOut.has(id)}
        onChange={() => choice.toggle(id)}
      />
      {t.leaveOut}
    </label>
  );
}

interface DocumentChoicesProps {
  readonly preview: Preview;
  readonly choice: Choice | undefined;
}

/** The examples, and the documents that are left out already. */
export function DocumentChoices({ preview: { learnedFrom, leftOut }, choice }: DocumentChoicesProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const column = (title: string, documents: Preview['leftOut']): ReactNode =>
    documents.length > 0 && (
      <div>
        <h3>{title}</h3>
        <ul className="plain-list">
          {documents.map(({ id, name, date }) => (
            <li key={id}>
              <Link className="truncate" href={links.document(id)}>
                {name}
              </Link>
              {date && <span className="muted nowrap">{format.date(date)}</span>}
              <span className="teach-aside">{choice && <LeaveOut id={id} name={name} choice={choice} />}</span>
            </li>
          ))}
        </ul>
      </div>
    );
  return (
    <section className="card stack">
      <div className="teach-columns">
        {column(t.examples, learnedFrom)}
        {column(t.isLeftOut, leftOut)}
      </div>
      {choice && <small className="muted">{t.leaveOutHelp}</small>}
    </section>
  );
}
