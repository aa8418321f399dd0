// Shows on the terminal how far the language model is.
import { costOf } from '#assist/endpoint/budget.ts';
import { silenceText } from '#assist/endpoint/silence.ts';
import type { ModelHooks } from '#operations/runs/model.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import { startCounting } from '../progress/counting.ts';
import type { Settings } from '../settings.ts';
import { notice } from '../terminal.ts';
import { costText, estimateText } from './report.ts';

/** A shorter wait for a rate limit is not worth a line. */
const minNotedWait = 5_000;

export function modelProgress(settings: Settings, signal: AbortSignal, { price }: ModelChoice = {}): ModelHooks {
  const say = settings.quiet || settings.json ? undefined : notice;
  let noted = '';
  return {
    onEstimate: say && ((estimate, choice) => say(estimateText(estimate, choice))),
    onActivity(activity) {
      // On a terminal, the progress bar stands still meanwhile.
      if (activity === 'learn' && process.stderr.isTTY) say?.('Learning from the answers, on this machine…');
    },
    onQuota(wait, { diagnosis }) {
      const reason = diagnosis === 'overloaded' ? 'The provider is overloaded' : "The provider's rate limit is reached";
      if (wait >= minNotedWait) say?.(`${reason}. Waiting ${Math.round(wait / 1000)} seconds.`);
    },
    onSilence(silence) {
      // Several requests wait at once, and a slow model is late with each.
      if (new Date().toISOString() < noted) return;
      noted = silence.until;
      say?.(silenceText(silence));
    },
    onStep(total, { usage }) {
      const { add, end } = startCounting(total, settings, signal, () => costText(costOf(usage, price)));
      return { end, add: (result) => result?.status === 'failed' || add() };
    },
  };
}
