// The proposed organization, bodies and currency, to confirm or correct in one step.
import { type ReactNode, useState } from 'react';
import type { ProposalList } from '#apps/server/catalogue/organization-routes.ts';
import type { Proposal } from '#catalogue/links/edits/proposals.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { type BodyChanges, BodyList, nameAfter } from './body-list.tsx';
import { organizationMessages } from './messages.ts';
import type { useOrganizationEdit } from './requests.ts';

interface FormProps {
  readonly main: Proposal;
  readonly list: ProposalList;
  readonly edit: ReturnType<typeof useOrganizationEdit>;
}

/** Further groups of minutes that can be ticked. */
const maxOthers = 50;

export function AnswerForm({ main, list: { proposals, latest }, edit }: FormProps): ReactNode {
  const t = useMessages(organizationMessages);
  const { mutate, error, isPending } = edit;
  const others = proposals.filter((each) => each !== main).slice(0, maxOthers);
  // Beside another organization, minutes without a name could be of either.
  const isOnly = !main.confirmed && others.every(({ named }) => !named);
  const [ticked, setTicked] = useState(isOnly ? others.map(({ id }) => id) : []);
  const [organization, setOrganization] = useState(main.organization ?? '');
  const [changes, setChanges] = useState<BodyChanges>({ names: {}, mergedInto: {} });
  const [typedBody, setBody] = useState<string | null>(null);
  const [currency, setCurrency] = useState(main.currency ?? '');
  const parts = [main, ...others.filter(({ id }) => ticked.includes(id))];
  const areSomeTicked = ticked.length > 0 && ticked.length < others.length;
  const bodies = parts.flatMap((part) => part.bodies);
  // The default follows its body when that is renamed.
  const usual = bodies.find(({ name }) => name === main.body);
  const body = typedBody ?? (usual ? nameAfter(usual, bodies, changes) : main.body) ?? '';
  const unclear = {
    meetings: parts.reduce((sum, part) => sum + part.unclear.meetings, 0),
    examples: parts.flatMap((part) => part.unclear.examples).slice(0, 2),
  };
  const filesOf = ({ meetings, examples }: Proposal['unclear']): string => t.files(meetings, examples.join(', '));
  const confirm = (own: readonly Proposal[]): void => {
    const ownBodies = own.flatMap((part) => part.bodies);
    if (isPending) return;
    mutate({
      action: 'confirm',
      proposals: own.map(({ id }) => id),
      organization: organization.trim() || undefined,
      bodies: ownBodies.map((each) => ({ id: each.id, name: nameAfter(each, ownBodies, changes) })),
      body: body.trim() || undefined,
      currency: currency || undefined,
    });
  };
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        confirm(parts);
      }}
    >
      <TextField label={t.organization} value={organization} onChange={setOrganization} />
      {others.length > 0 && (
        <fieldset>
          <legend>{t.others}</legend>
          <div>
            <Button
              variant={isOnly || ticked.length > 0 ? 'primary' : 'default'}
              aria-disabled={isPending}
              onClick={() => confirm(areSomeTicked ? parts : [...new Set([main, ...proposals])])}
            >
              {areSomeTicked ? t.tickedOne : t.allOne}
            </Button>
          </div>
          {others.map((other) => (
            <label key={other.id} className="check">
              <input
                type="checkbox"
                checked={ticked.includes(other.id)}
                onChange={({ target }) =>
                  setTicked(target.checked ? [...ticked, other.id] : ticked.filter((id) => id !== other.id))
                }
              />
              <span>
                {other.organization ?? t.unnamed} <small className="muted">{filesOf(other)}</small>
              </span>
            </label>
          ))}
        </fieldset>
      )}
      {bodies.length > 0 && <BodyList bodies={bodies} changes={changes} onChange={setChanges} />}
      {bodies.length > 0 && unclear.meetings > 0 && <small className="muted">{t.withoutUnclear}</small>}
      <TextField
        label={t.defaultBody}
        hint={unclear.meetings > 0 ? filesOf(unclear) : t.defaultHelp}
        value={body}
        onChange={setBody}
      />
      <CurrencyField value={currency} onChange={setCurrency} />
      <Failure error={error} />
      <div className="row">
        <Button type="submit" variant="primary" aria-disabled={isPending}>
          {t.confirm}
        </Button>
        {latest && latest.action !== 'undo' && (
          <Button disabled={isPending} onClick={() => mutate({ action: 'undo', number: latest.number })}>
            {t.undoLatest[latest.action]}
          </Button>
        )}
      </div>
    </form>
  );
}

interface FieldProps {
  readonly value: string;
  onChange(value: string): void;
}

function TextField({
  label,
  hint,
  value,
  onChange,
}: FieldProps & { readonly label: string; readonly hint?: string }): ReactNode {
  return (
    <label className="field">
      {label}
      <input value={value} maxLength={200} onChange={({ target }) => onChange(target.value)} />
      {hint && <small className="muted">{hint}</small>}
    </label>
  );
}

function CurrencyField({ value, onChange }: FieldProps): ReactNode {
  const t = useMessages(organizationMessages);
  const names = new Intl.DisplayNames(useMessages({ en: 'en', da: 'da' }), { type: 'currency' });
  const codes = [...new Set([...Intl.supportedValuesOf('currency'), value])].filter(Boolean);
  return (
    <label className="field">
      {t.currency}
      <select value={value} onChange={({ target }) => onChange(target.value)}>
        <option value="">{t.noCurrency}</option>
        {codes.map((code) => (
          <option key={code} value={code}>
            {code} – {names.of(code)}
          </option>
        ))}
      </select>
      <small className="muted">{t.currencyHelp}</small>
    </label>
  );
}
