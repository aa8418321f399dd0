// The state that the parts of the document page share.

import { createContext, type RefObject, use, useMemo, useRef, useState } from 'react';
import { asAnswered } from '#extractors/privacy/closures/unchecked.ts';
import { type Reason, withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { type Standing, standingOf } from '#pipeline/public/standing.ts';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { FileMeetings } from '#schemas/text-layer.ts';
import { useCan } from '../frame/session.ts';
import { type OfferState, useOffer } from '../look-alikes/offer.ts';
import { useSeries } from '../organization/requests.ts';
import { type Cursor, useCursor } from './cursor.ts';
import { type Editor, useEditor } from './editing/editor.ts';
import { type Doubts, doubtCount, doubtsOf, ranked, withoutOptional } from './facts/doubts.ts';
import { type Fact, factsOf } from './facts/facts.ts';
import { withDisputes, withGaps, withoutAnswered } from './facts/gaps.ts';
import { withMasks } from './facts/masks.ts';
import { type PageView, usePageView } from './pages/page-view.ts';
import { useMaskSuggestions, useMeetings, usePublicationAnswer, useSuggestions } from './queries.ts';

export type Tab = 'facts' | 'check' | 'meeting' | 'papers' | 'history' | 'details';

export interface Workspace {
  readonly state: CorrectionState;
  readonly record: MinutesRecord;
  /** Whether its file is already public. */
  readonly answer: PublicationAnswer | null;
  readonly standing: Standing;
  /** The record with the closures that the public view follows. Those of wording do not count in a public file. */
  readonly effective: MinutesRecord;
  readonly facts: readonly Fact[];
  /** Those that To check lists. */
  readonly doubts: Doubts;
  /** How many optional suggestions the meeting has, whether or not they are listed. */
  readonly optional: number;
  readonly showsOptional: boolean;
  toggleOptional(): void;
  /** Those in the current tab. */
  readonly listed: readonly Fact[];
  /** The items that the public view withholds, by id. */
  readonly withheld: ReadonlyMap<string, Reason>;
  /** Empty unless the file has several. */
  readonly meetings: FileMeetings['meetings'];
  readonly cursor: Cursor;
  readonly editor: Editor;
  /** The look-alikes of the latest correction. */
  readonly offer: OfferState;
  readonly view: PageView;
  readonly listRef: RefObject<HTMLDivElement | null>;
  readonly tab: Tab;
  setTab(tab: Tab): void;
  /** The key of the fact whose form is open. */
  readonly editing: string | null;
  setEditing(key: string | null): void;
  readonly isHelpOpen: boolean;
  setHelpOpen(isOpen: boolean): void;
  readonly isFinishing: boolean;
  setFinishing(isFinishing: boolean): void;
  readonly isPreviewOpen: boolean;
  setPreviewOpen(isOpen: boolean): void;
  /** The name in the dialog of archive masks, or null if that is closed. */
  readonly archiveMask: string | null;
  setArchiveMask(name: string | null): void;
  readonly copiedLink: string | null;
  setCopiedLink(link: string): void;
}

const optionalKey = 'minutebook.optional-suggestions';

export const WorkspaceContext = createContext<Workspace | null>(null);

export function useWorkspace(): Workspace {
  const workspace = use(WorkspaceContext);
  if (workspace === null) throw new Error('useWorkspace needs a WorkspaceContext.');
  return workspace;
}

/** The correction that Undo would take back, if it concerns facts. */
function latestOfFacts({ id, undoable, corrections }: CorrectionState): { document: string; number: number } | null {
  const latest = corrections.find(({ number }) => number === undoable);
  return latest?.changes.some(({ role }) => role) ? { document: id, number: latest.number } : null;
}

function withAccessOf(record: MinutesRecord | undefined, facts: readonly Fact[]): readonly Fact[] {
  if (record === undefined) return facts;
  const closed = new Map(factsOf(record).map(({ key, isClosed }) => [key, isClosed]));
  return facts.map((fact) => (fact.isClosed && closed.get(fact.key) === false ? { ...fact, isClosed: false } : fact));
}

export function useWorkspaceState(state: CorrectionState): Workspace {
  const { record } = state;
  const canReview = useCan('review');
  const suggestions = useSuggestions(state);
  const contacts = useMaskSuggestions(state);
  const isConfirmed = useSeries(state.id)?.confirmed ?? false;
  const { answer = null, isTakenDown, withoutWording } = usePublicationAnswer(state) ?? {};
  const effective = useMemo(() => withoutWording ?? asAnswered(record, answer), [withoutWording, record, answer]);
  const facts = useMemo(() => {
    const found = withAccessOf(withoutWording, factsOf(state.record));
    const listed = canReview
      ? withGaps(found, state, suggestions ?? [])
      : withDisputes(found, state.record).filter(({ group, text }) => group !== 'meeting' || text !== '');
    return withMasks(isConfirmed ? withoutAnswered(listed) : listed, state, contacts ?? [], withoutWording?.review);
  }, [state, withoutWording, suggestions, contacts, canReview, isConfirmed]);
  const [showsOptional, setShowsOptional] = useState(() => localStorage.getItem(optionalKey) === 'true');
  const allDoubts = useMemo(() => doubtsOf(facts), [facts]);
  const likelyErrors = useMemo(() => withoutOptional(allDoubts, answer === 'already-public'), [allDoubts, answer]);
  const doubts = showsOptional ? allDoubts : likelyErrors;
  const cursor = useCursor(record, facts);
  const [tab, setTab] = useState<Tab>('facts');
  const [editing, setEditing] = useState<string | null>(null);
  const [isHelpOpen, setHelpOpen] = useState(false);
  const [isFinishing, setFinishing] = useState(false);
  const [isPreviewOpen, setPreviewOpen] = useState(false);
  const [archiveMask, setArchiveMask] = useState<string | null>(null);
  const [copiedLink, setCopiedLink] = useState<string | null>(null);
  if (editing !== null && editing !== cursor.fact?.key) setEditing(null);
  // A doubt about several facts is one row until it is selected.
  const isToCheck = (fact: Fact): boolean => {
    const [first] = doubts.get(fact) ?? [];
    const isUnfolded = first !== undefined && first === doubts.get(cursor.fact)?.[0];
    return fact === first || isUnfolded || fact === cursor.fact || cursor.marked.includes(fact);
  };
  return {
    state,
    record,
    answer,
    standing: standingOf({ answer, isTakenDown }, { isApproved: isCleared(record) }),
    effective,
    facts,
    doubts,
    optional: doubtCount(allDoubts) - doubtCount(likelyErrors),
    showsOptional,
    toggleOptional() {
      localStorage.setItem(optionalKey, String(!showsOptional));
      setShowsOptional(!showsOptional);
    },
    listed: tab === 'check' ? ranked(facts.filter(isToCheck), doubts) : facts,
    withheld: useMemo(() => withheldItems(effective, effective.closures ?? []), [effective]),
    meetings: useMeetings(record).data?.meetings ?? [],
    cursor,
    editor: useEditor(state),
    offer: useOffer(latestOfFacts(state)),
    view: usePageView(record, cursor.span !== null),
    listRef: useRef(null),
    tab,
    setTab,
    editing,
    setEditing,
    isHelpOpen,
    setHelpOpen,
    isFinishing,
    setFinishing,
    isPreviewOpen,
    setPreviewOpen,
    archiveMask,
    setArchiveMask,
    copiedLink,
    setCopiedLink,
  };
}
