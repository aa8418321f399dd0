// A list of places in the minutes, in which a reviewer ticks those to change.
import './look-alikes.css';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { LookAlike } from '#schemas/edits/look-alikes.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { Button } from '../ui/button.tsx';
import { lookAlikeMessages } from './messages.ts';

type Place = Pick<LookAlike, 'id' | 'document' | 'name' | 'date' | 'start' | 'end'>;

/** Rows of a group that are shown at first. */
const firstRows = 200;

export interface Ticks<Member> {
  readonly ticked: ReadonlySet<Member>;
  tick(some: readonly Member[], isOn: boolean): void;
}

export function useTicks<Member>(initial: readonly Member[]): Ticks<Member> {
  const [ticked, setTicked] = useState<ReadonlySet<Member>>(new Set(initial));
  return { ticked, tick: (some, isOn) => setTicked(ticked[isOn ? 'union' : 'difference'](new Set(some))) };
}

/** Opens the place in a new tab, so that the ticks are kept. */
export function PlaceLink({ place: { document, name, date, start, end } }: { readonly place: Place }): ReactNode {
  const format = useFormat();
  const href = withQuery(links.document(document), { start: String(start), end: String(end) });
  return (
    <a href={href} target="_blank" rel="noreferrer">
      {format.meeting(name, date)}
    </a>
  );
}

/** The buttons come first, so that Tab reaches them without passing every row. None has the focus until then. */
export function AnswerList({ buttons, children }: Readonly<Record<'buttons' | 'children', ReactNode>>): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => ref.current?.focus(), []);
  return (
    <div ref={ref} className="answer-list" tabIndex={-1}>
      <div className="row">{buttons}</div>
      <div className="look-alikes">{children}</div>
    </div>
  );
}

interface GroupProps<Member> {
  readonly label: string;
  readonly members: readonly Member[];
  /** Without them, the places are only shown. */
  readonly ticks?: Ticks<Member> | undefined;
  /** For a choice that must not reach a row that is out of sight. */
  readonly showsAll?: boolean;
  textOf(member: Member): string;
  detailsOf(member: Member): ReactNode;
}

export function PlaceGroup<Member extends Place>(props: GroupProps<Member>): ReactNode {
  const { label, members, ticks, showsAll = false, textOf, detailsOf } = props;
  const t = useMessages(lookAlikeMessages);
  const [rows, setRows] = useState(showsAll ? Infinity : firstRows);
  const checkbox = (some: readonly Member[], text: string): ReactNode =>
    ticks ? (
      <label>
        <input
          type="checkbox"
          checked={some.every((each) => ticks.ticked.has(each))}
          onChange={({ target }) => ticks.tick(some, target.checked)}
        />
        <span>{text}</span>
      </label>
    ) : (
      text
    );
  if (members.length === 0) return null;
  return (
    <section>
      <h3>{checkbox(members, `${label} (${members.length})`)}</h3>
      <ul className="plain-list">
        {members.slice(0, rows).map((each) => (
          <li key={each.id}>
            {checkbox([each], textOf(each))}
            <small className="muted">{detailsOf(each)}</small>
          </li>
        ))}
      </ul>
      {members.length > rows && <Button onClick={() => setRows(Infinity)}>{t.more(members.length - rows)}</Button>}
    </section>
  );
}
