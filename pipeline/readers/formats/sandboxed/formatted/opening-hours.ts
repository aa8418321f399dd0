// Recognises opening hours in a header or footer: "Lørdag: lukket" closes no minutes.
const day = String.raw`(?:\p{L}{3,7}(?:day|dag|tai)|(?:mon|diens|donners|frei|sams|sonn|feier)tag|mittwoch|samedi|dimanche|s[áa]bado|domingo|weekend)(?:s|e|en)?\b`;
const shut = '(?:closed|lukket|stengt|stängt|geschlossen|gesloten|suljettu|fermé|cerrado|fechado)';
const closedDay = new RegExp(
  String.raw`(?<=${day}[:\s–-]{1,9})${shut}(?! ?(?!${day})\p{L})|${shut}(?=:? (?:\p{L}{1,3} )?${day})`,
  'giu',
);

/** In a table, the day is in the line before. A line with a year is about a meeting. */
export const withoutClosedDays = (lines: readonly string[]): string[] =>
  lines.map((line, i) => {
    const before = /\s/.test(line.trim()) ? '' : `${lines[i - 1]?.trim().split(/\s/).at(-1)} `;
    if (/(?:19|20)\d\d/.test(line)) return line;
    return (before + line)
      .replace(closedDay, (word) => ' '.repeat(word.length))
      .slice(before.length)
      .trim();
  });
