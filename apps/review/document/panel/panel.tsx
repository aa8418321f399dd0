// The panel beside the pages: its tabs, notices about corrections, and the inspector.

import type { KeyboardEvent, ReactNode } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { LookAlikeNotice } from '#apps/review/look-alikes/notice.tsx';
import { SeriesOffer } from '#apps/review/organization/series-offer.tsx';
import { MeetingPrompt } from '#apps/review/prompts/meeting-prompt.tsx';
import { Badge } from '#apps/review/ui/badge.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Failure } from '#apps/review/ui/failure.tsx';
import { EmptyState } from '#apps/review/ui/states.tsx';
import { CommandButton } from '../commands/command-button.tsx';
import { isConflict } from '../editing/editor.ts';
import { isReread } from '../editing/reread.ts';
import { MeetingAgenda } from '../extracts/extracts.tsx';
import { useMeetingOutline } from '../extracts/requests.ts';
import { doubtCount } from '../facts/doubts.ts';
import { FactList } from '../facts/fact-list.tsx';
import { messages } from '../messages/page.ts';
import { MeetingPapers, PaperMeetings } from '../papers/paper-links.tsx';
import { usePapers } from '../papers/requests.ts';
import { VersionList, VersionNotices } from '../versions/versions.tsx';
import { type Tab, useWorkspace } from '../workspace.ts';
import { Details } from './details.tsx';
import { GradeSummary } from './grade.tsx';
import { History } from './history.tsx';
import { Inspector } from './inspector.tsx';
import { LostMasks, PrivacyNotices } from './privacy.tsx';

export function Panel(): ReactNode {
  const t = useMessages(messages);
  const { tab, listed } = useWorkspace();
  const isList = tab === 'facts' || tab === 'check';
  return (
    <div className="fact-panel">
      <Tabs />
      {tab === 'check' && <GradeSummary />}
      <div key={tab} role="tabpanel" aria-labelledby={`tab-${tab}`} tabIndex={isList ? undefined : 0}>
        {isList && listed.length > 0 && <FactList />}
        {isList && listed.length === 0 && <EmptyState title={t.nothingToCheck}>{t.nothingToCheckHint}</EmptyState>}
        {tab === 'meeting' && <MeetingAgenda />}
        {tab === 'papers' && <MeetingPapers />}
        {tab === 'history' && <History />}
        {tab === 'details' && <Details />}
        {tab === 'details' && <VersionList />}
      </div>
      {tab === 'check' && <OptionalSwitch />}
      <Notices />
      <Inspector />
    </div>
  );
}

function OptionalSwitch(): ReactNode {
  const t = useMessages(messages);
  const { optional, showsOptional } = useWorkspace();
  if (optional === 0) return null;
  return (
    <p className="optional-switch row">
      <CommandButton name="optional" small label={(showsOptional ? t.hideOptional : t.showOptional)(optional)} />
      <span className="muted">{t.optionalHint}</span>
    </p>
  );
}

function Tabs(): ReactNode {
  const t = useMessages(messages);
  const { tab, setTab, doubts, state } = useWorkspace();
  const linked = usePapers();
  const papers = linked?.isPaper === false ? linked.links.length : 0;
  const meeting = useMeetingOutline()?.items.length ?? 0;
  const all: Tab[] = useCan('read')
    ? ['facts', 'check', 'meeting', 'papers', 'history', 'details']
    : ['facts', 'meeting', 'papers', 'details'];
  const counts = {
    facts: 0,
    meeting,
    papers,
    check: doubtCount(doubts),
    history: state.corrections.length,
    details: 0,
  };
  const tabs = all.filter((name) => (name !== 'papers' && name !== 'meeting') || counts[name] > 0 || tab === name);
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;
    const next = tabs.at((tabs.indexOf(tab) + (key === 'ArrowLeft' ? -1 : 1)) % tabs.length) ?? tab;
    setTab(next);
    document.getElementById(`tab-${next}`)?.focus();
  };
  return (
    <div role="tablist" onKeyDown={onKeyDown}>
      {tabs.map((name) => (
        <button
          key={name}
          id={`tab-${name}`}
          type="button"
          role="tab"
          aria-selected={name === tab}
          tabIndex={name === tab ? 0 : -1}
          onClick={() => setTab(name)}
        >
          {t.tabs[name]}{' '}
          {counts[name] > 0 && <Badge tone={name === 'check' ? 'warning' : 'neutral'}>{counts[name]}</Badge>}
        </button>
      ))}
    </div>
  );
}

function Notices(): ReactNode {
  const t = useMessages(messages);
  const { editor, offer, state, tab, setTab } = useWorkspace();
  const { lostMasks = [] } = state.record.review ?? {};
  const unanchored = state.corrections.filter((entry) => entry.state === 'unanchored').length - lostMasks.length;
  const { error } = editor;
  return (
    <>
      <VersionNotices />
      <LostMasks />
      <PrivacyNotices />
      <PaperMeetings />
      <SeriesOffer key={state.id} record={state.record} />
      <LookAlikeNotice offer={offer} />
      <MeetingPrompt />
      {unanchored > 0 && tab !== 'history' && (
        <div className="notice warning">
          <p>{t.unanchored(unanchored)}</p>
          <Button small onClick={() => setTab('history')}>
            {t.show}
          </Button>
        </div>
      )}
      <Failure error={error} title={t.notSaved} reason={!!error && isConflict(error) && !isReread(error) && t.conflict}>
        <Button small onClick={editor.dismissError}>
          {t.dismiss}
        </Button>
      </Failure>
    </>
  );
}
