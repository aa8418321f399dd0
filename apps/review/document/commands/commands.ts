// Collects the commands that the user's key allows, and binds them to the keyboard.
import { createContext, useEffect, useEffectEvent, useRef } from 'react';
import { useCan } from '#apps/review/frame/session.ts';
import type { Workspace } from '../workspace.ts';
import { correctionCommands } from './corrections.ts';
import { type Commands, commandsFor } from './keys.ts';
import { navigationCommands, pageCommands } from './navigation.ts';

export const CommandContext = createContext<Commands>({});

export function useCommands(workspace: Workspace): Commands {
  const corrections = useCan('review') ? correctionCommands(workspace) : {};
  const commands = { ...navigationCommands(workspace), ...(useCan('read') && pageCommands(workspace)), ...corrections };
  const { isSaving } = workspace.editor;
  // A fact that is still being added has no form yet. Keys that are meant for the form must not run as commands.
  const awaitsForm = useRef(false);
  useEffect(() => {
    if (isSaving || !awaitsForm.current) return;
    awaitsForm.current = false;
    if (commands.edit) commands.edit();
  });
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const names = isForControl(event) ? [] : commandsFor(event);
    const name = names.findLast((each) => commands[each]) ?? names[0];
    const run = name && commands[name];
    awaitsForm.current ||= name === 'edit' && !run && isSaving;
    if (!run || awaitsForm.current) return;
    event.preventDefault();
    // A key that is held down must not delete one fact after another.
    if (!(event.repeat && name in corrections)) run();
  });
  useEffect(() => {
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  return commands;
}

function isForControl({ target, key, defaultPrevented }: KeyboardEvent): boolean {
  const controls = `form, input, select, .app-header${key === 'Enter' || key === ' ' ? ', a, button' : ''}`;
  // A button that is disabled while it works loses the focus, so the key may come from outside an open dialog.
  if (document.querySelector('dialog[open]')) return true;
  return defaultPrevented || (target instanceof Element && target.closest(controls) !== null);
}
