// Shows what the public gets of a document, and what a person should know before approving it.
import type { Command } from 'commander';
import pc from 'picocolors';
import { garbledPages } from '#extractors/privacy/closures/unchecked.ts';
import type { Archive } from '#operations/archive/archive.ts';
import { publicMatches } from '#pipeline/public/undecided.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import { isChanged, type PublicParagraph, piecesOf } from '#schemas/public-preview.ts';
import { archiveOf } from '../archive.ts';
import { agrees } from '../intake/question.ts';
import { canAsk } from '../ocr-models.ts';
import { type Settings, settingsOf } from '../settings.ts';
import { notice, oneLine, print, printable, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

export async function printPreview(document: string, other: string | undefined, command: Command): Promise<void> {
  await using archive = await archiveOf(command);
  const { id } = await archive.run('corrections', { id: document });
  const against = other && (await archive.run('corrections', { id: other })).id;
  const preview = await archive.run('publicPreview', { id, against });
  if (settingsOf(command).json) return printJson(preview);
  if (preview.record === null) return print('The whole document is withheld from the public.');
  if (against) return print(changesIn(preview.paragraphs).join('\n') || 'Their public words are the same.');
  for (const paragraph of preview.paragraphs) print(paragraphText(paragraph));
  if (preview.values.length > 0) print('\nAlso public:');
  for (const value of preview.values) print(`  ${oneLine(value, Infinity)}`);
  for (const line of (await warningsOn(archive, id, preview.remark)).warnings) notice(line);
}

/** As in `git diff --word-diff`. */
const marks = { same: ['', ''], added: ['{+', '+}'], removed: ['[-', '-]'] } as const;

function paragraphText(paragraph: PublicParagraph): string {
  const marked = piecesOf(paragraph).map(({ kind, text }) => marks[kind].join(text));
  return printable(marked.join('') || '[withheld]');
}

const changesIn = (paragraphs: readonly PublicParagraph[]): string[] =>
  paragraphs.filter(isChanged).map((paragraph) => `page ${paragraph.page}: ${paragraphText(paragraph)}`);

const remarkText = (remark: string): string =>
  `${pc.yellow('warning')} The text outside the items is withheld, because it says: ${oneLine(remark, 200)}`;

/**
 * Names what nobody has decided on, and what has changed since an earlier approval. If there is any, it asks the user of a
 * terminal, and returns the revision that was agreed to.
 */
export async function checkApproval(
  archive: Archive,
  document: string,
  settings: Settings,
): Promise<string | undefined> {
  const { id } = await archive.run('corrections', { id: document });
  const { record: shown, paragraphs, remark } = await archive.run('publicPreview', { id });
  if (shown === null) return undefined;
  const { warnings, revision } = await warningsOn(archive, id, remark);
  const changed = changesIn(paragraphs);
  const lines = [
    ...(changed.length > 0 ? ['Changed since the last approval:'] : []),
    ...changed.map((line) => `  ${line}`),
    ...warnings,
  ];
  for (const line of lines) notice(line);
  if (lines.length === 0 || !canAsk(settings)) return undefined;
  if (await agrees('Approve it for publication?')) return revision;
  throw new MinutebookError('bad_args', 'The document was not approved.');
}

async function warningsOn(
  archive: Archive,
  id: string,
  remark: string | undefined,
): Promise<{ warnings: string[]; revision: string }> {
  const { record, revision } = await archive.run('corrections', { id });
  const { people, suggestions } = await archive.run('suggestMasks', { id });
  const warning = (what: string, names: readonly string[], command: string): string[] => {
    const list = oneLine([...new Set(names)].join('; '), Infinity);
    const advice = `See \`minutebook ${command} ${id.slice(0, shownDigits)}\`.`;
    return list ? [`${pc.yellow('warning')} Public, and ${what}: ${list}. ${advice}`] : [];
  };
  const named = (hasSubject: boolean): string[] =>
    people.flatMap(({ text, subject }) => ((subject !== null) === hasSubject ? text : []));
  const homes = people.flatMap(({ parts }) => parts.filter(({ kind }) => kind === 'address'));
  const warnings = [
    ...warning('perhaps a masked name', publicMatches(record), 'masks doubts'),
    ...warning(
      'partly garbled',
      garbledPages(record).map((page) => `page ${page}`),
      'show',
    ),
    ...warning('named in a sensitive matter', named(true), 'corrections protect'),
    ...warning('perhaps a private person', named(false), 'corrections protect'),
    ...warning(
      'perhaps private contact details',
      [...suggestions, ...homes].map(({ text }) => text),
      'corrections suggest-masks',
    ),
    ...warning(
      'in dispute',
      undecidedDisputes(record).flatMap(({ fact }) => fact ?? []),
      'corrections disputes',
    ),
    ...(remark ? [remarkText(remark)] : []),
  ];
  return { warnings, revision };
}
