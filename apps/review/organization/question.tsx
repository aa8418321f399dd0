// Asks whose minutes the archive holds. Afterwards it shows the answer, which can be changed.
import './organization.css';
import { type ReactNode, useState } from 'react';
import type { ProposalList } from '../../server/catalogue/organization-routes.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { AnswerForm } from './answer-form.tsx';
import { organizationMessages } from './messages.ts';

/** Beside a confirmed organization, one with fewer meetings is not asked about. */
const minMeetings = 3;
const maxShownBodies = 3;

export function OrganizationQuestion(): ReactNode {
  const t = useMessages(organizationMessages);
  const { data } = useCatalogue<ProposalList>('/v1/organizations');
  const [opened, setOpened] = useState<ProposalList | null>(null);
  const [chosenId, setChosenId] = useState<string | null>(null);
  const open = data?.proposals.find(
    ({ confirmed, meetings }, at) => !confirmed && (at === 0 || meetings >= minMeetings),
  );
  const shown = open ?? data?.proposals[0];
  if (!data || !shown) return null;
  const bodies = [...new Set([...shown.bodies.map(({ name }) => name), shown.body])].filter(Boolean);
  const summary = [shown.organization ?? t.unnamed, bodies.slice(0, maxShownBodies).join(', '), shown.currency];
  const chosen = opened?.proposals.find(({ id }) => id === chosenId);
  const start = (): void => {
    setOpened(data);
    setChosenId(shown.id);
  };
  return (
    <>
      <div className={open ? 'notice info row spread' : 'row muted'}>
        <p aria-live="polite">
          {open && <strong>{t.question}</strong>} {summary.filter(Boolean).join(' · ')}
        </p>
        <Button small variant={open ? 'primary' : 'default'} onClick={start}>
          {open ? t.answer : t.open}
        </Button>
      </div>
      {opened && chosen && (
        <Dialog title={t.question} onClose={() => setOpened(null)}>
          <div className="stack organization">
            <p className="muted">{t.help}</p>
            {opened.proposals.filter((each) => each.named || each === chosen).length > 1 && (
              <label className="field">
                {t.choose}
                <select value={chosen.id} onChange={({ target }) => setChosenId(target.value)}>
                  {opened.proposals.map(({ id, organization, examples }) => (
                    <option key={id} value={id}>
                      {organization ?? `${t.unnamed} (${examples[0]})`}
                    </option>
                  ))}
                </select>
              </label>
            )}
            <AnswerForm key={chosen.id} main={chosen} list={opened} onSaved={() => setOpened(null)} />
          </div>
        </Dialog>
      )}
    </>
  );
}
