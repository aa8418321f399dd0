// Reads Markdown through HTML. Line breaks and the numbers of lists stay as they were typed.
import markdownIt from 'markdown-it';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { checkCount } from '../problems.ts';
import { readHtml } from './html/read.ts';
import type { FormattedText } from './model.ts';

/** The parser silently drops what is deeper. */
const maxNesting = 100;
/** People indent paragraphs without meaning code. */
const parser = markdownIt({ html: true, breaks: true, maxNesting }).disable('code');
/** Without its end tag, such an element would take in the rest of the file. */
const enclosingTag =
  /<(\/?)(title|textarea|style|script|xmp|plaintext|iframe|noembed|noframes|noscript|template|select|datalist|object|video|audio|canvas|svg|nav|button|dialog|meter|progress|desc|defs|symbol|annotation|rp|main|footer)(?=[\s/>])/gi;
/** A noncharacter that stands for a literal `<` while the text is parsed. */
const lessThan = '\uFDD0';

export function readMarkdown(text: string): FormattedText {
  checkCount(
    text.length - text.replace(/[\n*_~`[<|]/g, '').length,
    sourceLimits.markdownMarks,
    'file',
    'lines and formatting characters',
  );
  // Markdown does not count a no-break space after `##` or `1.` as a space.
  const lines = text
    .replaceAll('\u00A0', ' ')
    .replaceAll('\0', '')
    .split(/\r{1,2}\n|[\r\n]/);
  const tokens = parser.parse(withStrayTagsAsText(withoutNotes(withoutFrontMatter(lines)).join('\n')), {});
  /** By level: the first number of the open list, and how many entries it has had. */
  const lists: { first?: string; count: number }[] = [];
  for (const [i, token] of tokens.entries()) {
    const first = tokens[i - 2]?.type === 'list_item_open' && token.children?.[0];
    if (first && first.type === 'text')
      first.content = first.content.replace(/^\[x\](?= )/i, '☒').replace(/^\[ \](?= )/, '☐');
    if (token.level >= maxNesting - 1) throw new Error(`it is nested more than ${maxNesting / 2 - 1} deep`);
    if (token.type === 'ordered_list_open') lists[token.level + 1] = { count: 0 };
    const list = token.type === 'list_item_open' && token.info !== '' && lists[token.level];
    if (!list) continue;
    list.first ??= token.info;
    // Writers may type the same number for every entry.
    const number = token.info === list.first && list.count > 0 ? Number(list.first) + list.count : token.info;
    token.attrSet('data-label', `${number}${token.markup}`);
    list.count += 1;
  }
  return readHtml(parser.renderer.render(tokens, parser.options, {}).replaceAll(lessThan, '&lt;'));
}

/** A sentence may mention a tag without backticks. */
function withStrayTagsAsText(text: string): string {
  const open = new Map<string, number[]>();
  for (const { 1: slash, 2: name = '', index } of text.matchAll(enclosingTag)) {
    if (text[index - 1] === '`' || text[index - 1] === '\\') continue;
    const starts = open.get(name.toLowerCase()) ?? [];
    open.set(name.toLowerCase(), starts);
    if (slash) starts.pop();
    else starts.push(index);
  }
  const strays = new Set([...open.values()].flat());
  return text.replace(/</g, (character, index: number) => (strays.has(index) ? lessThan : character));
}

/** YAML or TOML. Between two horizontal rules, minutes would not begin with a key in lowercase. */
function withoutFrontMatter(lines: string[]): string[] {
  const fence = /^\uFEFF?(---|\+\+\+)\s{0,9}$/.exec(lines[0] ?? '')?.[1];
  const end = lines.findIndex((line, i) => i > 0 && [fence, '...'].includes(line.trimEnd()));
  const hasKey = lines.slice(1, end).some((line) => /^[a-z_][\w-]{0,40} ?[:=]/.test(line));
  return fence && end > 0 && (hasKey || end === 1) ? lines.slice(end + 1) : lines;
}

/** Removes footnotes with their indented lines and their marks, and makes a form feed a page break. */
function withoutNotes(lines: readonly string[]): string[] {
  let isNote = false;
  return lines.flatMap((line) => {
    isNote = /^\[\^[^\]]{1,40}\]:/.test(line) || (isNote && /^(?:[ \t]|$)/.test(line));
    const own = line.replace(/^\uFEFF|\[\^[^\]]{1,40}\]/g, '');
    return isNote ? '' : own.replaceAll('\f', '\n\n<hr style="break-before: page">\n\n');
  });
}
