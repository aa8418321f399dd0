// A folder of a model's requests and answers: NAME.txt is the text of a request, and NAME.json its answer.
import fs from 'node:fs';
import path from 'node:path';
import { parseJson } from '#assist/endpoint/reply.ts';

export interface SavedAnswer {
  readonly name: string;
  readonly request: string;
  readonly answer: string;
}

/** The share of a request's text that must be unchanged for its answer to serve a later version of it. */
const minUnchanged = 0.95;

export function savedAnswers(folder: string): SavedAnswer[] {
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');
  return fs
    .readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .map((file) => file.slice(0, -'.json'.length))
    .filter((name) => fs.existsSync(path.join(folder, `${name}.txt`)))
    .map((name) => ({ name, request: read(`${name}.txt`).trim(), answer: read(`${name}.json`) }));
}

/** The answer to this request, or to the only one that is almost the same, with the pointers moved to the new blocks. */
export function answerFor(request: string, saved: readonly SavedAnswer[]): SavedAnswer | undefined {
  const same = saved.find((each) => each.request === request.trim());
  if (same) return same;
  const blocks = blocksOf(request);
  const similar = saved.flatMap((each) => {
    const numbers = newNumbers(blocksOf(each.request), blocks);
    return numbers ? { ...each, answer: renumbered(each.answer, numbers) } : [];
  });
  return similar.length === 1 ? similar[0] : undefined;
}

/** The words of each block in the order of their numbers, without style or layout. */
function blocksOf(request: string): string[] {
  const blocks: string[] = [];
  for (const [, number, text = ''] of request.matchAll(/(?:^|\| |(?<= ))#(\d+) (.*?)(?= #\d+ |$)/gmu))
    blocks[Number(number) - 1] ??= text.replace(/^\{[^}]*\}/u, '').replaceAll(/[\s*|↵]/gu, '');
  return Array.from(blocks, (text = '') => text);
}

/** Null if too much differs. A block that was changed, added or removed has no new number. */
function newNumbers(before: readonly string[], after: readonly string[]): Map<number, number> | null {
  const numbers = new Map<number, number>();
  let [next, unchanged] = [0, 0];
  for (const [i, text] of before.entries()) {
    // A repeated text, such as "Carried.", only counts beside the same neighbour.
    const isUnique = before.indexOf(text) === before.lastIndexOf(text);
    const found = after.findIndex(
      (other, k) => k >= next && other === text && (isUnique || k === next || after[k + 1] === before[i + 1]),
    );
    if (found < 0) continue;
    numbers.set(i + 1, found + 1);
    [next, unchanged] = [found + 1, unchanged + text.length];
  }
  return unchanged >= minUnchanged * Math.max(before.join('').length, after.join('').length) ? numbers : null;
}

/** A pointer to a block without a new number points at block 0, so the product drops and counts it. */
function renumbered(answer: string, numbers: ReadonlyMap<number, number>): string {
  const moved = (range: string): string => range.replaceAll(/\d+/gu, (old) => String(numbers.get(Number(old)) ?? 0));
  return JSON.stringify(parseJson(answer) ?? null, function (this: object, key, value: unknown) {
    const isItemNumber = key === 'number' && 'level' in this;
    return typeof value === 'string' && !isItemNumber ? value.replace(/^\d+(?:-\d+)?(?=\||$)/u, moved) : value;
  });
}
