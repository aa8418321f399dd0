// `minutebook search`: full-text search.
import { type Command, InvalidArgumentError, Option } from 'commander';
import { archiveOf } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { printHits } from '#apps/cli/summary/hits.ts';
import { printJson } from '#apps/cli/terminal.ts';
import { sortOrders } from '#catalogue/search/options.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { decisionKind, outcome } from '#schemas/record.ts';
import { allowDashedArguments } from './dashed-arguments.ts';

type SearchOptions = CatalogueOptions & InputOf<'search'> & { readonly until?: string; readonly ids?: true };

const defaultLimit = 10;
const maxHits = 1000;

export function addSearch(program: Command): void {
  const command = program
    .command('search')
    .summary('search the text of the minutes')
    .description(
      'Searches the titles, decisions and text of items, and the text outside them. Words match in any inflection or ' +
        'spelling: `vej` finds `vejene` and `soenderbaek` finds `Sønderbæk`. Derived words and compounds rank last ' +
        '(`kloak` finds `separatkloakering`), and 250000 finds 250.000. ' +
        'Use "quotes" for an exact phrase, lokalplan* for a ' +
        'prefix, -word or NOT to exclude a word, and OR between alternatives. ' +
        'If few items have all the words, the nearest results follow, each with the words that it lacks, ' +
        'so you can also type a whole question. With --json, they are in `partial`. ' +
        'If no item has all the words, a correction of typing errors is suggested.',
    )
    .argument(
      '<words...>',
      'search terms, or "" for all items; protect phrase quotes from the shell: "\\"ny cykelsti\\""',
    )
    .option('--body <name>', 'only this body, or bodies whose name has these words')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--from <date>', 'earliest year, month or day: 2010, 2010-05 or 2010-05-31')
    .option('--to <date>', 'latest year, month or day (inclusive)')
    .addOption(new Option('--until <date>', 'the same as --to').conflicts('to'))
    .addOption(
      new Option(
        '--outcome <outcome>',
        'only items with a decision of this outcome; a failed motion to reconsider is ignored',
      ).choices(outcome.options),
    )
    .addOption(new Option('--kind <kind>', 'only items with a decision of this kind').choices(decisionKind.options))
    .option('--dissent', 'only items with recorded dissent or a divided vote')
    .option('--keyword <word>', 'only items with this keyword')
    .option('--language <code>', 'only documents in this language: da, en, …')
    .option('--public', 'search only the public view: no closed business or identity numbers')
    .option('--ids', 'also show the ids of each document and item')
    .option('--all-versions', 'include superseded drafts and copies')
    .addOption(new Option('--sort <order>', 'order of the results').choices(sortOrders).default('relevance'))
    .option('--limit <n>', 'maximum number of results', limitFrom, defaultLimit);
  addCatalogueOptions(allowDashedArguments(command)).action(
    async (words: string[], options: SearchOptions, self: Command) => {
      const { store, catalogue, update, ids, until, to = until, ...filters } = options;
      await using archive = await archiveOf(self);
      const found = await archive.run('search', { ...filters, to, query: words.join(' ') });
      if (settingsOf(self).json) printJson(found);
      else await printHits(archive, found, { ids, public: filters.public });
    },
  );
  addExamples(command, [
    ['search kloakering', 'finds the word, its forms and its compounds'],
    [
      'search kloakering --body Byrådet --from 2010 --outcome rejected',
      'finds what the council has rejected since 2010',
    ],
    ['search "\\"ny cykelsti\\"" skole* -sommerhus --limit 50', 'combines a phrase, a prefix and an excluded word'],
    ['search legeplads --sort oldest', 'finds the earliest mentions'],
    ['search budget --json | jq -r ".hits[].document"', 'prints the document ids'],
  ]);
}

export function limitFrom(text: string): number {
  const limit = Number(text);
  if (Number.isInteger(limit) && limit >= 1 && limit <= maxHits) return limit;
  throw new InvalidArgumentError(`It must be a whole number from 1 to ${maxHits}.`);
}
