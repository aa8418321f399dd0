// Formats facts and corrections as lines of text.

import type { Dispute } from '#schemas/dispute.ts';
import type { CorrectionEntry, FactValues } from '#schemas/edits/correction.ts';
import { oneLine } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

/** Characters of a list, in JSON, that are shown. `--json` gives all of it. */
const maxListLength = 200;

const quoted = (text: string | undefined): string => (text === undefined ? '' : `“${oneLine(text, 60)}”`);

/** The main text in quotes, then the other values in the form that `corrections set` takes. */
export function valuesText({ title, text, name, value, ballots: _ballots, ...rest }: FactValues = {}): string {
  const pairs = Object.entries(rest).flatMap(([key, each]) => {
    if (Array.isArray(each)) return each.length === 0 ? [] : oneLine(`${key}=${JSON.stringify(each)}`, maxListLength);
    return each === null ? [] : oneLine(`${key}=${each}`);
  });
  return [quoted(title ?? text ?? name ?? value), ...pairs].join(' ').trim();
}

export function correctionText(entry: CorrectionEntry): string {
  const { number, time, author, state, inherited, returned, closedIn, redactedIn, batch, changes } = entry;
  const cause = returned ? '(the file was removed and imported again)' : '(a lost correction may have hidden text)';
  const hidden = closedIn
    ? `(the file may be this closed attachment or item of ${closedIn.slice(0, shownDigits)})`
    : '(hidden in another version, and not found here)';
  const lines = changes.map(
    ({ op, role, secondary, line, picture, reread, code, page, quote, everywhere, unplaced, values, number: undone }) =>
      [
        op,
        undone,
        line ? 'line' : picture ? 'text from the picture' : (role ?? secondary),
        reread && `text that was read again (p. ${reread.join(', ')})`,
        code,
        quoted(quote),
        everywhere && 'everywhere',
        unplaced && (quote ? hidden : cause),
        redactedIn && `(blacked out in ${redactedIn.slice(0, shownDigits)})`,
        page && `(p. ${page})`,
        values && `→ ${valuesText(values) || 'none'}`,
      ]
        .filter(Boolean)
        .join(' '),
  );
  return [
    `#${number}  ${time.slice(0, 16).replace('T', ' ')} UTC  ${oneLine(author)}  ${state}${inherited ? '  inherited' : ''}${batch ? `  look-alike, batch ${batch}` : ''}`,
    ...lines,
  ].join('\n    ');
}

export function disputeText({ id, role, readings, evidence }: Dispute): string {
  const { text = '', model, tagger = {} } = readings ?? {};
  const both = `model: ${model ? valuesText(model) : 'omits it'}; offline reader: ${valuesText(tagger)}`;
  return `${id} ${role} "${oneLine(text, 60)}" p. ${evidence[0]?.page}: ${both}`;
}
