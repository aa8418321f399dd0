// The list of facts. Only the rows near the viewport are rendered.
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual';
import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  use,
  useCallback,
  useEffect,
  useEffectEvent,
  useRef,
} from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { Badge } from '#apps/review/ui/badge.tsx';
import { CommandContext } from '../commands/commands.ts';
import { selectRow, stepFact } from '../commands/navigation.ts';
import { selectedFacts, toggled } from '../cursor.ts';
import { factMessages } from '../messages/facts.ts';
import { messages } from '../messages/page.ts';
import { useWorkspace } from '../workspace.ts';
import { rankOf } from './doubts.ts';
import { FactRow } from './fact-row.tsx';
import { type Fact, isPassage, passageOf } from './facts.ts';

export function FactList(): ReactNode {
  const t = useMessages(messages);
  const { groups, ranks, inList } = useMessages(factMessages);
  const workspace = useWorkspace();
  const { listed, cursor, listRef, withheld, view, tab, editing, doubts } = workspace;
  const { edit } = use(CommandContext);
  const canMark = useCan('review');
  const selected = cursor.fact ? listed.indexOf(cursor.fact) : -1;
  const virtualizer = useVirtualizer({
    count: listed.length,
    getScrollElement: () => listRef.current,
    getItemKey: useCallback((index: number) => listed[index]?.key ?? index, [listed]),
    // Screen readers need the selected row even when it is scrolled away.
    rangeExtractor: (range) =>
      [...new Set([...defaultRangeExtractor(range), Math.max(0, selected)])].sort((a, b) => a - b),
    estimateSize: () => 36,
    overscan: 40,
    paddingEnd: 12,
    scrollPaddingStart: 60,
    scrollPaddingEnd: 120,
    useFlushSync: false,
  });
  const height = virtualizer.scrollRect?.height;
  // A row must stay under the pointer, or the second click of a double click would hit another.
  const clicked = useRef(-1);
  useEffect(() => {
    if (selected < 0 || !height || (selected === clicked.current && editing === null)) return;
    clicked.current = -1;
    virtualizer.scrollToIndex(selected);
  }, [selected, height, editing, virtualizer]);
  useFollowPages((index) => virtualizer.scrollToIndex(index, { align: 'start' }));
  const markUpTo = (index: number): void => {
    cursor.mark([
      ...cursor.marked,
      ...listed.slice(Math.max(0, Math.min(selected, index)), Math.max(selected, index) + 1),
    ]);
    cursor.selectFact(listed[index] ?? cursor.fact);
  };
  const onClick = ({ shiftKey, ctrlKey, metaKey }: MouseEvent, fact: Fact, index: number): void => {
    clicked.current = index;
    if (canMark && shiftKey && selected >= 0) markUpTo(index);
    else {
      cursor.mark(canMark && (ctrlKey || metaKey) ? toggled(selectedFacts(cursor), fact) : []);
      selectRow(workspace, fact);
    }
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = ({ ArrowDown: 1, ArrowUp: -1 } as const)[event.key];
    if (direction && event.shiftKey && canMark && selected >= 0) markUpTo(selected + direction);
    else if (direction) stepFact(workspace, direction);
    else if (event.key === 'Home' || event.key === 'End') cursor.selectFact(listed.at(event.key === 'Home' ? 0 : -1));
    else return;
    event.preventDefault();
  };
  const headingOf = (fact?: Fact): string | undefined =>
    fact && (tab === 'check' ? ranks[rankOf(fact)] : groups[fact.group]);
  return (
    <div
      ref={listRef}
      className="fact-list"
      role="listbox"
      tabIndex={0}
      aria-label={t.tabs[tab]}
      aria-activedescendant={cursor.fact?.key}
      onKeyDown={onKeyDown}
    >
      <div style={{ height: virtualizer.getTotalSize() }}>
        {virtualizer.getVirtualItems().map(({ index, start }) => {
          const fact = listed[index];
          if (!fact) return null;
          const isQuoted = isPassage(fact) || fact.kind === 'vote' || fact.group === 'issues' || fact.group === 'notes';
          // Without the rows around it, an issue must say what it is about.
          const passage = isQuoted || fact.doubtfulMatch || (fact.issue && tab === 'check') ? passageOf(fact) : null;
          const list = (tab === 'check' && doubts.get(fact)) || [];
          const reason = withheld.get(fact.item?.id ?? '');
          return (
            <div key={fact.key} ref={virtualizer.measureElement} data-index={index} style={{ top: start }}>
              {headingOf(fact) !== headingOf(listed[index - 1]) && <div className="fact-group">{headingOf(fact)}</div>}
              {/* biome-ignore lint/a11y/useFocusableInteractive lint/a11y/useKeyWithClickEvents: the list has the focus and the keys */}
              <div
                id={fact.key}
                role="option"
                aria-selected={index === selected}
                aria-checked={cursor.marked.length > 0 ? cursor.marked.includes(fact) : undefined}
                aria-posinset={index + 1}
                aria-setsize={listed.length}
                className={`fact kind-${fact.kind} ${reason ? 'withheld' : ''} ${fact.suggestion || fact.contact || fact.doubtfulMatch ? 'suggested' : ''}`}
                style={{ paddingLeft: 16 * Math.min(4, fact.item?.level ?? 1) }}
                onClick={(event) => onClick(event, fact, index)}
                onDoubleClick={edit || undefined}
              >
                <FactRow
                  fact={fact}
                  reason={reason}
                  quote={passage ? view.text?.text.slice(passage.start, passage.end) : undefined}
                />
                {list.length > 1 && list[0] === fact && <Badge>{inList(list.length)}</Badge>}
              </div>
            </div>
          );
        })}
      </div>
    </div>
  );
}

/** Keeps the list at the current page while the user scrolls the pages, but not when selecting a fact scrolled them. */
function useFollowPages(scrollToRow: (index: number) => void): void {
  const { listed, cursor, view } = useWorkspace();
  const { scrollRef, currentPage } = view;
  const leftBehind = useRef<string | undefined>(undefined);
  const selected = cursor.fact?.key;
  useEffect(() => {
    const pages = scrollRef.current;
    const onWheel = (): void => {
      leftBehind.current = selected;
    };
    leftBehind.current = undefined;
    pages?.addEventListener('wheel', onWheel, { passive: true });
    return () => pages?.removeEventListener('wheel', onWheel);
  }, [scrollRef, selected]);
  const follow = useEffectEvent((page: number) => {
    const index = page === view.pages[0]?.number ? 0 : listed.findIndex(({ item }) => item && item.pageEnd >= page);
    if (index >= 0 && leftBehind.current === selected) scrollToRow(index);
  });
  useEffect(() => follow(currentPage), [currentPage]);
}
