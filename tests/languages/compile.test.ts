import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { compileLanguage } from '#languages/compiler/compile.ts';
import { languageCodes, languagesFolder, loadLanguage, textsIn } from '#languages/compiler/folders.ts';

const finnish = textsIn(path.join(languagesFolder, 'fi'), '.yaml');

/** Compiles Finnish with another sections.yaml, which has one key. */
function sections(text: string): unknown {
  return JSON.parse(compileLanguage('xx', { ...finnish, 'sections.yaml': text }).wordLists.sections ?? '');
}

describe('the language compiler', () => {
  it('keeps the order of rows and entries, and fills in parts', () => {
    const text = `parts:\n  done: (a|b)\nlabels:\n  - decision: [z <done>,\n      '[x] y']\n  - other: [c]\n  - decision: [d]\n`;
    expect(sections(text)).toEqual({
      labels: [
        ['decision', ['z (a|b)', '[x] y']],
        ['other', ['c']],
        ['decision', ['d']],
      ],
    });
  });

  it('reads a file with a byte order mark, CRLF and decomposed letters', () => {
    const text = '\ufeff# Labels\r\nlabels:\r\n  - decision: [päätös,\r\n      no]\r\n'.normalize('NFD');
    expect(sections(text)).toEqual({ labels: [['decision', ['päätös', 'no']]] });
  });

  it.each([
    ['- decision: [(a|b]', 'labels, entry 1: brackets do not match in: (a|b'],
    ["- decision: ['(a [b) c]']", 'labels, entry 1: brackets do not match in: (a [b) c]'],
    ["- decision: ['by {who}']", 'labels, entry 1: no slot {who} in: by {who}'],
    ["- decision: ['by {name']", 'labels, entry 1: stray { in: by {name'],
    ["- decision: ['{name} and {name}']", 'labels, entry 1: Duplicate capture group name in: {name} and {name}'],
    ['- decision: [a]\n  - other: [a, b, a]', 'labels, entry 2: "a" is listed twice'],
    ['- decision: [<body> agreed]', 'labels, entry 1: <body> is not defined under "parts"'],
    ['- decision: [12]', 'labels, entry 1: 12 is not text; put the entry in quotes'],
    ['- verdict: [a]', 'labels, entry 1: Invalid option: expected one of'],
    ['- [a]', 'labels, entry 1: must be written as "- meaning: [phrases]"'],
    ['- decision: [a\n      b]', 'line 2: "a b" spans two lines; is a comma missing?'],
    ['- decision: [*board]', 'line 2: put *board in quotes'],
    ['- decision: [a]\nlabels: []', 'line 3: Map keys must be unique'],
    ['- decision: [a]\nlables: []', 'Unrecognized key: "lables"'],
  ])('names the file, the key and the cause for %j', (row, problem) => {
    expect(() => sections(`labels:\n  ${row}\n`)).toThrow(`languages/xx/sections.yaml: ${problem}`);
  });

  it('lists all missing and unknown files and keys at once', () => {
    const compile = (): unknown => compileLanguage('xx', { 'vote.yaml': '', 'sections.yaml': '{}', 'items.yaml': '' });
    expect(compile).toThrow('languages/xx/vote.yaml: unknown file');
    expect(compile).toThrow('languages/xx/votes.yaml: the file is missing');
    expect(compile).toThrow('languages/xx/sections.yaml: labels: the key is missing');
    expect(compile).toThrow('languages/xx/items.yaml: must hold "key: value" pairs');
  });
});

describe('a new language folder', () => {
  it('is found without registration, and compiled again after an edit or a damaged cache', async () => {
    const root = fs.mkdtempSync(path.join(os.tmpdir(), 'languages-'));
    onTestFinished(() => fs.rmSync(root, { recursive: true }));
    fs.cpSync(path.join(languagesFolder, 'fi'), path.join(root, 'et'), { recursive: true });
    expect((await loadLanguage('et', root)).settings.name).toBe('Finnish');
    expect(languageCodes(root)).toEqual(['et']);

    const settings = path.join(root, 'et', 'settings.yaml');
    fs.writeFileSync(settings, fs.readFileSync(settings, 'utf8').replace('name: Finnish', 'name: Estonian'));
    expect((await loadLanguage('et', root)).settings.name).toBe('Estonian');

    fs.writeFileSync(path.join(root, '.cache', 'et.json'), '{"key":');
    expect((await loadLanguage('et', root)).settings.name).toBe('Estonian');
  });
});
