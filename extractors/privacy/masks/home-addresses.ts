// Finds the street addresses that are printed with a person, whatever the matter.
//
//   Mrs Hester Quill of 14 Orchard Row asked about the drains.      Visitors: Dee Ure, 17 Elm Street

import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { sentencesByItem } from './references.ts';
import { homeAddressesIn } from './street-addresses.ts';

/** Between a name and its address: ", ", " (", " of ", ", who lives at ", or the gap in a table or a letter's head. */
const link = /^[\s,(\p{Pd}]{1,4}(?:\p{Ll}{1,9}[ ,]{1,2}){0,4}$/u;
/** Residents who are listed as present count as attendees, so they are no private names. */
const attendee = /\p{Lu}\p{L}{1,40}(?:, | \(|\t)$/u;
/** Where streets are one word, many have no known ending: "Karen Holm, Solsikken 4". */
const anyStreet = /^, \p{L}{5,30} \d{1,3}\p{L}?$/u;

/** In printed order. `text` is the record's canonical text. */
export function residentsAddresses(record: MinutesRecord, text: string): Span[] {
  const lexicon = lexiconFor(record.language);
  const isStreet = (address: Span): boolean =>
    homeAddressesIn(text, address, [], lexicon).some(({ hasStreet }) => hasStreet) ||
    (lexicon.language.privacy.streetEndings.length > 0 && anyStreet.test(text.slice(address.start - 2, address.end)));
  const sentences = sentencesByItem(record, text, []).flatMap((part) => part.sentences);
  return sentences.flatMap(({ start: from, addresses, references, namesAttendee }, at) =>
    addresses.filter(isStreet).filter(({ start, end }) => {
      const names = [...(sentences[at - 1]?.references ?? []), ...references];
      return (
        names.some((name) => link.test(text.slice(name.end, start)) || text.slice(end, name.start) === '\t') ||
        (namesAttendee && attendee.test(sliceOf(text, { start: from, end: start })))
      );
    }),
  );
}
