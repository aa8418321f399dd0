// Lets a model read the archive with tools for a few rounds, and checks its answer.

import type { DatabaseSync } from 'node:sqlite';
import { coverageOf, type Scope } from '#catalogue/citations/coverage.ts';
import { select, sourceOf } from '#catalogue/citations/facts.ts';
import { withFullIds, withShortIds } from '#catalogue/citations/ids.ts';
import { findQuote } from '#catalogue/citations/quotes.ts';
import { findBody } from '#catalogue/links/edits/subjects.ts';
import { organizationField, organizationTest } from '#catalogue/organizations.ts';
import { portable } from '#catalogue/portable.ts';
import { keywordsOf } from '#catalogue/search/questions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type AnswerProgress, type CitedAnswer, type Question, queryTools } from '#schemas/assist/answer.ts';
import type { Price } from '#schemas/assist/model-choice.ts';
import type { MissingMeeting } from '#schemas/missing-meeting.ts';
import { costOf } from '../endpoint/budget.ts';
import { type FailedReply, parseJson, type Reply } from '../endpoint/reply.ts';
import type { Route } from '../endpoint/sender.ts';
import type { ModelRequest } from '../reading/request.ts';
import { type Claim, limits, requestsFor, type Tools, type Turn, turn } from './request.ts';
import type { Query } from './results.ts';
import { checkClaims, checkGaps, type Verdicts } from './support.ts';

/** What the model may be sent, as of one privacy check. */
export interface Source {
  read<Result>(use: (db: DatabaseSync) => Result): Promise<Result>;
  /** Resolves to the tool's reply. */
  call(tool: string, input: unknown, maxBytes: number): Promise<string>;
  /** Null if the budget is spent, or a document has changed since the check. */
  send(request: ModelRequest): Promise<Reply<unknown> | null>;
}

interface Setting extends Pick<Route, 'settings' | 'budget' | 'signal'> {
  readonly tools: Tools;
  readonly price?: Price | undefined;
  /** For the answer's coverage. They come from the full catalogue, so the model is not told. */
  readonly missing?: readonly MissingMeeting[] | undefined;
  openSource(): Promise<Source>;
  readonly onProgress?: ((progress: AnswerProgress) => void) | undefined;
}

interface Call {
  readonly tool: string;
  readonly input: unknown;
  readonly maxBytes: number;
}

/** Bytes. With the instructions and the answer, `all` fits a context of 32,000 tokens. */
const sizes = { first: 4_000, search: 8_000, other: 16_000, least: 2_000, all: 76_000 } as const;
/** How often the documents may change between reading and sending. */
const maxRestarts = 3;
const maxListedBodies = 12;
const maxStatements = 200;
const maxGaps = 5;
const organizationNote = 'Tools that take body also take organization. Say which organization a statement is about.';

