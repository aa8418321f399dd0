// What can be done with selected text: the likeliest actions, and the others on request.
import { type ReactNode, use, useState } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import type { Span } from '#extractors/text/span.ts';
import { CommandButton, CommandRow } from '../commands/command-button.tsx';
import { CommandContext } from '../commands/commands.ts';
import { type CommandName, commandsIn } from '../commands/keys.ts';
import { likelyActions } from '../commands/likely-actions.ts';
import { commandLabels } from '../messages/commands.ts';
import { textActionMessages } from '../messages/text-actions.ts';
import type { IndexedText } from '../pages/selection.ts';
import { useWorkspace } from '../workspace.ts';

const groups = {
  add: commandsIn('add'),
  fields: commandsIn('fields'),
  hide: ['mask', 'maskEverywhere', 'maskArchive'],
  divide: ['split', 'newMeeting', 'moveStart', 'moveEnd'],
  text: ['sentence', 'paragraph', 'editLine', 'copyLink'],
} satisfies Record<string, CommandName[]>;

const maxLikely = 4;

export function TextActions({ text, span }: { readonly text: IndexedText; readonly span: Span }): ReactNode {
  const t = useMessages(textActionMessages);
  const labels: Partial<Record<CommandName, string>> = useMessages(commandLabels);
  const commands = use(CommandContext);
  const { record } = useWorkspace();
  const [showsAll, setShowsAll] = useState(false);
  const actions = likelyActions(text, span, record.items[0]?.evidence[0]?.start);
  const isTranscribed = record.extraction.pages.some((page) => page.transcription);
  const guessed: CommandName[] = isTranscribed ? ['editLine', ...actions] : [...actions, 'editLine'];
  const likely = guessed.filter((name) => commands[name]).slice(0, maxLikely);
  const labelOf = (name: CommandName): string => {
    const label = labels[name] ?? name;
    if (groups.add.includes(name)) return t.addAs(label.toLowerCase());
    return groups.fields.includes(name) ? t.setAs(label.toLowerCase()) : label;
  };
  return (
    <>
      <p className="truncate" aria-live="polite">
        <q>{text.text.slice(span.start, span.end)}</q>
      </p>
      {!commands.decision && <CommandRow names={groups.text} />}
      {commands.decision && showsAll && (
        <dl className="all-actions">
          {(Object.keys(groups) as (keyof typeof groups)[]).map((group) => (
            <div key={group}>
              <dt>{t.groups[group]}</dt>
              <dd>
                <CommandRow quiet names={groups[group]} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {commands.decision && (
        <div className="likely-actions">
          <div className="command-row">
            {!showsAll &&
              likely.map((name) => (
                <CommandButton key={name} name={name} label={labelOf(name)} small className={`kind-${name}`} />
              ))}
          </div>
          <Button
            small
            variant="quiet"
            aria-expanded={showsAll}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => setShowsAll(!showsAll)}
          >
            {showsAll ? t.fewer : t.more}
          </Button>
        </div>
      )}
    </>
  );
}
