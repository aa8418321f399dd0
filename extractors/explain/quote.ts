// Quotes untrusted text on one line, so that a terminal shows it and obeys none of it.

/** Controls, and format characters such as zero-width and bidirectional ones. */
const unprintable = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** Characters kept of a long text. Its end shows where a span stops. */
const kept = { head: 60, tail: 25 } as const;

export function quote(text: string): string {
  const characters = [...text.replaceAll(/[ \t\n]+/g, ' ').trim()];
  const shortened =
    characters.length <= kept.head + kept.tail + 1
      ? characters
      : [...characters.slice(0, kept.head), '…', ...characters.slice(-kept.tail)];
  return `"${shortened.join('').replaceAll(unprintable, (each) => `\\u{${each.codePointAt(0)?.toString(16)}}`)}"`;
}
