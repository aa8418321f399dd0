// Runs one command line, and leaves its exit code in `process.exitCode`.
import { translate } from './exit.ts';
import { buildProgram } from './program.ts';

export async function runCommandLine(args: readonly string[]): Promise<void> {
  try {
    await (await buildProgram(args[0])).parseAsync(args, { from: 'user' });
  } catch (error) {
    process.exitCode = translate(error, args.includes('--json'));
  }
}
