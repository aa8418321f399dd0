// Keeps the status of a run up to date while one of its steps works.
import { costOf } from '#assist/endpoint/budget.ts';
import { isEndpointFailure } from '#assist/endpoint/reply.ts';
import type { Silence } from '#assist/endpoint/silence.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import type { Activity, Reading } from '#assist/runs/run.ts';
import type { Price } from '#schemas/assist/model-choice.ts';
import { causeOf } from './failures.ts';
import type { RunStatus } from './schemas.ts';

export type RunProgress = Required<Pick<Reading, 'onActivity' | 'onStep' | 'onQuota' | 'onSilence' | 'onReply'>>;

interface StepEnd {
  end(report: AssistReport): void;
  fail(error: Error): void;
}

/** Resets the status for the step. */
export function followProgress(status: RunStatus, step: RunStatus['step'], price?: Price): RunProgress & StepEnd {
  const update = (change: Partial<RunStatus>): void => void Object.assign(status, change);
  const none = (): RunStatus['progress'] => ({ done: 0, total: 0 });
  // A book is one file, so its pages are counted instead.
  const pages = { done: 0, total: step === 'send' ? (status.pages?.waiting ?? 0) : 0 };
  const counts: Record<Activity, RunStatus['progress']> = {
    transcribe: pages,
    read: none(),
    learn: none(),
    update: none(),
  };
  const ended = { activity: undefined, waitsUntil: undefined, progress: counts.read };
  update({ ...ended, step, state: 'running', results: {}, problem: null });
  update({ cause: undefined, diagnosis: undefined, cost: undefined, changes: undefined });
  const silences = new Set<Silence>();
  const showSilence = (): void => update({ silence: [...silences][0] });
  return {
    onActivity: (activity) => update({ activity, progress: counts[activity] }),
    onQuota: (wait) => update({ waitsUntil: new Date(Date.now() + wait).toISOString() }),
    onSilence(silence, ended) {
      silences.add(silence);
      showSilence();
      ended.addEventListener('abort', () => silences.delete(silence) && showSilence());
    },
    onReply(reply) {
      update({
        waitsUntil: undefined,
        ...('failure' in reply && { cause: causeOf(reply), diagnosis: reply.diagnosis }),
      });
      if ('failure' in reply && isEndpointFailure(reply.failure)) return;
      if (status.activity === 'transcribe') pages.done = Math.min(pages.total, pages.done + 1);
    },
    onStep(total, { documents, usage }) {
      const progress = status.activity === 'transcribe' ? none() : status.progress;
      progress.total += total;
      status.results = documents;
      return {
        add(result) {
          if (result?.status !== 'failed') progress.done += 1;
          status.cost = costOf(usage, price);
          // An estimate for many documents need not repeat why old answers were rejected.
          const isNews = step === 'send' || status.request.document;
          if (result?.status === 'failed' || (result?.status === 'rejected' && isNews))
            status.problem = result.message ?? null;
        },
      };
    },
    end({ stop, cost, pages, disputes, taught, documents, usage: { budgetReached } }) {
      const hasFailed =
        stop === 'endpoint' || (step === 'send' && documents.failed && !documents.applied && !pages?.transcribed);
      const state = stop === 'interrupted' ? 'cancelled' : hasFailed ? 'failed' : 'done';
      update({ ...ended, state, cost, pages, disputes, budgetReached, templates: taught && [...taught.templates] });
    },
    fail: (error) =>
      update({ ...ended, state: 'failed', cause: undefined, diagnosis: undefined, problem: error.message }),
  };
}
