// The overview of keyboard shortcuts.
import type { ReactNode } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { Dialog } from '#apps/review/ui/dialog.tsx';
import { commandLabels, shortcutMessages } from '../messages/commands.ts';
import { type CommandName, commandsIn, type KeyGroup, keysOf } from './keys.ts';

export function Shortcuts({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(shortcutMessages);
  const labels = useMessages(commandLabels);
  const labelOf: Partial<Record<CommandName, string>> = labels;
  const groups: Exclude<KeyGroup, 'choices'>[] = ['navigate'];
  const canReview = useCan('review');
  if (canReview) groups.push('check', 'correct', 'mark');
  if (useCan('read')) groups.push('select', 'view');
  if (canReview) groups.push('add', 'fields', 'publish', 'finish', 'boundaries');
  const rowsOf = (group: KeyGroup): string[][] => [
    ...commandsIn(group).map((name) => [labelOf[name] ?? name, ...keysOf[name]]),
    ...(group === 'select' ? t.selecting : []),
    ...(group === 'mark' ? t.marking : []),
    ...(group === 'correct' ? t.choosing : []),
  ];
  return (
    <Dialog title={labels.help} wide onClose={onClose}>
      <div className="shortcuts">
        {groups.map((group) => (
          <section key={group}>
            <h3>{t.groups[group]}</h3>
            <dl>
              {rowsOf(group).map(([label, ...keys]) => (
                <div key={label}>
                  <dt>{label}</dt>
                  <dd>
                    {keys.map((key) => (
                      <kbd key={key}>{key}</kbd>
                    ))}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </Dialog>
  );
}
