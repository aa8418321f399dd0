// `--explain` and `--no-tagger`. No expectation depends on which facts the tagger finds.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { extractGold } from '#evaluation/extraction.ts';
import { readGold } from '#evaluation/gold-set.ts';
import { goldenFolder } from '#fixtures/golden.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { minutebook } from './command.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-tagger-options-'));
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

const pdf = path.join(goldenFolder, 'da-association', 'source.pdf');
const gold = JSON.parse(fs.readFileSync(path.join(goldenFolder, 'da-association', 'gold.json'), 'utf8'));
const read = (name: string) => fs.readFileSync(path.join(scratch, name), 'utf8');
const plain = (await minutebook(['extract', pdf])).stdout;

describe('extract --explain', () => {
  it('writes the explanation beside an unchanged record, or prints it instead', async () => {
    expect((await minutebook(['extract', pdf, '--explain', '--out', scratch])).code).toBe(0);
    expect(read('source.json')).toBe(plain);
    expect(read('source.explain.txt')).toMatch(/^ +p\. 1 +tagger +[01]\.\d\d +stands +"/m);
    expect((await minutebook(['extract', pdf, '--explain'])).stdout).toBe(read('source.explain.txt'));
  });
});

describe('--no-tagger', () => {
  it('extracts with the rules alone, under another configuration hash', async () => {
    const { stdout } = await minutebook(['extract', pdf, '--no-tagger']);
    expect(plain).toContain('"tagger-');
    expect(stdout).not.toContain('"tagger-');
    expect(JSON.parse(stdout).extraction.configHash).not.toBe(JSON.parse(plain).extraction.configHash);
  });

  it('finds the place and number of the meeting', async () => {
    const file = path.join(scratch, 'numbered.html');
    const head = '<h1>Minutes of Board Meeting No. 14</h1><p>Date: 3 May 2024</p><p>Location: Corn Hall</p>';
    fs.writeFileSync(file, `<html>${head}<h2>1. Oars</h2><p>It was agreed to buy the oars for the club.</p></html>`);
    const { stdout } = await minutebook(['extract', file, '--no-tagger']);
    expect(JSON.parse(stdout).meeting).toMatchObject({ number: '14', location: 'Corn Hall' });
  });

  it('applies to whole files and to gold with a range', async () => {
    const range = { from: { page: 1, side: 0, y: 0 }, to: null };
    fs.copyFileSync(pdf, path.join(scratch, 'whole.pdf'));
    fs.writeFileSync(path.join(scratch, 'whole.gold.json'), JSON.stringify(gold));
    fs.writeFileSync(path.join(scratch, 'part.gold.json'), JSON.stringify({ ...gold, file: 'whole.pdf', range }));
    const golds = await readGold(scratch);
    const configuration = resolveConfiguration({ tagger: false });
    const { signal } = new AbortController();
    const find = await extractGold(golds, { configuration, jobs: 1, signal, onOutcome: () => undefined });
    const records = await Promise.all(golds.map(find));
    expect(records.map((record) => Boolean(record?.items.length))).toEqual([true, true]);
    expect(JSON.stringify(records)).not.toContain('"tagger-');
  });

  it.each([
    ['--learn', '2'],
    ['--out', 'records'],
  ])('conflicts with %s of evaluate', async (...option) => {
    const { code, stderr } = await minutebook(['evaluate', '--gold', scratch, '--no-tagger', ...option]);
    expect(code).toBe(1);
    expect(stderr).toMatch(/--no-tagger.*cannot be used with/);
  });
});
