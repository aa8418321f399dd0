import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { buildProgram } from '#apps/cli/program.ts';
import { commandReference, printedHelp } from '#apps/cli/reference.ts';
import { errorTable } from '#pipeline/system/errors.ts';

const reference = await commandReference();
const program = await buildProgram();
const sectionOf = (name: string): string => reference.split(/^## /m).find((part) => part.startsWith(`${name}\n`)) ?? '';
const helps = new Map([program, ...program.commands].map((command) => [command.name(), printedHelp(command)]));
const commands = program.commands.map((command) => command.name());

describe('the help', () => {
  it('stands in docs/commands.md (node apps/cli/reference.ts --write)', () => {
    expect(fs.readFileSync(path.join(import.meta.dirname, '..', '..', 'docs', 'commands.md'), 'utf8')).toBe(reference);
  });

  it('has no example with single quotes, which cmd.exe passes on', () => {
    const examples = [...helps.values()].flatMap((help) => help.split('\n')).filter((line) => line.startsWith('  $ '));
    expect(examples.filter((line) => line.replaceAll(/"[^"]*"/g, '').includes("'"))).toEqual([]);
  });

  it('has the commands that were promised', () => {
    expect(commands).toEqual(
      expect.arrayContaining([
        'extract',
        'import',
        'status',
        'failures',
        'retry',
        'show',
        'evaluate',
        'doctor',
        'demo',
      ]),
    );
  });

  it.each(commands)('of %s says what it does, in what way, and gives an example that uses it', (name) => {
    const section = helps.get(name);
    expect(section).toContain(`Usage: minutebook ${name}`);
    expect(section).toMatch(new RegExp(`\\$ minutebook ${name}\\b`));
    expect(section).toMatch(/--jobs <n>/);
  });

  it.each(program.commands)('of $_name has every option described in docs/commands.md', (command) => {
    const section = sectionOf(`minutebook ${command.name()}`);
    const shared =
      section.match(/^Shared options: [^`]*?(?=\n\n|\n`)/gm)?.flatMap((list) => list.split(/[\s,]+/)) ?? [];
    for (const { flags, long } of [command, ...command.commands].flatMap((each) =>
      each.options.filter(({ hidden }) => !hidden),
    )) {
      const isShared = shared.includes(long ?? '') && sectionOf('Shared options').includes(`  ${flags}  `);
      expect(isShared || section.includes(`  ${flags}  `), flags).toBe(true);
    }
  });

  it.each(commands)('of %s gives examples whose options it has', (name) => {
    const command = program.commands.find((candidate) => candidate.name() === name);
    const known = [program, command, ...(command?.commands ?? [])]
      .flatMap((each) => each?.options ?? [])
      .map(({ long }) => long);
    const examples = (helps.get(name) ?? '').matchAll(/^ {2}\$ minutebook (.*)$/gm);
    const used = [...examples].flatMap(([, line = '']) => [...(line.split(' | ')[0] ?? '').matchAll(/--[a-z-]+/g)]);
    expect(used.map(([option]) => option).filter((option) => !known.includes(option))).toEqual([]);
  });

  it('tells every exit code of the error table', () => {
    const section = sectionOf('minutebook');
    for (const [code, { exitCode }] of Object.entries(errorTable))
      expect(section).toMatch(new RegExp(`^\\s+${exitCode}\\s+.*\\b${code}\\b`, 'm'));
  });
});
