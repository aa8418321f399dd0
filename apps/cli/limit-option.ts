// The repeatable `--limit NAME=VALUE` option of the commands that process PDFs.
import { InvalidArgumentError, Option } from 'commander';
import { resolveLimits } from '#pipeline/system/config/limit-overrides.ts';

export const limitOption = (): Option =>
  new Option(
    '--limit <name=value>',
    'change a resource limit, such as totalSeconds=600 or memoryBytes=2GB; repeatable (see docs/installation.md)',
  ).argParser(addLimit);

function addLimit(text: string, earlier: Readonly<Record<string, string>> = {}): Record<string, string> {
  const at = text.indexOf('=');
  if (at < 0) throw new InvalidArgumentError('Write it as NAME=VALUE, such as totalSeconds=600.');
  const limits = { ...earlier, [text.slice(0, at).trim()]: text.slice(at + 1) };
  // Refuses a bad limit before the command creates anything.
  resolveLimits(limits);
  return limits;
}
