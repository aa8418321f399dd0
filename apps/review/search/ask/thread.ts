// The questions and answers under one search. The tab keeps them, so that the reader can open a citation or reload.

import { skipToken, useQuery } from '@tanstack/react-query';
import { ApiError, request } from '#apps/review/frame/api.ts';
import { useOrganization } from '#apps/review/frame/organization.ts';
import { queryClient } from '#apps/review/frame/query-client.ts';
import type { AnswerProgress, CitedAnswer } from '#schemas/assist/answer.ts';

export interface Thread {
  readonly turns: readonly { readonly question: string; readonly answer: CitedAnswer }[];
  /** The question that is being answered, or that failed. */
  readonly open?: {
    readonly question: string;
    readonly stop: AbortController;
    readonly progress?: AnswerProgress;
    readonly error?: Error;
  };
}

interface Asking extends Thread {
  ask(question: string): void;
  cancel(): void;
  clear(): void;
}

export function useThread(search: string): Asking {
  const organization = useOrganization().organization || undefined;
  const key = organization ? `${search}\n${organization}` : search;
  const [queryKey, storageKey] = [['ask', key], `minutebook.answers ${key}`];
  const { data: thread = { turns: [] } } = useQuery<Thread>({
    ...{ queryKey, queryFn: skipToken, gcTime: Infinity },
    initialData: () => ({ turns: JSON.parse(sessionStorage.getItem(storageKey) ?? '[]') }),
  });
  const set = (next: Thread): void => {
    queryClient.setQueryData(queryKey, next);
    try {
      sessionStorage.setItem(storageKey, JSON.stringify(next.turns));
    } catch {
      // The storage is full. The answers stay until the page is reloaded.
    }
  };
  const { turns } = thread;
  return {
    ...thread,
    ask(question) {
      const stop = new AbortController();
      const open = { question, stop };
      set({ turns, open });
      const body = { question, organization, earlier: turns.at(-1)?.answer.thread };
      answerTo(body, stop.signal, (progress) => set({ turns, open: { ...open, progress } })).then(
        (answer) => set({ turns: [...turns, { question, answer }] }),
        (error: Error) => set(stop.signal.aborted ? { turns } : { turns, open: { ...open, error } }),
      );
    },
    cancel: () => thread.open?.stop.abort(),
    clear: () => set({ turns: [] }),
  };
}

/** EventSource cannot post. */
async function answerTo(
  body: object,
  signal: AbortSignal,
  onProgress: (progress: AnswerProgress) => void,
): Promise<CitedAnswer> {
  const response = await request('/v1/ask/events', { body, signal });
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const events = (rest + part.value).split('\n\n');
    rest = events.pop() ?? '';
    for (const event of events) {
      const [, kind, json = 'null'] = /^event: (\w+)\ndata: (.*)$/s.exec(event) ?? [];
      const data = JSON.parse(json);
      if (kind === 'answer') return data;
      if (kind === 'problem') throw new ApiError(data.status, data);
      if (kind === 'progress') onProgress(data);
    }
  }
  throw new ApiError(0);
}
