// The layer over a page: highlights, the selection, and invisible words for screen readers. Its unit is the point.
import { memo, type PointerEvent, type ReactNode, type RefObject, useMemo, useRef } from 'react';
import type { Span } from '#extractors/text/span.ts';
import type { Box } from '#schemas/pages.ts';
import type { LayerWord } from '#schemas/text-layer.ts';
import { type Fact, isPassage, isUncertain } from '../facts/facts.ts';
import { usePageWords } from '../queries.ts';
import { useWorkspace } from '../workspace.ts';
import { gapTo, lineBoxes, nearestWord, type Point, type WordLines } from './geometry.ts';
import { type ShownPage, shownSize } from './page-view.ts';
import { selectionOf, unitAt } from './selection.ts';

/** Where the mouse button went down. All pages share it, so that a selection can cross them. */
export interface Drag extends Point {
  readonly anchor: Span;
  hasMoved: boolean;
}

interface Mark {
  readonly fact: Fact;
  readonly boxes: readonly Box[];
}

/** Points around a highlight. The boxes of a text layer include the line spacing; those from OCR are tight. */
const paddings = { text: 0.5, ocr: 1.5 };
/** A shorter movement, in pixels, is a click. */
const minDragDistance = 4;
const noLines: WordLines = [];

export function PageOverlay({
  page,
  drag,
}: {
  readonly page: ShownPage;
  readonly drag: RefObject<Drag | null>;
}): ReactNode {
  const { record, facts, cursor, view, tab, setTab } = useWorkspace();
  const words = usePageWords(record, page.number, view.text !== null).data;
  const lines = words?.textSha256 === record.extraction.textSha256 ? words.lines : noLines;
  const marks = useMemo(() => marksOn(page.number, facts, lines), [page.number, facts, lines]);
  const shown = marks.filter(({ fact }) => !fact.issue || (isPassage(fact) && !fact.issue.dismissed));
  const newText = record.review?.newText?.filter((entry) => entry.page === page.number) ?? [];
  const padding = page.ocrConfidence === null ? paddings.text : paddings.ocr;
  const frame = useRef<SVGGElement>(null);
  const pointOf = ({ clientX, clientY }: { clientX: number; clientY: number }): Point =>
    new DOMPoint(clientX, clientY).matrixTransform(frame.current?.getScreenCTM()?.inverse());

  const press = (event: PointerEvent): void => {
    const word = nearestWord(lines, pointOf(event));
    const anchor = (event.shiftKey && cursor.selection?.anchor) || word;
    if (event.button !== 0 || !anchor) return;
    drag.current = { anchor, x: event.clientX, y: event.clientY, hasMoved: event.shiftKey };
    move(event);
  };
  const move = (event: PointerEvent): void => {
    const from = drag.current;
    if (from === null || event.buttons !== 1 || event.pointerType === 'touch') return;
    from.hasMoved ||= Math.hypot(event.clientX - from.x, event.clientY - from.y) >= minDragDistance;
    // Running headers and footers follow the body in the text, so reaching one would select all later pages.
    const isInBody = ({ start }: Span): boolean => start < (view.text?.bodyEnd ?? 0);
    const reachable = lines.filter(([first]) => first && isInBody(first) === isInBody(from.anchor));
    const head = from.hasMoved && nearestWord(reachable, pointOf(event));
    if (head) cursor.selectText({ anchor: from.anchor, head }, { scroll: false });
  };
  const click = (point: Point, count: number): void => {
    if (drag.current?.hasMoved) return;
    const isHit = (box: Box): boolean => Math.max(...gapTo(box, point)) <= padding;
    const hits = shown
      .filter(({ boxes }) => boxes.some(isHit))
      .map(({ fact }) => fact)
      .reverse();
    const word = nearestWord(lines, point);
    if (word && view.text && isHit(word.box) && (count > 1 || hits.length === 0)) {
      const span = unitAt(view.text, count > 2 ? 'paragraph' : 'word', word.start);
      cursor.selectText(selectionOf(span), { scroll: false });
    } else {
      // Further clicks go through the facts that overlap here.
      cursor.selectFact(hits[hits.findIndex(({ key }) => key === cursor.fact?.key) + 1] ?? hits[0], { scroll: false });
      if (hits.length > 0 && tab !== 'check') setTab('facts');
    }
  };

  const [width, height] = shownSize(page);
  if (page.machineTranscription?.placed === false) {
    const isEvidence = cursor.fact?.evidence.some((entry) => entry.page === page.number);
    return <div className={isEvidence ? 'whole-page selected' : 'whole-page'} />;
  }
  const turn = `translate(${width / 2} ${height / 2}) rotate(${page.turn}) translate(${-page.width / 2} ${-page.height / 2})`;
  return (
    <svg
      className="page-overlay"
      role="none"
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
      onPointerDown={press}
      onPointerMove={move}
      onClick={(event) => click(pointOf(event), event.detail)}
    >
      <g ref={frame} transform={turn}>
        {shown.map(({ fact, boxes }) => (
          <Boxes
            padding={padding}
            key={fact.key}
            boxes={boxes}
            className={`mark kind-${fact.kind} ${isUncertain(fact) ? 'uncertain' : ''} ${fact.suggestion || fact.contact || fact.doubtfulMatch ? 'suggested' : ''}`}
          />
        ))}
        <Boxes padding={padding} className="new-text" boxes={newText.map(({ box }) => box)} />
        {cursor.span ? (
          <Boxes padding={padding} className="text-selection" boxes={lineBoxes(lines, cursor.span)} />
        ) : (
          <Boxes
            padding={padding}
            className={cursor.fact?.mask ? 'highlight masked' : 'highlight'}
            boxes={marks.find(({ fact }) => fact === cursor.fact)?.boxes ?? []}
          />
        )}
        <Words lines={lines} />
      </g>
    </svg>
  );
}