export async function converse(question: Question, setting: Setting): Promise<CitedAnswer> {
  const { budget, signal } = setting;
  const requestFor = requestsFor(setting.tools, setting.settings);
  const usage = (): CitedAnswer['usage'] => {
    const { budgetReached: _, ...used } = budget.usage;
    return { ...used, cost: costOf(used, setting.price) };
  };
  let notes = await Notes.open(await setting.openSource(), question);
  await notes.add({
    tool: 'snippets',
    input: { query: await notes.source.read((db) => keywordsOf(db, question.question)) },
    maxBytes: sizes.first,
  });
  let answer: { claims: Claim[]; gaps: string[]; complete: boolean } | undefined;
  let tools = ['snippets'];
  for (let round = 1, restarts = 0; ;) {
    const isLast = round > limits.rounds || notes.room < sizes.least;
    setting.onProgress?.({ round, tools, usage: usage() });
    const reply = await notes.source.send(requestFor(notes.text + (isLast ? '\nAnswer now, without calls.' : '')));
    if (reply === null && budget.usage.budgetReached) break;
    if (reply === null) {
      if (++restarts > maxRestarts)
        throw new MinutebookError('conflict', 'The minutes keep changing. Ask again when they are at rest.');
      notes = await notes.readAgain(await setting.openSource());
      continue;
    }
    if ('failure' in reply) {
      if (answer) break;
      throw failureOf(reply);
    }
    const { calls, statements, gaps, complete } = turn.parse(reply.answer);
    round += 1;
    tools = [
      ...new Set(calls.map(({ tool }) => tool).filter((tool) => Object.hasOwn(setting.tools.definitions, tool))),
    ];
    if (calls.length > 0 && !isLast) {
      await notes.addAll(calls);
      signal.throwIfAborted();
      continue;
    }
    if (calls.length > 0 && statements.length + gaps.length === 0) break;
    const isRepeated = answer !== undefined;
    answer = {
      claims: statements.slice(0, maxStatements),
      gaps: gaps.slice(0, maxGaps),
      complete: complete && gaps.length === 0 && statements.length <= maxStatements,
    };
    const { faults } = await notes.check(answer.claims);
    if (faults.length === 0 || isLast || isRepeated) break;
    notes.text += `\n# Your answer\n${JSON.stringify(answer.claims)}\n${faults.join('\n')}\nGive the whole answer again, with these statements corrected or left out.\n`;
  }
  const { statements, faults } = await notes.check(answer?.claims ?? []);
  const cited = statements.flatMap(({ citations }) =>
    citations.flatMap((each) => (each.type === 'quote' ? (each.item ?? each.document) : [])),
  );
  const quoted = statements.flatMap(({ citations }) =>
    citations.flatMap((each) => (each.type === 'quote' ? each.document : [])),
  );
  return {
    statements,
    gaps: checkGaps(answer?.gaps ?? [], question.question),
    leftOut: faults.length,
    complete:
      answer?.complete === true &&
      faults.length === 0 &&
      statements.length > 0 &&
      !statements.some(({ lacksWithheld }) => lacksWithheld),
    stop: answer ? null : budget.usage.budgetReached ? 'budget' : 'rounds',
    coverage: await notes.source.read(portable(coverageOf, notes.scopes, quoted, setting.missing)),
    usage: usage(),
    thread: [...question.earlier, { question: question.question, sources: [...new Set(cited)].slice(0, 20) }].slice(-5),
  };
}

/** All that the model has read. It is made only from the source, so that it can be made again after a new mask. */
class Notes {
  text = '';
  readonly source: Source;
  /** Of the model's own searches. */
  readonly #searched: Scope[] = [];
  readonly #question: Question;
  readonly #calls: Call[] = [];
  readonly #queries = new Map<string, Query>();

  private constructor(source: Source, question: Question) {
    this.source = source;
    this.#question = question;
  }

  /** An earlier answer is not sent, since it may have words that are masked by now. The items that it cited are named. */
  static async open(source: Source, question: Question): Promise<Notes> {
    const notes = new Notes(source, question);
    const { bodies, ...lacking } = await source.read(portable(coverageOf, notes.scopes));
    const [languages, earlier] = await source.read((db) => [
      select(db, "SELECT language FROM documents WHERE language <> 'und' GROUP BY 1 ORDER BY count(*) DESC LIMIT 3"),
      question.earlier.map((each) => ({ ...each, sources: each.sources.flatMap((id) => headingOf(db, id)) })),
    ]);
    const archive = {
      languages: languages.map(({ language }) => language),
      ...(question.organization
        ? { only: question.organization }
        : bodies.some((body) => body.organization) && { note: organizationNote }),
      bodies: bodies.slice(0, maxListedBodies),
      ...(bodies.length > maxListedBodies && { moreBodies: bodies.length - maxListedBodies }),
      ...Object.fromEntries(Object.entries(lacking).filter(([, count]) => Number(count) > 0)),
    };
    const before = earlier.length > 0 ? `# Earlier questions\n${withShortIds(JSON.stringify(earlier))}\n\n` : '';
    notes.text = `# Archive\n${JSON.stringify(archive)}\n\n${before}# Question\n${JSON.stringify(question.question)}\n\n# Results\n`;
    return notes;
  }

  get scopes(): Scope[] {
    return this.#searched.length > 0 ? this.#searched : [{ organization: this.#question.organization }];
  }

  get room(): number {
    return sizes.all - Buffer.byteLength(this.text);
  }

