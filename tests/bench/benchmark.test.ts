// The benchmark's committed files, its keys without text, and its floors.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { promptVersion } from '#assist/reading/prompt.ts';
import { committedAnswers } from '#bench/benchmark/answers/replay.ts';
import {
  archiveNames,
  archivesFolder,
  committedKeys,
  committedScores,
  keyedNames,
  listedFiles,
  scoresOf,
} from '#bench/benchmark/archives.ts';
import { commitScores, registerFigures } from '#bench/benchmark/figures.ts';
import { changedFacts, type Scored } from '#bench/benchmark/floors.ts';
import { positionOf, wordsAt } from '#bench/benchmark/positions.ts';
import { coverage, coverageFailures, floorFailures } from '#bench/benchmark/report.ts';
import { wordsOf } from '#evaluation/archives/matching.ts';
import { type Finding, finding, measures, verdicts } from '#evaluation/archives/scores.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { requestedAnswers } from '#schemas/assist/model.ts';
import { rangeOf } from '#training/accuracy/pages.ts';
import { inventedPages } from '#training/data/invented.ts';

describe('the committed archives', () => {
  it.each(archiveNames())('%s has keys and scores for the same listed files, and a publisher', (name) => {
    const [listed, keyed, scored] = [listedFiles, committedKeys, committedScores].map((read) =>
      read(name).map(({ file }) => file),
    );
    expect(keyed?.length).toBeGreaterThan(0);
    expect(listed).toEqual(expect.arrayContaining(keyed ?? []));
    expect(scored).toEqual(keyed);
    expect(fs.readFileSync(path.join(archivesFolder, 'README.md'), 'utf8')).toContain(`\`${name}\``);
  });

  it.each(archiveNames())('%s has answers to the current prompt for its keyed files, and their scores', (name) => {
    const answers = committedAnswers(name);
    expect(new Set(answers.map(({ file }) => file))).toEqual(new Set(keyedNames(name)));
    expect(new Set(answers.map((each) => each.promptVersion))).toEqual(new Set([promptVersion]));
    expect(committedScores(name, 'answer-scores').map(({ file }) => file)).toEqual(keyedNames(name));
  });

  it('hold no text of the minutes', () => {
    const choices = [...JSON.stringify(z.toJSONSchema(requestedAnswers[promptVersion])).matchAll(/"enum":(\[.*?\])/gu)];
    const known = [...measures, ...verdicts, 'list', 'total', ...choices.flatMap(([, list = '']) => JSON.parse(list))];
    const texts = new Set<string>();
    for (const file of fs.globSync('*/{keys,scores,answers,answer-scores}.jsonl', { cwd: archivesFolder }))
      for (const line of fs.readFileSync(path.join(archivesFolder, file), 'utf8').trim().split('\n'))
        JSON.parse(line, (field, value) => {
          if (typeof value === 'string' && field !== 'file') texts.add(value);
          return value;
        });
    expect(texts.size).toBeGreaterThan(1_000);
    expect([...texts].filter((text) => !known.includes(text) && !/^(?:p\d+-)?[\da-f]*$/u.test(text))).toEqual([]);
  });

  it.each([
    ['docs/accuracy.md', 'register'],
    ['README.md', 'counting'],
  ])('have the scores that %s gives', (file, name) => {
    const page = fs.readFileSync(path.join(packageRoot, file), 'utf8');
    expect(page.slice(...rangeOf(name, page)).trim()).toBe(registerFigures()[name]);
  });
});

describe('a position', () => {
  const layoutOf = (sentence: string) =>
    layOut(inventedPages(`# Harbour Board\nThe pier was inspected.\n${sentence}`, 'en-harbour', 0).document);
  const sentence = 'Resolved to pay Åberg & Søn £1,450 for the repair of the old pier before the winter storms begin.';
  const layout = layoutOf(sentence);

  it.each(['repair of the old pier', 'Åberg & Søn', 'pay 1,450 old pier storms', 'Harbour repair'])(
    'gives back %j, and nothing between',
    (words) => {
      expect(wordsOf(wordsAt(positionOf(words, layout), layout))).toEqual(wordsOf(words));
    },
  );

  it('does not follow a misreading of the page', () => {
    const position = positionOf('repair of the old pier', layout);
    expect(wordsAt(position, layoutOf(sentence.replace('old', 'oId')))).toBe('repair of the pier unread0');
    expect(wordsAt(position, null)).toBe('unread0 unread1 unread2 unread3 unread4');
  });

  it('keeps the place of a word that is not printed', () => {
    expect(wordsAt(positionOf('old jetty', layout), layout)).toBe('old unread0');
  });
});

describe('the floors', () => {
  const read = (missed: number, total = 100): Finding[] =>
    Array.from({ length: total }, (_, key) => finding('kinds', key < missed ? 'missed' : 'right', key, `fact ${key}`));
  const archive = (name: string, before: Finding[], now: Finding[]): Scored => ({
    name,
    committed: [scoresOf('may.pdf', before), scoresOf('vanished.pdf', read(0))],
    findings: new Map([['may.pdf', now]]),
  });

  it('let one archive lose three points, counted without a file that has vanished', () => {
    expect(floorFailures([archive('holmby', read(20), read(23))])).toEqual([]);
    expect(floorFailures([archive('holmby', read(20), read(24))])).toEqual([
      'holmby: kinds is 76.0, below its floor of 77.0.',
    ]);
  });

  it('let several archives lose only one point together', () => {
    const archives = ['a', 'b', 'c'].map((name) => archive(name, read(20), read(22)));
    expect(floorFailures(archives)).toEqual(['all archives: kinds is 78.0, below its floor of 79.0.']);
  });

  it('let a small archive lose two facts', () => {
    expect([2, 3].map((lost) => floorFailures([archive('holmby', read(0, 7), read(lost, 7))]).length)).toEqual([0, 1]);
  });

  it('come with the facts that changed', () => {
    const before = [...read(2, 3), finding('business', 'false', 'p4-0a0a', 'Sell the boat.')];
    const now = read(0, 3).map((each, key): Finding => (key > 0 ? { ...each, verdict: 'missed' } : each));
    const changes = changedFacts(archive('holmby', before, now));
    expect(changes.map(({ isFixed, verdict, detail }) => [isFixed, verdict, detail])).toEqual([
      [false, 'missed', 'fact 2'],
      [true, 'missed', 'fact 0'],
      [true, 'false', 'on page 4, no longer listed'],
    ]);
  });
});

describe('a run that lacks files', () => {
  const missing = [{ file: 'may.pdf', reason: 'it is gone' }];
  const measured = [
    { name: 'holmby', files: 4, missing, store: 'store', findings: new Map() },
    { name: 'elm-park', files: 0, missing, store: null, findings: new Map() },
  ];

  it('says what it covered', () => {
    expect(coverage(measured).split('\n')).toEqual([
      'Left out of holmby, because it is gone: may.pdf',
      'Left out of elm-park, because it is gone: all files',
      'Covered 4 of 6 files, in 1 of 2 archives. The committed scores and the floors are for the same files.',
    ]);
  });

  it('passes only if it has nine tenths of them', () => {
    const withFiles = (files: number) => coverageFailures([{ name: 'holmby', files, missing, store: 'store' }]);
    expect(withFiles(9)).toEqual([]);
    expect(withFiles(8)).toEqual([expect.stringContaining('Over a tenth of the files are missing')]);
  });

  it('writes no scores', () => {
    expect(() => commitScores(measured)).toThrow('files of holmby, elm-park are missing');
  });
});