/** Evidence can have one box around many lines; once the words are loaded, each line gets its own. */
function marksOn(page: number, facts: readonly Fact[], lines: WordLines): Mark[] {
  const marks = facts.flatMap((fact) => {
    const boxes = fact.evidence
      .filter((entry) => entry.page === page)
      .flatMap((entry) => {
        // Unread ink has only the offsets of a word beside it.
        const found = entry.rule === 'unread-ink' ? [] : lineBoxes(lines, entry);
        return found.length > 0 ? found : [entry.box];
      });
    return boxes.length > 0 ? [{ fact, boxes: [...new Map(boxes.map((box) => [String(box), box])).values()] }] : [];
  });
  // A short fact inside a longer one is drawn on top of it, and a mask on top of all.
  const areaOf = ({ boxes }: Mark): number => boxes.reduce((sum, [, , width, height]) => sum + width * height, 0);
  return marks.sort((a, b) => Number(!!a.fact.mask) - Number(!!b.fact.mask) || areaOf(b) - areaOf(a));
}

interface BoxesProps {
  readonly boxes: readonly Box[];
  readonly padding: number;
  readonly className: string;
}

function Boxes({ boxes, padding, className }: BoxesProps): ReactNode {
  return (
    <g className={className}>
      {boxes.map(([x, y, width, height]) => (
        <rect
          key={`${x} ${y} ${width} ${height}`}
          x={x - padding}
          y={y - padding}
          width={width + 2 * padding}
          height={height + 2 * padding}
          rx={1.5}
        />
      ))}
    </g>
  );
}

const Words = memo(
  ({ lines }: { readonly lines: WordLines }): ReactNode => <g className="words">{lines.flat().map(wordElement)}</g>,
);

function wordElement({ text, start, box: [left, top, width, height], turned }: LayerWord): ReactNode {
  const [length, size] = (turned ?? 0) % 180 === 0 ? [width, height] : [height, width];
  const transform = `translate(${left + width / 2} ${top + height / 2}) rotate(${turned ?? 0})`;
  return (
    <text
      key={start}
      transform={transform}
      fontSize={Math.round(0.8 * size)}
      textLength={length}
      lengthAdjust="spacingAndGlyphs"
    >
      {`${text} `}
    </text>
  );
}
