// `minutebook mcp`: serves the catalogue to an AI assistant.
import type { Command } from 'commander';
import { catalogueOption } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { storeOption } from '#apps/cli/options.ts';
import type { McpOptions } from '#apps/mcp/server.ts';
import { limits } from '#catalogue/limits.ts';
import { secondsFrom } from './query.ts';

export function addMcp(program: Command): void {
  const command = program
    .command('mcp')
    .summary('let an AI assistant answer questions from the minutes')
    .description(
      'Runs a Model Context Protocol server on standard input and output, with read-only tools for search, meetings, ' +
        'items, cases, people and SQL. It leaves out masked text and closed business that is not already public, but includes documents that are not approved for publication. The assistant starts it in a folder ' +
        'of its own, so give --store an absolute path.',
    )
    .option('--all', 'also give the assistant closed business, identity numbers and masked text')
    .option('--timeout <seconds>', 'time limit of a SQL query', secondsFrom, limits.querySeconds)
    .addOption(storeOption())
    .addOption(catalogueOption())
    .action(async (options: McpOptions) => (await import('#apps/mcp/server.ts')).serveMcp(options));
  addExamples(command, [
    ['mcp --store /srv/minutes', "serves this store; enter the command in the assistant's settings"],
  ]);
}
