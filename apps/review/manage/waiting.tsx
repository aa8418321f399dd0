// What waits for an answer in each step of Manage, and the line on the start page that leads there.
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { OpenQuestions } from '#catalogue/browse/open-questions.ts';
import { catalogueQuery } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { type Page, steps } from '../frame/sections.ts';
import { useCan } from '../frame/session.ts';
import { messages } from './messages.ts';

/** Undefined for a key that cannot answer them. */
export function useOpenQuestions(isWanted = true): OpenQuestions | undefined {
  const enabled = useCan('review') && isWanted;
  return useQuery({ ...catalogueQuery<OpenQuestions>('/v1/open-questions'), enabled }).data;
}

/** Whether files are public is one question, however many they are. */
export function useWaiting(isWanted = true): Partial<Record<Page['name'], number>> {
  const open = useOpenQuestions(isWanted);
  if (open === undefined) return {};
  const add = open.failed + Math.min(1, open.unanswered);
  return { add, sort: open.kinds, name: Math.min(1, open.organizations), check: open.doubts - open.wordings };
}

export function WaitingLine(): ReactNode {
  const t = useMessages(messages).waiting;
  const waiting = useWaiting();
  const first = steps.find(({ name }) => waiting[name]);
  const count = Object.values(waiting).reduce((sum, each) => sum + each, 0);
  return (
    first && (
      <p className="notice info">
        <Link href={first.href}>{t(count)}</Link>
      </p>
    )
  );
}
