// The form that shows what an address or a folder holds, and then adds it as a source.
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { type PublicationAnswer, publicationAnswer } from '../../../schemas/edits/publication-answer.ts';
import type { SourcePreview } from '../../../schemas/updates.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Failure } from '../manage/notices.tsx';
import { messages as answerMessages } from '../publication/messages.ts';
import { Button } from '../ui/button.tsx';
import { messages } from './messages.ts';
import { Problems } from './problems.tsx';
import { useChange } from './requests.ts';

const maxNames = 8;

export function AddSource(): ReactNode {
  const t = useMessages(messages);
  const [place, setPlace] = useState('');
  const preview = useMutation({ mutationFn: () => api<SourcePreview>('/v1/source-previews', { body: { place } }) });
  const enter = (text: string): void => {
    setPlace(text);
    preview.reset();
  };
  return (
    <>
      <form
        className="row source-form"
        onSubmit={(event) => {
          event.preventDefault();
          preview.mutate();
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
      {preview.data && <Found found={preview.data} onClose={() => enter('')} />}
    </>
  );
}

function Found({ found, onClose }: { readonly found: SourcePreview; onClose(): void }): ReactNode {
  const t = useMessages(messages);
  const { choices, effects } = useMessages(answerMessages);
  const [answer, setAnswer] = useState<PublicationAnswer>();
  const { mutate, error, isPending } = useChange();
  const { place, count, names, problems } = found;
  const shown = [...new Set(names)].slice(0, maxNames);
  // An empty folder may get its files later.
  const canAdd = count > 0 || problems.length === 0;
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        mutate({ url: '/v1/sources', body: { place, answer } }, { onSuccess: onClose });
      }}
    >
      <p role="status">
        <strong>{t.found(count)}</strong>
      </p>
      {count > 0 && (
        <ul>
          {shown.map((name) => (
            <li key={name}>{name}</li>
          ))}
          {count > shown.length && <li>{t.more(count - shown.length)}</li>}
        </ul>
      )}
      <Problems problems={problems} />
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
          <Button type="submit" variant="primary" disabled={isPending}>
            {t.add}
          </Button>
        )}
        <Button onClick={onClose}>{t.cancel}</Button>
      </div>
    </form>
  );
}
