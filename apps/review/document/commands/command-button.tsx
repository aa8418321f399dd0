// Buttons that run a command and show its key.
import { type ComponentProps, type ReactNode, use } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { commandLabels } from '../messages/commands.ts';
import { CommandContext } from './commands.ts';
import { type CommandName, keysOf } from './keys.ts';

interface CommandButtonProps extends ComponentProps<typeof Button> {
  readonly name: CommandName;
  /** Shown instead of the label. */
  readonly symbol?: string;
  /** For a command whose meaning depends on the selection. */
  readonly label?: string;
}

export function CommandButton({ name, symbol, label: own, ...rest }: CommandButtonProps): ReactNode {
  const labels: Partial<Record<CommandName, string>> = useMessages(commandLabels);
  const label = own ?? labels[name];
  const run = use(CommandContext)[name];
  const [key = ''] = keysOf[name];
  return (
    <Button
      aria-keyshortcuts={key}
      disabled={!run}
      onClick={run || undefined}
      // The focus stays in the pages or the list, so the arrow keys keep working after a click.
      onMouseDown={(event) => event.preventDefault()}
      {...(symbol && { variant: 'quiet', 'aria-label': `${label} ${symbol}`, title: `${label} (${key})` })}
      {...rest}
    >
      {symbol ?? label}
      {!symbol && <kbd aria-hidden>{key.replace('Shift+', '⇧')}</kbd>}
    </Button>
  );
}

/** Leaves out the commands that do not apply. */
export function CommandRow({
  names,
  quiet = false,
}: {
  readonly names: readonly CommandName[];
  readonly quiet?: boolean;
}): ReactNode {
  const commands = use(CommandContext);
  return (
    <div className="command-row">
      {names
        .filter((name) => commands[name])
        .map((name) => (
          <CommandButton
            key={name}
            name={name}
            small
            variant={quiet ? 'quiet' : 'default'}
            className={`kind-${name}`}
          />
        ))}
    </div>
  );
}
