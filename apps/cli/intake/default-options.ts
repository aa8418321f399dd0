// The options that say whose minutes these are.
import type { Command } from 'commander';

export function addDefaultOptions(command: Command): Command {
  return command
    .option('--organization <name>', 'whose minutes these are; also the default for later imports')
    .option('--body <name>', 'the body of the minutes that name none clearly, now and later')
    .option('--currency <code>', 'the currency of the sums that show none, such as USD, now and later');
}
