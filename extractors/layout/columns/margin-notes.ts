// Merges a margin column of item numbers and tallies into the reading order of the text beside it.
//
//   TOP 3        │ Cemetery fees                  TOP 3 / Cemetery fees
//   Beschluss    │ Beschluss:               →     Beschluss Nr. 86 / Beschluss: / The fee is raised …
//   Nr. 86       │ The fee is raised to           Abstimmung: 8 : 6
//   Abstimmung:  │ 120 € from January.
//   8 : 6        │
import { type Block, firstLine, type Line } from '../model.ts';

/** Whether a side column holds an item number in bold, such as `TOP 3` or `§ 12`. */
export function numbersItems(lines: readonly Line[]): boolean {
  return lines.some(({ bold, text }) => bold && /^[\p{L}§]{1,5}\.? \d{1,3}(?:\.\d{1,2})?$/u.test(text));
}

/** Puts each note before the block beside it; a tally follows the text that was voted on. */
export function withMarginNotes(blocks: readonly Block[], margin: readonly Line[]): Block[] {
  const placed = notesOf(margin).map((note) => {
    const { baseline, size } = firstLine(note);
    const isTally = /\d\s?:\s?\d/u.test(note.lines.at(-1)?.text ?? '');
    const follows = (line: Line) => line.baseline > baseline - size && !(isTally && /^(?:\d|\p{Ll})/u.test(line.text));
    return { note, before: blocks.find((block) => follows(firstLine(block))) };
  });
  const notesBefore = (block?: Block) => placed.filter(({ before }) => before === block).map(({ note }) => note);
  return [...blocks.flatMap((block) => [...notesBefore(block), block]), ...notesBefore()];
}

/** A label and the number on the line below it are one note. */
function notesOf(margin: readonly Line[]): Block[] {
  const notes: Block[] = [];
  for (const line of margin) {
    const above = notes.at(-1)?.lines;
    const isValue = /\d/u.test(line.text) && !numbersItems([line]);
    if (isValue && above?.every(({ text }) => !/\d/u.test(text))) above.push(line);
    else notes.push({ lines: [line], cell: null, print: null, contents: false, start: 0, end: 0 });
  }
  return notes;
}
