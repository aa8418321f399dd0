// The form that says what the model is to read, and what that may cost.
import { type ReactNode, useState } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import type { ModelSetup, RunRequest } from '#operations/services/model/schemas.ts';
import { messages } from './messages.ts';
import { setupMessages } from './setup-messages.ts';

const choices = ['all', 'sample', 'doubtful', 'listed', 'largest'] as const;

interface Props {
  readonly setup: ModelSetup;
  /** Of the document list. */
  readonly filter: Readonly<Record<string, string>>;
  /** On the spending page, what it covers. */
  readonly largestSums: RunRequest['largestSums'];
  /** The last request, whose price is offered again. */
  readonly last: RunRequest | undefined;
  /** The buttons. */
  readonly children: ReactNode;
  onEstimate(request: RunRequest): void;
}

export function ChoiceForm({ setup, filter, largestSums, last, children, onEstimate }: Props): ReactNode {
  const [t, own] = [useMessages(messages), useMessages(setupMessages)];
  const preset = { ...setup.choice, ...(setup.remembered?.choice ?? last) };
  const isFiltered = Object.keys(filter).length > 0;
  const offered = choices.filter((name) => (name !== 'listed' || isFiltered) && (name !== 'largest' || largestSums));
  const [chosen, setChosen] = useState<(typeof choices)[number]>(
    largestSums ? 'largest' : isFiltered ? 'listed' : (preset.modelReads ?? (setup.canConnect ? 'all' : 'doubtful')),
  );
  const [amounts, setAmounts] = useState({
    input: `${preset.price?.input ?? ''}`,
    output: `${preset.price?.output ?? ''}`,
    maxCost: `${preset.maxCost ?? ''}`,
  });
  const [transcribe, setTranscribe] = useState<NonNullable<RunRequest['transcribe']> | ''>(preset.transcribe ?? '');
  const [uploads, setUploads] = useState(preset.uploads ?? false);
  const [learn, setLearn] = useState(false);
  const needsPrice = Object.values(amounts).some(Boolean);
  const mayFollow = setup.canConnect && !setup.uploads && chosen !== 'listed' && chosen !== 'largest';
  const request = (): RunRequest => ({
    ...(chosen === 'listed' ? { filter } : chosen === 'largest' ? { largestSums } : { modelReads: chosen }),
    ...(learn && chosen !== 'sample' && { learnProfiles: true }),
    ...(needsPrice && { price: { input: Number(amounts.input), output: Number(amounts.output) } }),
    ...(amounts.maxCost && { maxCost: Number(amounts.maxCost) }),
    ...(transcribe && { transcribe }),
    uploads: mayFollow && uploads,
  });
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        onEstimate(request());
      }}
    >
      <div className="stack" role="radiogroup" aria-label={t.which}>
        <strong aria-hidden>{t.which}</strong>
        {offered.map((name) => (
          <label key={name} className="check">
            <input type="radio" name="meetings" checked={chosen === name} onChange={() => setChosen(name)} /> {t[name]}
          </label>
        ))}
      </div>
      <p className="muted">
        {t.typical} {t.skips}
      </p>
      {chosen !== 'sample' && (
        <label className="check">
          <input type="checkbox" checked={learn} onChange={({ target }) => setLearn(target.checked)} /> {t.learn}
        </label>
      )}
      {(setup.isLocal || setup.choice.transcribe) && (
        <label className="field">
          {own.transcribe}
          <select value={transcribe} onChange={({ target }) => setTranscribe(target.value as typeof transcribe)}>
            <option value="">{own.pages.none}</option>
            <option value="unreadable">{own.pages.unreadable}</option>
            {(setup.isLocal || setup.choice.transcribe === 'all') && <option value="all">{own.pages.all}</option>}
          </select>
        </label>
      )}
      {transcribe && <p className="notice warning">{own.images}</p>}
      <div className="model-amounts">
        {(['input', 'output', 'maxCost'] as const).map((name) => (
          <label key={name} className="field">
            {own.amounts[name]}
            <input
              type="number"
              min={0}
              step="any"
              required={needsPrice && name !== 'maxCost'}
              value={amounts[name]}
              onChange={({ target }) => setAmounts({ ...amounts, [name]: target.value })}
            />
          </label>
        ))}
      </div>
      <p className="muted">{own.priceNote}</p>
      {mayFollow && (
        <label className="check">
          <input type="checkbox" checked={uploads} onChange={({ target }) => setUploads(target.checked)} /> {own.follow}
        </label>
      )}
      <div className="row">{children}</div>
    </form>
  );
}
