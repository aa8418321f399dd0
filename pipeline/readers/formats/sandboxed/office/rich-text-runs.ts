// Reads the text of an RTF file, and whether each run is concealed. Characters outside ASCII become spaces.
import { dropDownField, type OriginalRun, type OriginalText } from './original-text.ts';

type Destination = 'body' | 'asides' | 'instruction' | 'none';

interface Group {
  destination: Destination;
  /** Those of `concealing` that are switched on. */
  switches: readonly string[];
  /** It lies in a hidden shape, or in a text box or note whose anchor is concealed. */
  isInConcealed: boolean;
  /** The number of characters that follow `\u` for older readers. */
  fallbackLength: number;
}

/** Hidden, deleted, and moved to another place. */
const concealing = /^(?:v|deleted|mvf)$/;
const anchoredText = /^(?:shptxt|dptxbxtext|footnote)$/;
const marginText = /^(?:(?:header|footer)[lrf]?|listtext|pntext)$/;
const noText = /^(?:fonttbl|colortbl|stylesheet|info|pict|nonshppict|sp|shprslt|xe|tc|object|pn|revtbl|listtable)$/;
/** Other groups that start with `\*` hold no text that is shown. */
const optionalWithText = /^(?:shpinst|do|footnote)$/;
const separator =
  /^(?:par|line|tab|(?:nest)?(?:cell|row)|page|sect|column|bullet|[lr](?:dbl)?quote|e[mn](?:dash|space))$/;

const hiddenShape = String.raw`\{\\sp\s{0,9}\{\\sn\s{1,9}fHidden\s{0,9}\}\s{0,9}\{\\sv\s{1,9}1\s{0,9}\}\s{0,9}\}`;
const controlWord = String.raw`(\\\*\s{0,9})?\\([a-zA-Z]{1,32})(-?\d{1,10})? ?`;
const token = String.raw`(${hiddenShape})|${controlWord}|(\\'..|\\.)|([^\\{}\r\n]{1,9999})|.`;
/** Real files nest about twenty deep. */
const maxDepth = 1_000;

export function richTextRuns(rtf: Buffer): OriginalText {
  const source = rtf.toString('latin1');
  const runs: Record<'body' | 'asides', OriginalRun[]> = { body: [], asides: [] };
  const outer: Group[] = [];
  let group: Group = { destination: 'body', switches: [], isInConcealed: false, fallbackLength: 1 };
  let [concealsObject, skipped] = [false, 0];
  const add = (text: string, isConcealed = conceals(group)): void => {
    const { destination } = group;
    if (destination === 'instruction') concealsObject ||= isConcealed && dropDownField.test(text);
    else if (destination !== 'none') runs[destination].push({ text, isConcealed });
  };
  const tokens = new RegExp(token, 'sy');
  tokens.lastIndex = Math.max(0, source.indexOf('{'));
  for (let match = tokens.exec(source); match !== null; match = tokens.exec(source)) {
    const [all, isHiddenShape, isOptional, word, parameter, symbol, text] = match;
    const fallback = skipped;
    skipped = 0;
    if (isHiddenShape) group.isInConcealed = true;
    else if (word === 'bin') tokens.lastIndex += Math.max(0, Number(parameter ?? 0));
    else if (word === 'u') {
      add(Number(parameter) > 0 && Number(parameter) < 128 ? String.fromCharCode(Number(parameter)) : ' ');
      skipped = group.fallbackLength;
    } else if (word) {
      const { destination } = group;
      obey(group, word, parameter, isOptional !== undefined);
      if (separator.test(word) || group.destination !== destination) add(' ', false);
    } else if (symbol && fallback > 0) skipped = fallback - 1;
    else if (symbol) add(characterOf(symbol));
    else if (text) add(text.slice(fallback));
    else if (all === '{' && outer.push({ ...group }) > maxDepth) throw new Error('it is nested too deeply');
    else if (all === '}' && outer.length <= 1) break;
    else if (all === '}') group = outer.pop() ?? group;
    else skipped = fallback;
  }
  return { ...runs, concealsObject };
}

const conceals = ({ switches, isInConcealed }: Group): boolean => isInConcealed || switches.length > 0;

function obey(group: Group, word: string, parameter: string | undefined, isOptional: boolean): void {
  if (word === 'plain') group.switches = [];
  else if (word === 'uc') group.fallbackLength = Math.max(0, Number(parameter ?? 1));
  else if (concealing.test(word))
    group.switches = [...group.switches.filter((other) => other !== word), ...(parameter === '0' ? [] : [word])];
  else if (group.destination === 'none') return;
  else if (word === 'fldinst') group.destination = 'instruction';
  else if (noText.test(word) || (isOptional && !optionalWithText.test(word))) group.destination = 'none';
  else if (marginText.test(word)) group.destination = 'asides';
  else if (anchoredText.test(word)) Object.assign(group, { destination: 'asides', isInConcealed: conceals(group) });
}

/** `\'41` is "A", and `\-` is an optional hyphen within a word. */
function characterOf(symbol: string): string {
  if (symbol === '\\-') return '';
  return symbol.startsWith("\\'") ? String.fromCharCode(Number.parseInt(symbol.slice(2), 16) || 32) : ' ';
}