  async readAgain(source: Source): Promise<Notes> {
    const notes = await Notes.open(source, this.#question);
    for (const call of this.#calls) await notes.add(call);
    return notes;
  }

  /** The calls share the room that is left. */
  async addAll(calls: Turn['calls']): Promise<void> {
    const taken = calls.slice(0, limits.callsPerRound);
    for (const [at, { tool, arguments: given }] of taken.entries()) {
      const share = Math.max(sizes.least, Math.floor(this.room / (taken.length - at)));
      const maxBytes = Math.min(share, tool === 'snippets' || tool === 'search' ? sizes.search : sizes.other);
      await this.add({
        tool,
        input: typeof given === 'string' ? (parseJson(given || '{}') ?? given) : (given ?? {}),
        maxBytes,
      });
    }
    if (calls.length > taken.length) this.text += `Only the first ${taken.length} calls were made.\n`;
  }

  async add(asked: Call): Promise<void> {
    const { organization } = this.#question;
    const isLimited = organization !== undefined && typeof asked.input === 'object';
    const call = isLimited ? { ...asked, input: { ...(asked.input as object), organization } } : asked;
    const name = `c${this.#calls.push(call)}`;
    let reply: string;
    try {
      reply = await this.source.call(call.tool, call.input, call.maxBytes);
      await this.#note(name, call, reply);
      // The model did not choose these words, and would take a zero to mean that the minutes are silent.
      if (this.#calls.length === 1) reply = reply.replace('{"total":0,"nearest"', '{"nearest"');
    } catch (error) {
      // Any other error may quote a damaged record.
      if (!(error instanceof MinutebookError && ['bad_args', 'limit', 'conflict'].includes(error.code))) throw error;
      reply = JSON.stringify({ error: error.message.slice(0, 400) });
    }
    this.text += `${name} ${JSON.stringify({ [call.tool]: call.input }).slice(0, sizes.least)}\n${reply}\n`;
  }

  async check(claims: readonly Claim[]): Promise<Verdicts> {
    const quotes = await this.source.read((db) => {
      const [isOwn, fieldOf] = [organizationTest(db, this.#question.organization), organizationField(db)];
      const find = ({ id, quote }: Claim['quotes'][number]) =>
        findQuote(db, id, quote).flatMap(({ citation, ...found }) =>
          isOwn(citation.document) ? { ...found, citation: { ...citation, ...fieldOf(citation.document) } } : [],
        );
      return claims.map((claim) => claim.quotes.map(find));
    });
    const { withheldItems, withheldMeetings } = await this.source.read(portable(coverageOf, this.scopes));
    const hasWithheld = withheldItems + withheldMeetings > 0;
    return checkClaims(claims, { question: this.#question.question, quotes, queries: this.#queries, hasWithheld });
  }

  /** The tool has accepted the input. */
  async #note(name: string, call: Call, reply: string): Promise<void> {
    const { cursor: _, ...given } = call.input as Record<string, string | undefined>;
    const named = given.body;
    // The spending knows other names for a body than a search does, and its page takes only the id.
    if (call.tool === 'spending' && named)
      given.body = await this.source.read((db) => findBody(db, named, given.organization));
    const tool = queryTools.find((each) => each === call.tool);
    if (tool) {
      const input = JSON.parse(await this.source.read((db) => withFullIds(db, JSON.stringify(given))));
      this.#queries.set(name, { tool, input, reply });
    }
    if (this.#calls.length === 1 || ['item', 'meeting', 'tables'].includes(call.tool)) return;
    const { body, year, from = year, until = year, to = until } = given;
    const { organization = this.#question.organization } = given;
    for (const each of [body].flat()) this.#searched.push({ organization, body: each, from, to });
  }
}

function headingOf(db: DatabaseSync, id: string): object[] {
  const { date, body } = sourceOf(db, id) ?? {};
  const [item] = select(db, 'SELECT title FROM items WHERE id = ?', id);
  return item || date ? [{ id, date, body, ...item }] : [];
}

const failures: Partial<Record<FailedReply['failure'], string>> = {
  timeout: 'The model did not answer in time.',
  unreachable: 'The model could not be reached.',
  invalid: "The model's answer was not the JSON that was asked for.",
  truncated: "The model's answer was cut off.",
  refused: 'The model refused to answer.',
  'context-overflow': 'The model needs a context of 32,000 tokens.',
};

function failureOf({ failure, detail = '' }: FailedReply): MinutebookError {
  const message = `${failures[failure] ?? 'The request to the model failed.'} ${detail}`.trim();
  return new MinutebookError('model_failed', message, { advice: 'Check the model and its endpoint, then ask again.' });
}
