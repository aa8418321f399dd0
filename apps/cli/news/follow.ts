// `minutebook follow`: searches that are kept under a name.
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import type { FollowedList, SearchTimeline } from '#catalogue/news/schema.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { runTask } from '../archive.ts';
import { addCatalogueOptions } from '../catalogue-access.ts';
import { allowDashedArguments } from '../commands/catalogue/dashed-arguments.ts';
import { addExamples } from '../examples.ts';
import { settingsOf } from '../settings.ts';
import { counted, oneLine, print, printJson } from '../terminal.ts';
import { stepText } from '../views/case-view.ts';
import { markedText } from '../views/search-view.ts';
import { wrapped } from '../wrapping.ts';

type FollowOptions = Partial<Record<'publish' | 'unpublish' | 'remove' | 'undo', true>> &
  Partial<Record<'body' | 'organization' | 'from' | 'to', string>>;

export function addFollow(program: Command): void {
  const command = program
    .command('follow')
    .summary('follow a search under a name, or show its timeline')
    .description(
      'With a name and words, follows that search: `news` and `update` then report its new hits. With a name alone, ' +
        'shows its hits, oldest first. Without arguments, lists the followed searches. Saving a name again replaces ' +
        'its search, and makes it private unless you repeat --publish.',
    )
    .argument('[name]', 'such as "New school"')
    .argument('[words...]', 'as for `minutebook search`')
    .option('--body <name>', 'only this body')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--from <date>', 'earliest year, month or day')
    .option('--to <date>', 'latest year, month or day')
    .option('--publish', 'put its name, its words and its public hits on the website')
    .addOption(new Option('--unpublish', 'make it private again').conflicts('publish'))
    .addOption(new Option('--remove', 'stop following it').conflicts(['publish', 'unpublish']))
    .addOption(
      new Option('--undo', 'follow again the search that was removed last').conflicts([
        'publish',
        'unpublish',
        'remove',
      ]),
    );
  addCatalogueOptions(allowDashedArguments(command)).action(follow);
  addExamples(command, [
    ['follow "New school" school Elmfield', 'follows the items that have both words'],
    ['follow "New school"', 'shows its timeline'],
    ['follow "New school" --publish', 'gives it a page and a feed at the next `publish`'],
  ]);
}

async function follow(name: string | undefined, words: string[], options: FollowOptions, self: Command): Promise<void> {
  const { body, organization, from, to, publish, unpublish, remove } = options;
  const show = <Result>(result: Result, text: (result: Result) => string): void =>
    settingsOf(self).json ? printJson(result) : print(text(result));
  const isDefined = (words[0] ?? body ?? organization ?? from ?? to) !== undefined;
  if (options.undo) {
    if (name !== undefined || isDefined)
      throw new MinutebookError('bad_args', 'Give --undo alone. It restores the search that was removed last.');
    return show(await runTask(self, 'restoreSearch', {}), (search) => `Following ${searchText(search)}`);
  }
  if (name === undefined) {
    if (isDefined || publish || unpublish || remove)
      throw new MinutebookError('bad_args', 'Give the name of a search.');
    const { searches } = await runTask(self, 'followedSearches', {});
    return show({ searches }, () => searches.map(searchText).join('\n') || 'No search is followed.');
  }
  if (remove && isDefined) throw new MinutebookError('bad_args', 'Give --remove only the name, in quotes.');
  if (remove)
    return show(
      await runTask(self, 'unfollowSearch', { search: name }),
      ({ published }) =>
        `Removed “${oneLine(name)}”.${published ? ' It leaves the website at the next `publish`.' : ''} \`minutebook follow --undo\` brings it back.`,
    );
  if (!(isDefined || publish || unpublish))
    return show(await runTask(self, 'searchTimeline', { search: name }), timelineText);
  const [published, query] = [publish === true, { q: words.join(' '), body, organization, from, to }];
  const saved = isDefined
    ? await runTask(self, 'followSearch', { name, query, published })
    : await runTask(self, 'publishSearch', { search: name, published });
  const listed = published ? (await runTask(self, 'followedSearches', {})).searches : [];
  show(listed.find(({ id }) => id === saved.id) ?? saved, (search) => `Following ${searchText(search)}`);
}

function searchText({ name, query: { q, ...filters }, published, masked }: FollowedList['searches'][number]): string {
  const terms = [q, ...Object.entries(filters).flatMap(([filter, value]) => (value ? `${filter}: ${value}` : []))];
  const status = masked ? 'left off the website, because it has masked words' : published ? 'published' : 'private';
  return `${pc.bold(oneLine(name))}  ${oneLine(terms.filter(Boolean).join(', '))}  ${pc.dim(`(${status})`)}`;
}

function timelineText({ steps, total, ...search }: SearchTimeline): string {
  const count = `${counted(total, 'hit')}${total > steps.length ? `; the latest ${counted(steps.length, 'hit')} follow` : ''}`;
  return [`${searchText(search)}  ${pc.dim(count)}`, ...steps.map(hitText)].join('\n\n');
}

function hitText(step: SearchTimeline['steps'][number]): string {
  const { match, missing } = step;
  return [
    stepText(step),
    match && wrapped(`${pc.dim('matched:')} ${markedText(match)}`, 2),
    missing.length > 0 && pc.dim(`  lacks: ${oneLine(missing.join(', '))}`),
  ]
    .filter(Boolean)
    .join('\n');
}
