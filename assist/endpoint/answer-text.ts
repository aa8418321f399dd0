// Finds the answer in a model's message, among thinking, prose and code fences.
import { type ParseError, parse, printParseErrorCode } from 'jsonc-parser';
import * as z from 'zod';
import type { AnswerShape } from '../reading/request.ts';
import { repaired } from './repair.ts';

const text = z.string().catch('');
const part = z.object({ type: text, text, thought: z.boolean().catch(false) });

/** The fields in which servers put an answer. */
export const message = z.object({
  content: z.union([z.string(), z.array(z.union([z.string(), part]))]).catch(''),
  tool_calls: z.array(z.object({ function: z.object({ arguments: text }) })).catch([]),
  reasoning_content: text,
  reasoning: text,
  refusal: text,
});

const endOfThinking = /<\/(?:think|thinking|thought|reasoning)>|\[\/THINK\]|<\|channel\|>final|<channel\|>/i;

/** Thinking may hold a draft, so it is read only if there is nothing else, as when LM Studio applies the schema to it. */
function textIn({ content, tool_calls: calls, reasoning_content, reasoning }: z.infer<typeof message>): string {
  const parts = [content].flat().map((each) => {
    if (typeof each === 'string') return each;
    return each.thought || /think|reason/.test(each.type) ? '' : each.text;
  });
  const sections = parts.join('').split(endOfThinking).reverse();
  const texts = [calls[0]?.function.arguments, ...sections, reasoning_content, reasoning];
  return texts.find((each) => each?.trim()) ?? '';
}

const startOfThinking = /^\s{0,9}(?:<(?:think|thinking|thought|reasoning)>|\[THINK\])/i;

/** Whether a message has more thinking than answer. */
export function isMostlyThinking({ content, reasoning_content, reasoning }: z.infer<typeof message>): boolean {
  const text = typeof content === 'string' ? content : JSON.stringify(content);
  const [first = '', answer = ''] = text.split(endOfThinking);
  return startOfThinking.test(text)
    ? first.length > answer.length
    : (reasoning_content || reasoning).length > text.length;
}

/** Syntax errors that lose nothing. */
const harmless = new Set(['CommaExpected', 'InvalidCharacter']);
/** These bound the work on a text that opens objects without end. */
const [maxCandidates, maxDepth] = [20, 50];

/** The last object that is an answer. */
export function answerIn(found: z.infer<typeof message>, { schema, lists }: AnswerShape): unknown {
  const all = textIn(found);
  const fields = Object.keys(schema.shape);
  const opening = new RegExp(String.raw`\{\s*"(?:${fields.join('|')})"`, 'g');
  const starts = Array.from(all.matchAll(opening), ({ index }) => index).slice(-maxCandidates);
  for (const start of [...starts.reverse(), Math.max(0, all.indexOf('{'))]) {
    const closed = objectAt(all.slice(start));
    const value = closed ?? objectAt(`${all.slice(start).replace('```', '')}}`);
    // Without its last brace, only an object that has every field is known to be complete.
    if (!closed && !fields.every((name) => value?.[name])) continue;
    const answer = value && lists.some((list) => Array.isArray(value[list])) && repaired(value, schema);
    if (answer) return answer;
  }
  return undefined;
}

/** The object with which the text begins. It may have comments, and a comma too many or too few. */
function objectAt(json: string): Record<string, unknown> | undefined {
  let depth = 0;
  for (const { 0: token, index } of json.matchAll(/"(?:[^"\\]|\\.)*"?|[{}[\]]/gs)) {
    depth += Number(token === '{' || token === '[') - Number(token === '}' || token === ']');
    if (depth > maxDepth) break;
    if (depth > 0) continue;
    const errors: ParseError[] = [];
    const value = parse(json.slice(0, index + 1), errors, { allowTrailingComma: true });
    return errors.every(({ error }) => harmless.has(printParseErrorCode(error))) ? value : undefined;
  }
  return undefined;
}
