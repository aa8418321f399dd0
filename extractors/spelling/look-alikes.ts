// Lists the letters that worn type or OCR can turn into each other. A document's own evidence selects among them.

/** A reading of `printed` as `read`. */
export interface Confusion {
  readonly printed: string;
  readonly read: string;
}

/** Any member of a group may be read as any other. */
const groups = [
  'e o c a s',
  'e é è ê',
  'o ø ö ó ô õ',
  'e ø æ',
  'g ø',
  'a å ä á à â ã æ d',
  'æ ae m',
  'a u n',
  'u ü ú ù v',
  'ü ii',
  'n ñ m r h',
  'm rn in ni nn',
  'm w',
  'w vv v',
  'h b k li',
  'b ß',
  'd cl',
  'i l t f j r í',
  'l I',
  'c ç',
  'v y',
  'g q y',
  's z',
  'M N H W V U',
  'M li Ii Li il',
  'W Vi Y',
  'E F B P R',
  'C G O Q D',
  'O Ø Ö',
  'A Å Ä',
  'I T J L',
  'S B',
];

/** By what is read. */
const confusions = Map.groupBy(
  new Map(
    groups.flatMap((group) => {
      const members = group.split(' ');
      return members.flatMap((printed) =>
        members.flatMap((read) => (read === printed ? [] : [[`${printed} ${read}`, { printed, read }] as const])),
      );
    }),
  ).values(),
  ({ read }) => read,
);

export interface Respelling {
  readonly text: string;
  readonly confusion: Confusion;
  /** The offset in `text` after the changed letters. */
  readonly end: number;
}

/** What may have been printed, if one confusion at or after the offset `from` gave `text`. */
export function respellings(
  text: string,
  isWanted: (confusion: Confusion) => boolean = () => true,
  from = 0,
): Respelling[] {
  const found: Respelling[] = [];
  for (let at = from; at < text.length; at++)
    for (const end of at + 1 < text.length ? [at + 1, at + 2] : [at + 1])
      for (const confusion of confusions.get(text.slice(at, end)) ?? []) {
        if (!isWanted(confusion)) continue;
        const head = text.slice(0, at) + confusion.printed;
        found.push({ text: head + text.slice(end), confusion, end: head.length });
      }
  return found;
}
