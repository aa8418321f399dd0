// The command line into docs/commands.md: `node apps/cli/reference.ts --write` brings it up to date.
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Command, Help, Option } from 'commander';
import { buildProgram } from './program.ts';

const file = path.join(import.meta.dirname, '..', '..', 'docs', 'commands.md');

const preface = `This page has the help that \`minutebook help --all\` and \`minutebook COMMAND --help\` print, but describes each [shared option](#shared-options) only once, and shows only the first two examples. The options of \`minutebook\` itself work with every command.
The [glossary](glossary.md) explains the terms. A [gold record](evaluation.md#labelling-your-own-minutes) is a file with the correct facts of a document.

To change this page, edit the help in the source code, and run \`node apps/cli/reference.ts --write\`.`;

/** Columns of the help in the docs, whatever the window is. */
const columns = 100;

/** What follows the second example. Each example has two lines. */
const laterExamples = /(?<=^Examples:(?:\n.+){4})\n[\s\S]*/m;

type IsShared = (option: Option) => boolean;

/** The help of the program and of each command, as Markdown. */
export async function commandReference(): Promise<string> {
  const program = await buildProgram();
  const help = program.createHelp();
  const textOf = (option: Option): string => `${option.flags} ${help.optionDescription(option)}`;
  const options = program.commands.flatMap(withSubcommands).flatMap((command) => help.visibleOptions(command));
  const shared = sharedOptions(options, textOf);
  const sharedTexts = new Set(shared.map(textOf));
  const isShared: IsShared = (option) => sharedTexts.has(textOf(option));
  return `${[
    '# Commands',
    preface,
    '## minutebook',
    fenced(printedHelp(program)),
    '## Shared options',
    fenced(optionList(shared, help)),
    ...program.commands.flatMap((command) => sectionOf(command, isShared)),
  ].join('\n\n')}\n`;
}

const withSubcommands = (command: Command): Command[] => [command, ...command.commands];
const fenced = (text: string): string => `\`\`\`text\n${text}\n\`\`\``;
const withoutOptions = (usage: string): string => usage.replace(' [options]', '');
const isHelp = (option: Option): boolean => option.long === '--help';

/** The options that several commands have, most of them with the same meaning. Other meanings stay with their command. */
function sharedOptions(options: Option[], textOf: (option: Option) => string): Option[] {
  const byFlag = Map.groupBy(options, (option) => option.long);
  return [...byFlag.values()].flatMap((namesakes) => {
    const [commonest = []] = [...Map.groupBy(namesakes, textOf).values()].sort((a, b) => b.length - a.length);
    return commonest.length > Math.max(1, namesakes.length / 2) ? commonest.slice(0, 1) : [];
  });
}

function optionList(options: Option[], help: Help): string {
  help.helpWidth = columns;
  const width = Math.max(...options.map((option) => option.flags.length));
  return options.map((option) => help.formatItem(option.flags, width, help.optionDescription(option), help)).join('\n');
}

/** A subcommand gets a block only if it has more to say than its line in the command's help. */
function sectionOf(command: Command, isShared: IsShared): string[] {
  const help = command.createHelp();
  const saysMore = (each: Command): boolean =>
    help.visibleArguments(each).length > 0 || !help.visibleOptions(each).every(isHelp);
  const commands = [command, ...command.commands.filter(saysMore)];
  return [`## minutebook ${command.name()}`, ...commands.map((each) => fenced(shortHelp(each, isShared)))];
}

/** The help of a command, with only the names of its shared options. */
function shortHelp(command: Command, isShared: IsShared): string {
  const help = command.createHelp();
  const options = help.visibleOptions(command).filter((option) => !isHelp(option));
  const names = options.filter(isShared).map((option) => option.long);
  const sharedLine = names.length > 0 ? `\n${help.boxWrap(`Shared options: ${names.join(', ')}`, columns)}\n` : '';
  command.configureHelp({
    showGlobalOptions: false,
    visibleOptions: () => options.filter((option) => !isShared(option)),
    commandUsage: (each) => withoutOptions(help.commandUsage(each)),
    subcommandTerm: (each) => withoutOptions(help.subcommandTerm(each)),
    visibleCommands: (each) => help.visibleCommands(each).filter((subcommand) => subcommand.name() !== 'help'),
    // The list of subcommands has already described each of them.
    commandDescription: (each) => (each.parent?.parent ? '' : each.description()),
    formatHelp: (each, helper) => help.formatHelp.call(helper, each, helper) + sharedLine,
  });
  return printedHelp(command).replace(laterExamples, '');
}

/** What `--help` prints, with the examples. */
export function printedHelp(command: Command): string {
  const pieces: string[] = [];
  command.configureOutput({
    writeOut: (text) => void pieces.push(text),
    getOutHelpWidth: () => columns,
    getOutHasColors: () => false,
  });
  command.outputHelp();
  return pieces.join('').trimEnd();
}

if (import.meta.main) {
  const wanted = await commandReference();
  if (process.argv.includes('--write')) await writeFile(file, wanted);
  else if ((await readFile(file, 'utf8')) !== wanted) process.exitCode = 1;
}
