// `minutebook templates`: the documents of a store, grouped by template.
import type { Command } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { laterInterruption } from '#apps/cli/interruption.ts';
import { storeOption } from '#apps/cli/options.ts';
import { type Counting, startCounting } from '#apps/cli/progress/counting.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { shownDigits } from '#apps/cli/views/report-view.ts';
import type { TemplateGroup, Templates } from '#pipeline/stages/profiles/templates.ts';

const maxShown = 20;

export function addTemplates(program: Command): void {
  const command = program
    .command('templates')
    .summary('group stored documents by template')
    .description(
      'Groups the documents of a store by template, largest group first. Shows the size, years, estimated quality and ' +
        'profiles of each group, and the two documents most worth reviewing as examples for `minutebook learn`.',
    )
    .addOption(storeOption())
    .option('--all', `show every group, not only the ${maxShown} largest`)
    .action(showTemplates);
  addExamples(command, [
    ['templates', 'shows the templates in ./minutes-store'],
    ['templates --json | jq -r ".templates[0].review[].original"', 'prints the PDFs to label for the largest group'],
  ]);
}

async function showTemplates(options: { store: string; all?: true }, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const { signal, exitCode, listen } = laterInterruption();
  let records = 0;
  const startProgress = (total: number): Counting => {
    records = total;
    listen();
    return startCounting(total, settings, signal);
  };
  try {
    const found = await runTask(command, 'templates', {}, { signal, startProgress });
    if (settings.json) printJson(found);
    else if (records === 0) print('The store has no records. Run `minutebook import` first.');
    else print(templatesText(found, options.all ? found.templates.length : maxShown));
  } catch (error) {
    if (!signal.aborted) throw error;
    process.exitCode = exitCode();
  }
}

function templatesText({ templates, withoutText, damaged }: Templates, shown: number): string {
  const grouped = templates.reduce((sum, { size }) => sum + size, 0);
  const footer = [
    `${counted(grouped, 'document')} in ${counted(templates.length, 'template')}.`,
    templates.length > shown && `Add --all to see the other ${counted(templates.length - shown, 'template')}.`,
    withoutText > 0 && `Skipped ${counted(withoutText, 'document')} without text.`,
    damaged > 0 && `Skipped ${counted(damaged, 'damaged record')}; run \`minutebook verify\`.`,
    grouped > 0 && 'To improve a group, label its two documents, then run `learn`, `profiles add` and `reextract`.',
  ];
  return [...templates.slice(0, shown).map(groupText), footer.filter(Boolean).join('\n')].join('\n\n');
}

function groupText({ organization, body, size, years, quality, profiles, review }: TemplateGroup): string {
  const title = [...new Set([organization, body])].filter(Boolean).join(' · ') || 'Unknown organisation';
  const used = profiles.used.map(({ name, documents }) => `${oneLine(name, 40)} (${documents.toLocaleString('en')})`);
  const facts = [
    counted(size, 'document'),
    years === null ? 'undated' : [...new Set([years.from, years.to])].join('–'),
    `estimated quality ${Math.round(100 * quality)}`,
    used.length === 0 ? 'no profile' : `profile ${used.join(', ')}`,
  ];
  const lines = review.map(
    ({ id, name, pages }) =>
      `review ${pc.cyan(id.slice(0, shownDigits))}  ${oneLine(name, 60)}  ${pc.dim(counted(pages, 'page'))}`,
  );
  return [pc.bold(oneLine(title)), facts.join(' · '), ...lines].join('\n  ');
}
