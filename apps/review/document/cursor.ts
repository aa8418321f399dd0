// What is selected on the document page: a fact or a span of text. The address bar always links to it.
import { useEffect, useMemo, useState } from 'react';
import type { Span } from '#extractors/text/span.ts';
import type { Box } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Fact } from './facts/facts.ts';
import { linkTarget, linkTo } from './links.ts';
import { type Selection, selectionOf, spanOf } from './pages/selection.ts';

export type ScrollTarget = { readonly page: number; readonly box?: Box } | { readonly span: Span };

interface CursorState {
  /** The first of these facts that still exists is selected. */
  readonly keys: readonly (string | undefined)[];
  readonly selection: Selection | null;
  /** Doubts, as the keys of their facts. Those of the selected one count as marked until the cursor moves. */
  readonly doubts?: readonly (readonly string[])[];
}

export interface Cursor {
  readonly fact: Fact | undefined;
  /** For a change of several facts at once. */
  readonly marked: readonly Fact[];
  readonly selection: Selection | null;
  readonly span: Span | null;
  /** A new object for each request to scroll. */
  readonly target: ScrollTarget | null;
  selectFact(fact: Fact | undefined, options?: { scroll: boolean }): void;
  /** Selects all facts of the first doubt. If a pending edit removes them, the next one takes its place. */
  selectDoubt(doubts: readonly (readonly Fact[])[]): void;
  mark(facts: readonly Fact[]): void;
  selectText(selection: Selection, options?: { scroll: boolean }): void;
  /** Selects the result of an edit, unless the user has selected something else in the meantime. */
  follow(fact: Pick<Fact, 'key'> | undefined): void;
  scrollTo(target: ScrollTarget): void;
}

/** Browsers limit how often the address may change. */
const addressDelayMilliseconds = 200;

export function useCursor({ id, extraction }: MinutesRecord, facts: readonly Fact[]): Cursor {
  const [linked] = useState(() => linkTarget(location.search, facts));
  const [state, setState] = useState<CursorState>({
    keys: [linked.fact?.key],
    selection: linked.span && selectionOf(linked.span),
  });
  const [target, scrollTo] = useState<ScrollTarget | null>(
    linked.span ? { span: linked.span } : (linked.fact?.evidence[0] ?? null),
  );
  const [marks, setMarks] = useState<ReadonlySet<string>>(new Set());
  // Moving a meeting boundary changes the text, and with it the meaning of all offsets.
  const [textSha256, setTextSha256] = useState(extraction.textSha256);
  if (textSha256 !== extraction.textSha256) {
    setTextSha256(extraction.textSha256);
    setState({ keys: [], selection: null });
    setMarks(new Set());
    scrollTo(null);
  }
  const byKey = useMemo(() => new Map<string | undefined, Fact>(facts.map((each) => [each.key, each])), [facts]);
  const fact = byKey.get(state.keys.find((key) => byKey.has(key)));
  const doubt = state.doubts?.find((keys) => keys.length > 1 && keys.some((key) => key === fact?.key));
  const span = state.selection && spanOf(state.selection);
  const link = linkTo(id, { fact, span });
  useEffect(() => {
    const timer = setTimeout(() => {
      if (location.pathname.endsWith(id)) history.replaceState(history.state, '', link);
    }, addressDelayMilliseconds);
    return () => clearTimeout(timer);
  }, [id, link]);
  return {
    fact,
    marked: facts.filter(({ key }) => (marks.size > 0 ? marks.has(key) : doubt?.includes(key))),
    mark(next) {
      setMarks(new Set(next.map(({ key }) => key)));
      if (doubt) setState({ keys: state.keys, selection: null });
    },
    selection: state.selection,
    span,
    target,
    scrollTo,
    selectFact(next, { scroll } = { scroll: true }) {
      setState({ keys: [next?.key], selection: null });
      if (scroll && next?.evidence[0]) scrollTo({ ...next.evidence[0] });
    },
    selectDoubt(next) {
      const doubts = next.map((list) => list.map(({ key }) => key));
      const place = next[0]?.[0]?.evidence[0];
      setState({ keys: doubts.flat(), selection: null, doubts });
      if (place) scrollTo({ ...place });
    },
    selectText(selection, { scroll } = { scroll: true }) {
      setState({ keys: [], selection });
      if (marks.size > 0) setMarks(new Set());
      if (scroll) scrollTo({ span: selection.head });
    },
    follow: (next) => setState((current) => (current === state ? { keys: [next?.key], selection: null } : current)),
  };
}

/** The facts that a command applies to. */
export function selectedFacts({ marked, fact }: Cursor): readonly Fact[] {
  return marked.length > 0 || !fact ? marked : [fact];
}

export function toggled(facts: readonly Fact[], fact: Fact): readonly Fact[] {
  return facts.includes(fact) ? facts.filter((other) => other !== fact) : [...facts, fact];
}
