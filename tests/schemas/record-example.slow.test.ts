// Runs the worked example of docs/record.md.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { minutebook } from '../apps/command.ts';

const page = fs.readFileSync(path.join(import.meta.dirname, '..', '..', 'docs', 'record.md'), 'utf8');
const fenced = (language: string): string => page.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';

it('gives the facts that the manual shows for its minutes', async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-example-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  fs.writeFileSync(path.join(folder, 'little-marsh.txt'), fenced('text'));

  const { stdout } = await minutebook(['extract', 'little-marsh.txt'], folder);

  const shown = JSON.parse(fenced('json'));
  expect(shown.items).toHaveLength(2);
  expect(JSON.parse(stdout)).toMatchObject(shown);
});
