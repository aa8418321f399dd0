// A folder with a store, in which a user runs the command line.
import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import type { ResultOf } from '#operations/tasks/registry.ts';
import { minutebook } from '#tests/apps/command.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { pdfOf, type Wording } from '../revisions.ts';

export const meetings = {
  december: { day: '10 December 2024', subject: 'shelter' },
  january: { day: '14 January 2025', subject: 'pond', resident: 'Ivo Marsh' },
  february: { day: '11 February 2025', subject: 'clock', resident: 'Una Birch' },
} as const satisfies Record<string, Wording>;

export function clerkIn(
  environment: Record<string, string> = {},
  root = fs.mkdtempSync(path.join(scratchFolder(), 'office-')),
) {
  const run = (...args: string[]) => minutebook([...args, '--jobs', '1'], root, environment);
  async function must(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await run(...args);
    expect(code, stderr).toBe(0);
    return stdout;
  }
  const at = (...names: string[]): string => path.join(root, ...names);
  return {
    root,
    at,
    run,
    must,
    async save(file: string, wording: Wording): Promise<string> {
      const { bytes, id } = await pdfOf(wording);
      fs.mkdirSync(path.dirname(at(file)), { recursive: true });
      fs.writeFileSync(at(file), bytes);
      return id;
    },
    async update() {
      const { code, stdout, stderr } = await run('update', '--json');
      expect(stdout, stderr).not.toBe('');
      const result: ResultOf<'update'> = JSON.parse(stdout);
      const all = [...result.sources, ...result.outputs];
      const problems = all.flatMap((each) =>
        each.problems.map(({ code, isNew }) => `${isNew ? 'new' : 'old'} ${code}`),
      );
      return { ...result, code, problems, states: all.map(({ state }) => state).join(' ') };
    },
    async column(sql: string): Promise<string[]> {
      const [, ...rows] = (await must('query', sql, '--format', 'csv')).trim().split(/\r?\n/);
      return rows;
    },
  };
}
