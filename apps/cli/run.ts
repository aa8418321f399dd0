// Runs one command line, and leaves its exit code in `process.exitCode`.
import { translate } from './exit.ts';
import { buildProgram, isCommand } from './program.ts';

export async function runCommandLine(typed: readonly string[]): Promise<void> {
  const args = typed[0] === 'help' ? [...typed.slice(1).filter((word) => word !== '--all'), '--help'] : typed;
  const [first = '--help'] = args;
  try {
    const program = await buildProgram(typed.includes('--all') && !isCommand(first) ? '' : first);
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    process.exitCode = translate(error, args.includes('--json'), isCommand(first) ? first : undefined);
  }
}
