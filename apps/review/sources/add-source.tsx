// The form that shows what an address or a folder holds, and then adds it as a source.
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { type PublicationAnswer, publicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { SourcePreview } from '#schemas/updates.ts';
import type { SourceFilters } from '#schemas/web.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { messages as answerMessages } from '../publication/messages.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { BodyChoice, type Choice, countChosen } from './body-choice.tsx';
import { messages } from './messages.ts';
import { Permission } from './permission.tsx';
import { Problems } from './problems.tsx';
import { useChange } from './requests.ts';

const maxNames = 8;

type Kinds = Pick<SourceFilters, 'papers' | 'onlyMinutes' | 'withPermission'>;

interface Shown {
  readonly found: SourcePreview;
  readonly kinds: Kinds;
}

export function AddSource(): ReactNode {
  const t = useMessages(messages);
  const [place, setPlace] = useState('');
  // It stays while other kinds of documents are looked for.
  const [shown, setShown] = useState<Shown>();
  const preview = useMutation({
    mutationFn: (kinds: Kinds) => api<SourcePreview>('/v1/source-previews', { body: { place, ...kinds } }),
  });
  const look = (kinds: Kinds): void => preview.mutate(kinds, { onSuccess: (found) => setShown({ found, kinds }) });
  const enter = (text: string): void => {
    setPlace(text);
    setShown(undefined);
    preview.reset();
  };
  return (
    <>
      <form
        className="row source-form"
        onSubmit={(event) => {
          event.preventDefault();
          look({});
        }}
      >
        <input
          aria-label={t.place}
          placeholder={t.place}
          required
          value={place}
          onChange={({ target }) => enter(target.value)}
        />
        <Button type="submit" disabled={preview.isPending}>
          {preview.isPending ? t.looking : t.look}
        </Button>
      </form>
      <Failure error={preview.error} />
      {shown && <Found {...shown} isLooking={preview.isPending} onKinds={look} onClose={() => enter('')} />}
    </>
  );
}

interface FoundProps extends Shown {
  readonly isLooking: boolean;
  onKinds(kinds: Kinds): void;
  onClose(): void;
}

function Found({ found, kinds, isLooking, onKinds, onClose }: FoundProps): ReactNode {
  const t = useMessages(messages);
  const { choices, effects } = useMessages(answerMessages);
  const [answer, setAnswer] = useState<PublicationAnswer>();
  const { mutate, error, isPending } = useChange();
  const [choice, setChoice] = useState<Choice>({ excludeBodies: [] });
  const { place, count, names, problems, bodies, leftOut, isAgendaSystem, otherLists = [] } = found;
  // The files of an agenda system are all named alike.
  const shown = isAgendaSystem ? [] : [...new Set(names)].slice(0, maxNames);
  const hasPapers = isAgendaSystem ? kinds.papers === true : !kinds.onlyMinutes;
  const chosen = bodies ? countChosen(bodies, choice) : count;
  const filters = bodies && { papers: false, onlyMinutes: false, withPermission: false, ...kinds, ...choice };
  // An empty folder may get its files later.
  const canAdd = count > 0 || problems.length === 0;
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        mutate({ url: '/v1/sources', body: { place, answer, ...filters } }, { onSuccess: onClose });
      }}
    >
      <p role="status">
        <strong>{t.found(count)}</strong> {chosen < count && t.chosen(chosen)}
      </p>
      {shown.length > 0 && (
        <ul>
          {shown.map((name) => (
            <li key={name}>{name}</li>
          ))}
          {count > shown.length && <li>{t.more(count - shown.length)}</li>}
        </ul>
      )}
      {bodies && count > 0 && <BodyChoice bodies={bodies} choice={choice} onChange={setChoice} />}
      {bodies && count + (leftOut?.filtered ?? 0) > 0 && (
        <label className="check">
          <input
            type="checkbox"
            checked={hasPapers}
            disabled={isLooking}
            onChange={() =>
              onKinds({ ...kinds, ...(isAgendaSystem ? { papers: !hasPapers } : { onlyMinutes: hasPapers }) })
            }
          />
          {isAgendaSystem ? t.papers : t.agendas}
        </label>
      )}
      {!!found.unread && <p className="muted">{t.unread(found.unread)}</p>}
      {!!leftOut?.hidden && <p className="muted">{t.hidden(leftOut.hidden)}</p>}
      {otherLists.length > 0 && <p className="muted">{t.otherLists(otherLists.slice(0, maxNames).join(', '))}</p>}
      <Problems problems={problems} />
      <Permission
        problems={problems}
        isGiven={kinds.withPermission === true}
        disabled={isLooking}
        onChange={(withPermission) => onKinds({ ...kinds, withPermission })}
      />
      {canAdd && (
        <fieldset>
          <legend>{t.question}</legend>
          {publicationAnswer.options.map((choice) => (
            <label key={choice} className="check">
              <input
                type="radio"
                name="source-answer"
                required
                checked={choice === answer}
                onChange={() => setAnswer(choice)}
              />
              {choices[choice]}
            </label>
          ))}
          {answer && <small className="muted">{effects[answer]}</small>}
        </fieldset>
      )}
      <Failure error={error} />
      <div className="row">
        {canAdd && (
          <Button type="submit" variant="primary" disabled={isPending || isLooking || (count > 0 && chosen === 0)}>
            {t.add}
          </Button>
        )}
        <Button onClick={onClose}>{t.cancel}</Button>
      </div>
    </form>
  );
}
