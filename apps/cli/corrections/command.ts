// `minutebook corrections`: lists, makes and undoes corrections, and exports reviewed documents.

import { type Command, Option } from 'commander';
import { releasablePages } from '#extractors/privacy/closures/unchecked.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { archiveOf, runTask } from '../archive.ts';
import { catalogueOption } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { doubtsHint } from '../masks/doubts.ts';
import { reportInheritance } from '../masks/inheritance.ts';
import { storeOption } from '../options.ts';
import { settingsOf } from '../settings.ts';
import { counted, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { checkApproval, printPreview } from './approval.ts';
import { parseRequest, parseValues, readEdits } from './edits.ts';
import { correctionText } from './fact-view.ts';
import { addLookAlikes, mentionLookAlikes } from './look-alikes.ts';
import { protect } from './people.ts';
import { addPrompts } from './prompts.ts';
import { decideEverywhere, listRecurring } from './recurring.ts';
import { releaseAll } from './release.ts';
import {
  exportGold,
  listCorrections,
  listDisputes,
  listFacts,
  listMaskSuggestions,
  listPrivatePersons,
  listSensitiveNames,
  statusText,
} from './reports.ts';

/** Each subcommand's usage and help, and how its arguments after the id become an edit. */
const editCommands: readonly (readonly [
  string,
  string,
  (args: string[], place: object, everywhere?: boolean) => unknown,
])[] = [
  [
    'add <id> <role> <quote> [field=value...]',
    'make quoted text a heading, decision, vote, attendee, attachment or meeting field',
    ([role, quote, ...pairs], place) => ({
      op: 'add',
      role,
      selection: { quote, ...place },
      ...(pairs.length > 0 && { values: parseValues(pairs) }),
    }),
  ],
  [
    'set <id> <fact> <field=value...>',
    'change values of a fact',
    ([fact, ...pairs]) => ({ op: 'set', fact, values: parseValues(pairs) }),
  ],
  [
    'delete <id> <fact...>',
    'delete facts; an item merges into the one before it',
    (facts) => facts.map((fact) => ({ op: 'delete', fact })),
  ],
  ['accept <id> <fact...>', 'confirm facts as they are', (facts) => facts.map((fact) => ({ op: 'accept', fact }))],
  [
    'count <id> <quote>',
    'count the quoted sum as spending, or confirm that it is',
    ([quote], place) => ({ op: 'count', selection: { quote, ...place } }),
  ],
  [
    'leave-out <id> <quote>',
    'say that the quoted sum is no spending',
    ([quote], place) => ({ op: 'leave-out', selection: { quote, ...place } }),
  ],
  [
    'decide <id> <model|tagger> <dispute...>',
    'decide disputes for the model or the offline reader',
    ([reading, ...disputes]) => disputes.map((dispute) => ({ op: 'decide', dispute, reading })),
  ],
  [
    'line <id> <quote> <text>',
    'replace the whole line that has the quote',
    ([quote, text], place) => ({ op: 'line', selection: { quote, ...place }, text }),
  ],
  [
    'read-picture <id> <page>',
    'replace the text of a page with what OCR reads there',
    ([page]) => ({ op: 'read-picture', page: Number(page) }),
  ],
  [
    'close <id> <fact...>',
    'withhold items or attachments from the public',
    (facts) => facts.map((fact) => ({ op: 'close', fact })),
  ],
  [
    'make-public <id> <fact...>',
    'make items or attachments public',
    (facts) => facts.map((fact) => ({ op: 'open', fact })),
  ],
  [
    'make-public-from <id> <item>',
    'end a closed session: make this item public, and the later ones that are withheld for the same reason',
    ([fact]) => ({ op: 'open', fact, onward: true }),
  ],
  [
    'mask <id> <quote...>',
    'hide quoted text in all public output',
    (quotes, place, everywhere) => quotes.map((quote) => ({ op: 'mask', selection: { quote, ...place }, everywhere })),
  ],
  [
    'dismiss-mask <id> <quote...>',
    'leave quoted text public, and stop suggesting a mask for it',
    (quotes, place) => quotes.map((quote) => ({ op: 'dismiss-mask', selection: { quote, ...place } })),
  ],
  ['clear <id>', 'approve a document for publication, without confirming its facts', () => ({ op: 'clear' })],
  [
    'add-boundary <id> <quote>',
    'start another meeting at the quoted line',
    ([quote], place) => ({ op: 'add-boundary', selection: { quote, ...place } }),
  ],
  ['remove-boundary <id>', 'join a meeting to the one before it', () => ({ op: 'remove-boundary', edge: 'start' })],
  ['review <id>', 'confirm all facts of a document; `clear` approves it for publication', () => ({ op: 'review' })],
  [
    'undo <id> [number]',
    'undo a correction (default: the latest)',
    ([number]) => ({ op: 'undo', number: number && Number(number) }),
  ],
  ['apply <id> <file>', 'save the edits in a JSON file, or - for standard input', ([file = '-']) => readEdits(file)],
];

export function addCorrections(program: Command): void {
  const command = program
    .command('corrections')
    .summary('correct records, and export reviewed ones as gold records')
    .description(
      'Corrects stored records. Corrections are kept with their author and time, and survive re-extraction. In place of an id, you can give the file that search names. See docs/review.md.',
    )
    .addOption(storeOption())
    .addOption(catalogueOption())
    .option('--author <name>', 'name to save corrections under (default: your user name)')
    .option('--revision <revision>', 'fail with a conflict unless the document still has this revision')
    .option('--page <number>', 'the page of a quote', Number)
    .option('--occurrence <number>', 'which occurrence of a quote, from 1', Number)
    .option(
      '--everywhere',
      'decide a dispute in every meeting that has it, or mask a quote throughout its file (`masks add` covers the archive)',
    )
    .hook('preAction', async (_, { registeredArguments: [first], args, processedArgs }) => {
      const [name] = args;
      if (first?.name() !== 'id' || name === undefined || /^[0-9a-f]{1,64}$/.test(name)) return;
      args[0] = processedArgs[0] = await runTask(command, 'documentNamed', { name });
    });
  command
    .command('list [id]')
    .description("list corrected documents, or one document's corrections")
    .action((id: string | undefined) => listCorrections(id, command));
  command
    .command('facts <id>')
    .description('list the facts of a document with their ids')
    .action((id: string) => listFacts(id, command));
  command
    .command('disputes [id]')
    .description(
      'list the undecided disputes between a language model and the offline reader; without an id, list those of all documents in groups',
    )
    .action((id: string | undefined) => (id === undefined ? listRecurring(command) : listDisputes(id, command)));
  command
    .command('preview <id>')
    .description('print all that the public gets of a document, and mark what has changed since its approval')
    .option('--against <id>', 'print the paragraphs that differ from this version instead')
    .action((id: string, { against }: { against?: string }) => printPreview(id, against, command));
  command
    .command('suggest-masks <id>')
    .description('list the contact details and the people to protect that the public can read')
    .action((id: string) => listMaskSuggestions(id, command));
  command
    .command('sensitive <id>')
    .description('list the private people who are named in a matter of arrears, health or another sensitive subject')
    .action((id: string) => listSensitiveNames(id, command));
  command
    .command('private <id>')
    .description('list the other private people whom a language model pointed out')
    .action((id: string) => listPrivatePersons(id, command));
  command
    .command('protect <id> [person...]')
    .description('list the private people in sensitive matters, each with the name, address and sentences to mask')
    .option('--apply', 'mask them')
    .addOption(new Option('--dismiss', 'leave the named people public, and stop listing them').conflicts('apply'))
    .action(async (id: string, names: string[], _: unknown, subcommand: Command) =>
      protect(id, names, subcommand, (edits) => save(id, edits, command)),
    );
  for (const [usage, description, editsOf] of editCommands) {
    const subcommand = command.command(usage).description(description);
    subcommand.action(async () => {
      const [id = '', ...args] = subcommand.args;
      const { page, occurrence, everywhere } = command.opts();
      await save(id, await editsOf(args, { page, occurrence }, everywhere), command);
    });
  }
  addLookAlikes(command);
  addPrompts(command);
  command
    .command('release <id> [page...]')
    .description('let the public see pages that were not checked for hidden words (default: all of them)')
    .action(async (id: string, named: string[]) => {
      const pages =
        named.length > 0 ? named.map(Number) : releasablePages((await runTask(command, 'corrections', { id })).record);
      if (pages.length === 0)
        throw new MinutebookError('bad_args', 'No page of this meeting is withheld as unchecked.');
      await save(
        id,
        pages.map((page) => ({ op: 'release', page })),
        command,
      );
    });
  command
    .command('release-all [path]')
    .description('list the withheld web pages and Word files from an imported folder or ZIP file (default: all)')
    .option('--apply', 'release them')
    .action((delivery: string | undefined, { apply }: { apply?: true }) =>
      releaseAll(delivery, apply === true, command),
    );
  command
    .command('gold <dir>')
    .description('export reviewed documents for `evaluate` and `learn`')
    .action((folder: string) => exportGold(folder, command));
  addExamples(command, [
    ['corrections facts 47fd6b', 'shows what can be corrected'],
    ['corrections set 47fd6b i2.d1 outcome=rejected', 'changes the outcome of a decision'],
    ['corrections set 47fd6b i2.d1.m3 payee="Elm Joinery"', 'changes the payee of its third amount'],
    ['corrections add 47fd6b attendee "Alma Quill" status=excused', 'adds a person who was missed'],
    ['corrections look-alikes 47fd6b --apply', 'makes its latest correction wherever else it is sure to fit'],
    ['corrections mask 47fd6b "Alma Quill" --everywhere', 'hides a name from the public'],
    ['corrections protect 47fd6b "Alma Quill" --apply', 'also hides her address and the sensitive sentences'],
    ['corrections make-public-from 47fd6b i9', 'says that the meeting was public again from item i9'],
    ['corrections decide 47fd6b model q1 --everywhere', 'decides a recurring dispute in all meetings'],
    ['corrections gold labelled/', 'writes the reviewed documents as gold records'],
  ]);
}

async function save(id: string, edits: unknown, command: Command): Promise<void> {
  const request = parseRequest(edits);
  const isDecision = request.edits.every(({ op }) => op === 'decide');
  if (isDecision && command.opts().everywhere) return decideEverywhere(id, request.edits, command);
  const { author = request.author, revision = request.revision } = command.opts();
  await using archive = await archiveOf(command);
  const approves = request.edits.some(({ op }) => op === 'clear');
  const agreed = approves ? await checkApproval(archive, id, settingsOf(command)) : undefined;
  const correction = { id, edits: request.edits, author, revision: revision ?? agreed };
  const { record, ...state } = await archive.run('correct', correction);
  if (request.edits.some(({ op }) => op === 'mask' || op === 'close')) await reportInheritance(archive);
  if (settingsOf(command).json) return printJson(state);
  for (const entry of state.corrections.slice(-1)) print(correctionText(entry));
  const places = record.review?.masks?.filter(({ correction }) => correction === state.corrections.at(-1)?.number);
  if (places?.length) print(`Masked in ${counted(places.length, 'place')} of this meeting.`);
  const doubts = places?.length ? record.review?.doubtfulMatches : undefined;
  if (doubts) print(doubtsHint(doubts.length));
  print(`Saved. Document ${state.id.slice(0, shownDigits)} is ${statusText(record)}.`);
  if (state.undoable && request.edits.some(({ op }) => ['add', 'set', 'accept', 'delete', 'decide'].includes(op)))
    await mentionLookAlikes(archive, state.id, state.undoable);
}
