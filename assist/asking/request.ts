// Builds the request of one round of a question: the instructions, the tools, and all that has been read so far.
import * as z from 'zod';
import type { RequestSettings } from '../endpoint/settings.ts';
import { minTokensOf } from '../endpoint/truncation.ts';
import { bodyOf, digest, instructionsFor, instructionTokens, type ModelRequest } from '../reading/request.ts';

export const limits = { rounds: 5, callsPerRound: 6 } as const;

const quote = z.object({ id: z.string(), quote: z.string() });

/** Providers enforce only schemas whose fields are all known and required, so the arguments are a string. */
const requested = z.object({
  calls: z.array(z.object({ tool: z.string(), arguments: z.string() })),
  statements: z.array(
    z.object({ text: z.string(), quotes: z.array(quote), query: z.string(), terms: z.array(z.number()) }),
  ),
  gaps: z.array(z.string()),
  complete: z.boolean(),
});

const list = <Element extends z.ZodType>(element: Element) =>
  z
    .array(element)
    .nullish()
    .transform((given) => given ?? []);

/** What is accepted from a provider that does not enforce the schema. */
export const turn = z.object({
  calls: list(z.object({ tool: z.string(), arguments: z.unknown().optional() })),
  statements: list(
    z.object({ text: z.string(), quotes: list(quote), query: z.string().catch(''), terms: list(z.coerce.number()) }),
  ),
  gaps: z.array(z.string()).catch([]),
  complete: z.boolean().catch(false),
});
export type Turn = z.infer<typeof turn>;
export type Claim = Turn['statements'][number];

export interface Tools {
  readonly guidance: string;
  readonly definitions: Readonly<Record<string, { readonly description: string; readonly input: z.ZodObject }>>;
}

/** These need a reviewer, a model's topics or an unusual archive, and would lengthen every request. */
const rareArguments = new Set(
  'cursor keyword language allVersions withAttachments closed confirmed uncertain currency organization'.split(' '),
);

/** A name with its values if it has only a few. */
function argumentsOf(input: z.ZodObject): string {
  const { properties = {} } = z.toJSONSchema(input, { io: 'input' });
  const shown = Object.entries(properties).flatMap(([name, schema]) => {
    if (rareArguments.has(name) || typeof schema === 'boolean') return [];
    const { enum: values, type } = schema.anyOf?.[0] ?? schema;
    if (values && values.length <= 9) return [`${name}: ${values.join('|')}`];
    return [type === 'boolean' ? `${name}: true` : name];
  });
  return shown.join(', ');
}

const promptFor = ({ guidance, definitions }: Tools): string => `\
You answer a question from an archive of meeting minutes, which you read with tools. Reply with one JSON object.

To read, give up to ${limits.callsPerRound} calls at once, and no statements:
{"calls":[{"tool":"snippets","arguments":"{\\"query\\":\\"roof OR gutter\\",\\"from\\":\\"2019\\"}"}],"statements":[],"gaps":[],"complete":false}
You have at most ${limits.rounds} such rounds. Every round costs money, so ask for all that you need together, and answer as soon as you can.

To answer, give statements, and no calls:
{"calls":[],"statements":[{"text":"On 4 March 2019 the board awarded the roof to Acme for $8,200.","quotes":[{"id":"9f2c41d07be3.i3","quote":"award the roof to Acme for $8,200"}],"query":"","terms":[]}],"gaps":[],"complete":true}

# The answer
- Write in the language of the question, in plain text. Begin with the direct answer. Make one point in each statement, with its date, names and figures. Give a list one statement for each entry.
- A program checks each statement, and drops it unless it has quotes or a query, and all its figures, also small ones and those in words, come from the quoted sentences or the query. A figure of the question is no source, so do not repeat it. Quote the sentence that has a vote's count or names.
- quotes: about 5 to 25 words, copied exactly from the text or a quote in a result, with the id of that item or meeting. Text from sql can be quoted too, if you select its item. Give no page numbers.
- query: the name of an sql, decisions, spending or person call, such as "c3", whose result the statement reports. Write that result in digits. Say that it counts extracted facts, unless you have checked them in the text.
- terms: to add up figures that your statements quote, list their whole values here (1200000 for 1.2 million; negative to subtract), and write their exact total. Each needs a quote of its own in some statement. Such a total, or a count of your entries, needs no quotes of its own.
- gaps: a short sentence for each part of the question that you could not answer, such as "The minutes that I read do not give the final cost." It needs no quote, and must state no fact or sum.
- Look for later decisions that change the answer. For a list, a count or a sum, read all the meetings in question, and prefer the text to extracted facts.
- What you did not find may still have happened: never state that it did not. If you found nothing, give only gaps. Set complete to false if a part of the answer is missing, or you could not read all that matters. The program tells the user that, and what the archive covers.

# Tools
${guidance}
Search in the language of the minutes. Words match in any inflection, and all must occur; also "exact phrase", prefix*, a OR b, -excluded. from, to and until are dates such as 2019, 2019-03 or 2019-03-04. If a result's next is not null, there is more: repeat the call with that value as cursor.
${Object.entries(definitions)
  .map(([name, { description, input }]) => `- ${name}(${argumentsOf(input)}): ${description}`)
  .join('\n')}`;

/** JSON with ids and figures has shorter tokens than prose. */
const bytesPerToken = 3.2;
const expectedOutput = 600;

export function requestsFor(tools: Tools, settings: RequestSettings): (text: string) => ModelRequest {
  const instructions = instructionsFor(promptFor(tools), requested);
  return (text) => {
    const body = bodyOf(instructions, text, settings);
    const input = Math.ceil(instructionTokens(instructions) + Buffer.byteLength(text) / bytesPerToken);
    return {
      ...{ hash: digest(body), body, text, instructions },
      shape: { schema: turn, lists: ['calls', 'statements'] },
      estimate: { input, output: expectedOutput },
      minTokens: minTokensOf(`${instructions.prompt}\n${text}`),
    };
  };
}
