import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { finding } from '#evaluation/archives/scores.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { archiveTable } from '#training/accuracy/archives.ts';
import { documentedModelCell } from '#training/accuracy/expectations.ts';
import { keyedDecisions } from '#training/accuracy/gold-key.ts';
import { type Figures, rangeOf, writeFigures } from '#training/accuracy/pages.ts';
import { type Choice, planOf } from '#training/accuracy/plan.ts';
import { scratchFolder } from '../scratch.ts';

const pagesIn = (root: string) => ({
  readme: fs.readFileSync(path.join(root, 'README.md'), 'utf8'),
  page: fs.readFileSync(path.join(root, 'docs', 'accuracy.md'), 'utf8'),
});

describe('the written figures', () => {
  const marked = (name: string, text: string) => `<!-- generated: ${name} -->\n\n${text}\n\n<!-- end generated -->\n`;

  function written(figures: Figures, page: string, readme = '') {
    const root = fs.mkdtempSync(path.join(scratchFolder(), 'pages-'));
    fs.mkdirSync(path.join(root, 'docs'));
    fs.writeFileSync(path.join(root, 'docs', 'accuracy.md'), page);
    fs.writeFileSync(path.join(root, 'README.md'), readme);
    fs.writeFileSync(path.join(root, 'docs', 'evaluation.md'), '');
    writeFigures(figures, root);
    return pagesIn(root);
  }

  it('replace only the text between their own markers', () => {
    const page = (text: string) => `Before\n${marked('cities', text)}Between\n${marked('volumes', 'old')}`;
    expect(written({ cities: 'new' }, page('old')).page).toBe(page('new'));
  });

  it.each(['', '<!-- generated: cities -->\nProse\n'])('need both markers: %j', (start) => {
    expect(() => written({ cities: 'new' }, start + marked('volumes', 'old'))).toThrow('needs the line');
  });

  it('go into every page that has their marker', () => {
    const { readme, page } = written({ cities: 'new' }, marked('cities', 'old'), `Intro\n${marked('cities', 'older')}`);
    expect([readme, page]).toEqual([`Intro\n${marked('cities', 'new')}`, marked('cities', 'new')]);
  });

  it('have the kinds of minutes in docs/accuracy.md, and both readers on unseen minutes in the README', () => {
    const { readme, page } = pagesIn(packageRoot);
    expect(page.slice(...rangeOf('expectations', page))).toContain('| a typewritten scan |');
    expect(readme.slice(...rangeOf('counting', readme))).toMatch(/^\| business[^|]*(?:\| \d+ \(\d+\) ){4}\|$/mu);
  });
});

describe('the plan', () => {
  const plan = (choice: Partial<Choice>) => planOf({ data: 'real', gold: [], ...choice });

  it('writes the chosen parts for the installed model and the real minutes', () => {
    expect(plan({ only: ['cities', 'regression'] })).toEqual([
      { part: 'cities', writes: true },
      { part: 'regression', writes: false },
    ]);
  });

  it.each<Partial<Choice>>([{ model: 'mine' }, { gold: ['mine'] }, { data: false }])(
    'writes nothing with %j',
    (choice) => {
      expect(new Set(plan(choice).map(({ writes }) => writes))).toEqual(new Set([false]));
    },
  );

  it('refuses a part that cannot be measured', () => {
    expect(() => plan({ data: false, only: ['archives'] })).toThrow('MINUTEBOOK_DATA');
    expect(() => plan({ model: 'mine', only: ['archives'] })).toThrow('only the installed model');
    expect(() => plan({ only: ['expectations'] })).toThrow('--answers');
  });

  it("includes the table of expectations only with a model's answers", () => {
    expect(plan({}).map(({ part }) => part)).not.toContain('expectations');
    expect(plan({ answers: 'batches' })).toContainEqual({ part: 'expectations', writes: true });
  });

  it("measures the offline column alone without a model's answers, and keeps the model's", () => {
    expect(plan({})).toContainEqual({ part: 'offline-expectations', writes: true });
    expect(plan({ answers: 'batches' }).map(({ part }) => part)).not.toContain('offline-expectations');
    const cell = documentedModelCell('a typewritten scan', packageRoot);
    expect(cell).toMatch(/^\*\*\d+\*\* \(\d+ of \d+ false\)$/u);
    expect(pagesIn(packageRoot).page).toContain(`false) | ${cell} | yes |`);
  });
});

it("gives a gold record's decisions the outcomes of a key, and leaves out those that only take note", () => {
  const outcomes = ['elected', 'noted', 'rejected', 'returned'] as const;
  const item = { number: '1', title: 'Pier', level: 1, page: 1, public: null, caseNumber: null } as const;
  const items = [{ ...item, decisions: outcomes.map((outcome) => ({ text: outcome, outcome })) }];
  expect(keyedDecisions({ items })).toEqual([
    { words: 'elected', outcome: 'adopted' },
    { words: 'rejected', outcome: 'rejected' },
    { words: 'returned', outcome: 'referred' },
  ]);
});

it("turns a scorer's findings into totals without any name", () => {
  const verdicts = [
    ...Array.from({ length: 39 }, (_, key) => finding('decisions', 'right', key, 'Holmby buys tables')),
    finding('decisions', 'false', 'p1-0a0a', 'Holmby buys chairs'),
    ...(['right', 'right', 'right', 'half', 'missed', 'false'] as const).map((verdict) =>
      finding('spending', verdict, 'total', 'holmby.pdf'),
    ),
    finding('chairs', 'right', '2020-01-01'),
  ];
  const table = archiveTable([{ name: 'holmby', files: 7, members: 97.6, verdicts }]);
  expect(table).toContain('| another archive | 7 | 98 | 99 | 1 of 40 | 3 of 6 | – |');
  expect(table).toContain('1 too high, 1 too low with an amount marked unknown, and 1 too low without');
  expect(table).not.toMatch(/holmby/iu);
});
