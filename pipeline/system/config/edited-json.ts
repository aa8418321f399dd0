// Parses hand-edited JSON: comments and trailing commas are allowed, and errors name their line and column.

import {
  findNodeAtLocation,
  getNodeValue,
  type JSONVisitor,
  parseTree,
  printParseErrorCode,
  visit,
} from 'jsonc-parser';
import { MinutebookError } from '../errors.ts';
import { decodeText } from './encoding.ts';

export type JsonPath = (string | number)[];

export interface EditedJson {
  readonly value: unknown;
  /** The 1-based line of a value, or of its nearest ancestor if it is missing. */
  lineOf(path: JsonPath): number;
}

const options = { allowTrailingComma: true };

/** The parser is recursive. */
const maxDepth = 50;

const advice: Partial<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  InvalidSymbol: 'Unexpected character. Put keys and text in straight double quotes (").',
  PropertyNameExpected: 'Expected a key in double quotes.',
  ValueExpected: 'A value is missing, or there is one comma too many.',
  ColonExpected: 'Add a colon after the key.',
  CommaExpected: 'A comma or a closing bracket is missing before this.',
  CloseBraceExpected: 'Add the closing }.',
  CloseBracketExpected: 'Add the closing ].',
  EndOfFileExpected: 'There is text after the last closing bracket. Check that the brackets match.',
  UnexpectedEndOfString: 'Add the closing quote on the same line.',
  InvalidEscapeCharacter: 'Write a backslash as \\\\.',
  InvalidCharacter: 'Remove the tab or control character from this text.',
};

/** Throws `bad_args` at the first syntax error or repeated key. `name` is used in messages. */
export function parseEditedJson(text: string, name: string): EditedJson {
  checkSyntax(text, name);
  const root = parseTree(text, [], options);
  const lineOf = (path: JsonPath): number => {
    const node = root && findNodeAtLocation(root, path);
    if (node === undefined && path.length > 0) return lineOf(path.slice(0, -1));
    return text.slice(0, node?.offset ?? 0).split(/\r\n?|\n/).length;
  };
  return { value: root && getNodeValue(root), lineOf };
}

function checkSyntax(text: string, name: string): void {
  const fail = (line: number, column: number, message: string): never => {
    throw new MinutebookError('bad_args', `${name}, line ${line + 1}, column ${column + 1}: ${message}`);
  };
  /** The keys of each open object or array. */
  const open: Set<string>[] = [];
  const begin = (_offset: number, _length: number, line: number, column: number): void => {
    if (open.push(new Set()) > maxDepth) fail(line, column, 'The brackets are nested too deeply.');
  };
  const end = (): void => void open.pop();
  const visitor: JSONVisitor = {
    onObjectBegin: begin,
    onArrayBegin: begin,
    onObjectEnd: end,
    onArrayEnd: end,
    onObjectProperty(key, _offset, _length, line, column) {
      if (open.at(-1)?.has(key)) fail(line, column, `"${key.slice(0, 80)}" appears twice. Merge the two entries.`);
      open.at(-1)?.add(key);
    },
    onError(code, _offset, _length, line, column) {
      const kind = printParseErrorCode(code);
      fail(line, column, advice[kind] ?? `This is not valid JSON (${kind}).`);
    },
  };
  visit(text, visitor, options);
}

/** Drops a byte order mark, and composes accents as the PDF reader does. */
export function decodeEditedText(bytes: Buffer): string {
  return decodeText(bytes).normalize('NFC');
}
