// The overview of keyboard shortcuts.
import type { ReactNode } from 'react';
import { useMessages } from '../../frame/language.tsx';
import { useCan } from '../../frame/session.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { commandLabels, shortcutMessages } from '../messages/commands.ts';
import { commandsIn, type KeyGroup, keysOf } from './keys.ts';

export function Shortcuts({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(shortcutMessages);
  const labels = useMessages(commandLabels);
  const groups: KeyGroup[] = ['navigate'];
  if (useCan('read')) groups.push('select', 'view');
  if (useCan('review')) groups.push('add', 'fields', 'correct', 'boundaries');
  const rowsOf = (group: KeyGroup): string[][] => [
    ...commandsIn(group).map((name) => [labels[name], ...keysOf[name]]),
    ...(group === 'select' ? t.selecting : []),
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
