// Shows the jobs that wait for the language model.
import pc from 'picocolors';
import type { GroupStatus } from '#operations/tasks/queue/model-jobs.ts';
import { counted } from '../terminal.ts';
import { row } from '../views/report-view.ts';
import { costText, usageText } from './report.ts';

export function jobsText({ waiting, stopped, usage, cost, hasFailures }: GroupStatus): string {
  return [
    row('model jobs', waiting, pc.yellow, 'waiting for `minutebook work --model NAME` or the server'),
    row('not sent', stopped, pc.yellow, 'over budget or after useless answers; enqueue again, or restart the server'),
    hasFailures && "Some documents got no usable answer. The workers' logs say why.",
    usage?.requests && usageText({ mode: 'endpoint', usage, cost }),
  ]
    .filter(Boolean)
    .join('\n');
}

export function waitingText({ waiting, usage, cost }: GroupStatus): string {
  const sent = `${counted(usage?.requests ?? 0, 'request')} sent${costText(cost)}`;
  return `${counted(waiting, 'file')} waiting for \`minutebook work --model NAME\`; ${sent}`;
}
