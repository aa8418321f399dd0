// Turns the dismissal of an issue into an anchored change.
import { isDismissible, placeOf } from '#extractors/validation/dismissals.ts';
import { anchorsOf, type LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Change } from '#schemas/edits/correction.ts';

/** Throws `bad_args` if there is no such issue, or if it cannot be dismissed. */
export function issueDismissal({ record, layout }: LaidOutRecord, pointer: string): Change {
  const issue = record.issues.find((_, i) => pointer === `/issues/${i}`);
  if (!issue)
    throw new MinutebookError(
      'bad_args',
      `The record has no issue ${JSON.stringify(pointer)}. Give a pointer such as /issues/0.`,
    );
  if (issue.path.endsWith('/unchecked'))
    throw new MinutebookError('bad_args', 'An unchecked page cannot be dismissed. Check it, and release it.');
  if (issue.path.endsWith('/marker'))
    throw new MinutebookError('bad_args', 'This warning ends when you mask or release the words under the marker.');
  if (!isDismissible(issue))
    throw new MinutebookError('bad_args', `${issue.code} cannot be dismissed. It ends when its cause is corrected.`);
  const { spans, path } = placeOf(issue, record);
  return { op: 'dismiss', code: issue.code, anchors: anchorsOf(layout, spans), ...(spans.length === 0 && { path }) };
}
