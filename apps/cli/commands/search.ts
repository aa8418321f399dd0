// `minutebook search`: words into the items that are about them.
import { type Command, InvalidArgumentError, Option } from 'commander';
import { search } from '../../../catalogue/search/search.ts';
import { outcome } from '../../../schemas/record.ts';
import { addCatalogueOptions, type CatalogueOptions, withCatalogue } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { settingsOf } from '../settings.ts';
import { print, printJson } from '../terminal.ts';
import { foundText } from '../views/search-view.ts';

interface SearchOptions extends CatalogueOptions {
  readonly body?: string;
  readonly organization?: string;
  readonly from?: string;
  readonly to?: string;
  readonly outcome?: string;
  readonly language?: string;
  readonly limit: number;
}

/** Hits shown unless the user asks for more, and the most that are. */
const usualLimit = 10;
const mostHits = 1000;

export function addSearch(program: Command): void {
  const command = program
    .command('search')
    .summary('search the text of items')
    .description(
      'Searches the titles, decisions and text of items. All words must match, in any inflection or ' +
        'spelling: `vej` finds `vejene` and `soenderbaek` finds `Sønderbæk`. Compounds rank last ' +
        '(`kloakering` finds `spildevandskloakering`). Use "quotes" for an exact phrase, lokalplan* for a ' +
        'prefix, -word to exclude a word, and OR between alternatives.',
    )
    .argument('<words...>', 'search terms; protect phrase quotes from the shell: \'"ny cykelsti"\'')
    .option('--body <name>', 'only this body, or bodies whose name has these words')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--from <date>', 'earliest year, month or day: 2010, 2010-05 or 2010-05-31')
    .option('--to <date>', 'latest year, month or day (inclusive)')
    .addOption(new Option('--outcome <outcome>', 'only items with a decision of this outcome').choices(outcome.options))
    .option('--language <code>', 'only documents in this language: da, en, …')
    .option('--public', 'search only the public view: no closed business or identity numbers')
    .option('--limit <n>', 'maximum number of results', limitFrom, usualLimit);
  addCatalogueOptions(command).action(async (words: string[], options: SearchOptions, self: Command) => {
    const { limit, public: publicOnly, ...filters } = options;
    const found = await withCatalogue(options, self, (db) =>
      search(db, words.join(' '), { ...filters, publicOnly }, limit),
    );
    if (settingsOf(self).json) printJson(found);
    else print(foundText(found));
  });
  addExamples(command, [
    ['search kloakering', 'finds the word, its forms and its compounds'],
    [
      'search kloakering --body Byrådet --from 2010 --outcome rejected',
      'finds what the council has rejected since 2010',
    ],
    ['search \'"ny cykelsti"\' skole* -sommerhus --limit 50', 'combines a phrase, a prefix and an excluded word'],
    ['search budget --json | jq -r ".hits[].document"', 'prints the document ids'],
  ]);
}

function limitFrom(text: string): number {
  const limit = Number(text);
  if (Number.isInteger(limit) && limit >= 1 && limit <= mostHits) return limit;
  throw new InvalidArgumentError(`It must be a whole number from 1 to ${mostHits}.`);
}
