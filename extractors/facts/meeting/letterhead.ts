// Finds the organisation when the title does not name it: from a line of the first page that is only a name.
//
//   Nordlys                          ← no noun marks it as a name, but the text uses it again
//   Minutes of the board meeting
//   Present: …
//   Klitby Kommune                   ← a logo at the foot of the cover
import type { Segmented } from '../../segment/model.ts';
import { hasPhrase, type PhraseBook } from '../../text/phrase.ts';
import { sliceOf } from '../../text/span.ts';
import type { Claim } from './claims.ts';
import type { HeadZone, ZoneLine } from './head-zone.ts';
import { meetingBooks } from './meeting-lexicon.ts';
import { namesInChunk } from './name-readings.ts';
import { nameChunksOf } from './name-tokens.ts';
import { meetingThresholds as t } from './thresholds.ts';

export function letterheadNames(segmented: Segmented, { head }: HeadZone): Claim<string>[] {
  const cover = head.filter(({ line }) => line.page === head[0]?.line.page);
  const logos = cover.filter(
    (own, i) => own.line.size > (cover[i - 1]?.line.size ?? Infinity) && isOrganization(segmented, own),
  );
  const names = cover.slice(0, t.letterheadLines).filter((own) => own.title && isProperName(segmented, own));
  return [...logos, ...names].slice(0, 1).map(({ span }) => ({
    value: sliceOf(segmented.layout.text, span),
    spans: [span],
    strength: t.strength.leftover,
    rule: 'organization-letterhead',
  }));
}

function isOrganization(segmented: Segmented, line: ZoneLine): boolean {
  return nameChunksOf(segmented, [line])
    .flatMap((chunk) => namesInChunk(segmented.lexicon, chunk))
    .some(
      ({ what, spans: [name] }) =>
        what === 'organization' && name?.start === line.span.start && name.end === line.span.end,
    );
}

/** Capitalised words without a known meaning, of which the first recurs, capitalised, inside a sentence. */
function isProperName({ layout, folded, lexicon }: Segmented, { span, line }: ZoneLine): boolean {
  const words = line.text.split(' ');
  if (words.length > t.letterheadWords || !words.every((word) => /^(?:\p{Lu}[\p{L}'’-]{1,30}|[&–-])$/u.test(word)))
    return false;
  // Two or three plain words may as well be the author's name.
  if (/^\p{Lu}\p{Ll}\S{0,30}(?: \p{Lu}\S{1,30}){1,2}$/u.test(line.text)) return false;
  const { titleWords, names, labels, status, classification, places, headEnds } = meetingBooks(lexicon);
  const known: PhraseBook<unknown>[] = [titleWords, names, labels, status, classification, places, headEnds];
  if (known.some((matcher) => hasPhrase(matcher, folded.slice(span.start, span.end)))) return false;
  const again = folded.indexOf(` ${folded.slice(span.start, span.start + (words[0]?.length ?? 0))}`, span.end);
  return again > 0 && /\p{Lu}/u.test(layout.text[again + 1] ?? '');
}
