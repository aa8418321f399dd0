// Lets a command take arguments that start with one dash: `-word` in a search, and ids such as `-/board/9f2c`.
import type { Command } from 'commander';

export function allowDashedArguments(command: Command): Command {
  return command.allowUnknownOption().hook('preAction', () => {
    const unknown = command.args.find((argument) => /^--./.test(argument));
    if (unknown !== undefined) command.error(`error: unknown option '${unknown}'`, { code: 'commander.unknownOption' });
  });
}
