// Results of `extract` onto standard output in the order of the input, or into files.
import { once } from 'node:events';
import type { Source } from '#pipeline/jobs/intake/files/listing.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { deliveredMeetings, type Result } from '#pipeline/jobs/workers/result.ts';
import { asImported } from '#pipeline/readers/formats/source.ts';
import { writeBelow } from './out-folder.ts';
import { targetsOf } from './targets.ts';

/** Takes each outcome as it comes; resolves when its result is written. */
export type Delivery = (outcome: Pick<Outcome, 'source'>, result: Result | null) => Promise<void>;

/**
 * Writes `NAME.json` (and `NAME.txt` if `text`) for each `NAME.pdf`, in the folders of the input. A document that failed
 * gets `NAME.failure.json`. An explanation goes to `NAME.explain.txt`.
 */
export function toFolder(folder: string, sources: readonly Source[], text: boolean): Delivery {
  const targets = targetsOf(sources.flatMap((source) => [source, ...(source.singles ?? [])]));
  return async ({ source }, result) => {
    const target = targets.get(source) ?? source.name;
    if (result?.failure) await writeBelow(folder, `${target}.failure.json`, indented(result.failure));
    for (const [index, meeting] of deliveredMeetings(result).entries()) {
      const name = index === 0 ? target : `${target}.meeting-${index + 1}`;
      if (text) await writeBelow(folder, `${name}.txt`, meeting.text);
      if (meeting.explanation) await writeBelow(folder, `${name}.explain.txt`, meeting.explanation);
      await writeBelow(folder, `${name}.json`, meeting.json);
    }
  };
}

/**
 * Writes one JSON document, or one line of JSON for each source in their order; of a failed one, its failure. An
 * explanation is written instead of its record.
 */
export function toStandardOutput(sources: readonly Source[], lines: boolean): Delivery {
  const ready = new Map<Source, string>();
  let [order, next] = [sources, 0];
  return async ({ source }, result) => {
    if (source.folder && !order.includes(source)) order = asImported(order, (single) => single === source);
    ready.set(source, contentOf(result, lines));
    for (let first = order[next]; first !== undefined && ready.has(first); first = order[next]) {
      const content = ready.get(first) ?? '';
      ready.delete(first);
      next += 1;
      if (!process.stdout.write(content)) await once(process.stdout, 'drain');
    }
  };
}

function contentOf(result: Result | null, line: boolean): string {
  const formatted = (json: string): string => (line ? `${JSON.stringify(JSON.parse(json))}\n` : json);
  if (result?.failure) return formatted(indented(result.failure));
  return deliveredMeetings(result)
    .map(({ json, explanation }) => (explanation ? explanation + (line ? '\n' : '') : formatted(json)))
    .join('');
}

function indented(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
