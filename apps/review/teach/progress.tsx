// Shows how far the server has come with a job.
import type { ReactNode } from 'react';
import type { Progress } from '#schemas/learning/teaching.ts';
import { useFormat } from '../frame/format.ts';

/** In milliseconds. */
export const pollInterval = 500;

export function ProgressBar({
  label,
  progress,
}: {
  readonly label: string;
  readonly progress: Progress | null;
}): ReactNode {
  const { number } = useFormat();
  const counted = progress?.total ? progress : undefined;
  return (
    <div className="card stack">
      <div className="row spread">
        <span role="status">{label}</span>
        {counted && (
          <span className="muted">
            {number(counted.done)} / {number(counted.total)}
          </span>
        )}
      </div>
      <progress aria-label={label} value={counted?.done} max={counted?.total} />
    </div>
  );
}
