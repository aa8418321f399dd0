// What a run may cost, measured by what a scripted endpoint would bill.
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Budget } from '#assist/endpoint/budget.ts';
import { openClient } from '#assist/endpoint/client.ts';
import type { RequestSettings } from '#assist/endpoint/settings.ts';
import { revertDocument } from '#assist/reading/assist.ts';
import { type Reading, readWithModel } from '#assist/runs/run.ts';
import { UselessAnswers } from '#assist/runs/useless-answers.ts';
import { noMetadata } from '#extractors/annotators/metadata/state.ts';
import { putArchiveMask } from '#pipeline/store/edits/archive-masks.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { withBoundary } from '../protected.ts';
import { completion, type Scripted, startScriptedModel } from '../servers/model.ts';
import { answerTo, archiveOf, minutes, settings } from './samples.ts';

type Script = Parameters<typeof startScriptedModel>[0];

const { signal } = new AbortController();
const price = { input: 3, output: 15 };
const good = (text: string) => completion(answerTo(text));
const cutOff = completion('{"meeting":', { finish_reason: 'length' });
const meetings = (length: number) => Array.from({ length }, (_, i) => minutes(2031 + i));

/** The thinking tokens are only in the total, as with Gemini. */
const thinking = ({ body }: Scripted, output: number): Scripted => ({
  body: { ...(body as object), usage: { prompt_tokens: 3000, completion_tokens: 0, total_tokens: 3000 + output } },
});

async function against(script: Script, documents = meetings(1), timeoutSeconds = 50) {
  const server = await startScriptedModel(script);
  onTestFinished(server[Symbol.dispose]);
  const client = await openClient({ url: server.url, timeoutSeconds });
  const archive = await archiveOf(...documents);
  const { store, rebuilder } = archive;
  const run = (more: Partial<Reading> = {}, change: Partial<RequestSettings> = {}) =>
    readWithModel(null, {
      ...{ ...withBoundary(store), rebuilder, client, signal, jobs: 1 },
      settings: { ...settings, ...change },
      ...more,
      choice: { modelReads: 'all', ...more.choice },
    });
  return { ...archive, ...server, run };
}

describe('a budget', () => {
  it.each([0.05, 0.1, 0.2])(
    'of %d holds against a model that thinks, with several requests at once',
    async (maxCost) => {
      let billed = 0;
      const site = await against((text, earlier) => {
        const output = Math.min(4500, Number(site.received[earlier]?.body.max_tokens));
        billed += (3000 * price.input + output * price.output) / 1e6;
        return thinking(output < 4500 ? cutOff : good(text), output);
      }, meetings(3));
      const { stop, cost, documents } = await site.run({ jobs: 3, choice: { price, maxCost } });
      expect(billed).toBeLessThanOrEqual(maxCost);
      expect(cost).toBeCloseTo(billed, 6);
      expect([stop, documents.applied ?? 0, documents.failed]).toEqual([
        'budget',
        Math.floor(maxCost / 0.0765),
        undefined,
      ]);
    },
  );

  it('expects as much thinking again from a server that ignores the output limit', async () => {
    const { run } = await against((text) => thinking(good(text), 4500), meetings(2));
    expect(await run({ choice: { price, maxCost: 0.12 } })).toMatchObject({ stop: 'budget', cost: 0.0765 });
  });

  it.each<[string, Script]>([
    ['a time-out', () => undefined],
    ['a lost connection', (_text, _earlier, response) => void response.destroy()],
    ["a gateway's time-out", () => ({ status: 504, body: {} })],
    ['an answer that breaks the schema', () => thinking(completion('These are minutes.'), 500)],
  ])('that covers one request allows no second after %s', async (name, script) => {
    const { run, received } = await against(script, meetings(1), name === 'a time-out' ? 2 : 50);
    expect(await run({ choice: { price, maxCost: 0.03 } })).toMatchObject({ stop: 'budget', usage: { requests: 1 } });
    expect(received).toHaveLength(1);
  });

  it('counts a refused request, but no tokens for it', async () => {
    const { run } = await against((text, earlier) => (earlier ? good(text) : { status: 500, body: {} }));
    expect((await run()).usage).toMatchObject({ requests: 2, inputTokens: 3000, outputTokens: 300 });
  });

  it('stops within a document, which the next run resumes', async () => {
    const { run, received } = await against(good);
    const stopped = await run({ choice: { maxTokens: 5000 } }, { chunkSize: 300 });
    expect(stopped).toMatchObject({ stop: 'budget', documents: { waiting: 1 }, usage: { requests: 1 } });
    expect((await run({}, { chunkSize: 300 })).documents).toEqual({ applied: 1 });
    expect(received).toHaveLength(2);
  });

  it('must also fit a wider one, which stays open if only the narrower is spent', async () => {
    const parent = new Budget({ maxTokens: 1000 });
    const estimate = { input: 300, output: 100 };
    expect(await new Budget({ maxTokens: 399 }, { parent }).reserve(estimate, 5000, signal)).toBeNull();
    const wide = new Budget({}, { parent });
    const first = await wide.reserve(estimate, 5000, signal);
    const second = wide.reserve(estimate, 5000, signal);
    expect(first?.room).toBe(700);
    await first?.settle({ input: 300, output: 400 });
    expect(await second).toBeNull();
    expect(parent.usage).toEqual({ requests: 1, inputTokens: 300, outputTokens: 400, budgetReached: true });
  });
});

describe('useless answers', () => {
  const yearsIn = (received: readonly { text: string }[]) =>
    new Set(received.flatMap(({ text }) => /20\d\d/.exec(text) ?? []));

  it.each([
    ['cut off', cutOff],
    ['prose', completion('These are minutes.')],
    ['not in the text', good('#99 Previous minutes Duck pond Ada Finch')],
  ])('that are %s stop a run, and the next one begins with other documents', async (_kind, useless) => {
    const { run, received } = await against(() => useless, meetings(4));
    expect((await run({ triesAll: true })).stop).toBe('endpoint');
    expect(yearsIn(received).size).toBe(3);
    await run();
    expect(yearsIn(received).size).toBe(4);
  });

  it('do not include an empty answer for a file that is no minutes', async () => {
    const poster = ['!Summer fair', 'Come to the village green for cakes, games and music. Everybody is welcome.'];
    const { run } = await against(() => good('#99 Previous minutes Duck pond Ada Finch'), [poster]);
    const useless = new UselessAnswers();
    const count = vi.spyOn(useless, 'count');
    expect(await run({ useless })).toMatchObject({ documents: { rejected: 1 } });
    expect(count).not.toHaveBeenCalled();
  });

  it('of a model that only thinks cost two requests a document', async () => {
    const { run } = await against(() => thinking(cutOff, 12_000));
    expect(await run()).toMatchObject({ documents: { failed: 1 }, usage: { requests: 2 } });
  });

  it('do not stop a run that has had usable ones as soon', async () => {
    const { run } = await against((text, earlier) => (earlier ? completion('Prose.') : good(text)), meetings(5));
    expect(await run()).toMatchObject({ stop: null, documents: { applied: 1, failed: 4 } });
  });
});

describe('a good answer', () => {
  it('is requested again only for another model, for more text, or with other settings after a revert', async () => {
    const closed = ['!4. Lawsuit (confidential)', 'RESOLVED that the quarrel be settled.'];
    const { run, id, store, rebuilder } = await against(good, [minutes(2031, ...closed)]);
    const sentBy = async (change: Partial<RequestSettings>) => (await run({}, change)).usage.requests;
    const parameters = { temperature: null, max_tokens: 30_000 };
    expect([await sentBy({}), await sentBy({ parameters }), await sentBy({ chunkSize: 300 })]).toEqual([1, 0, 0]);
    await revertDocument(id, store, rebuilder);
    expect([await sentBy({ parameters }), await sentBy({ model: 'other' })]).toEqual([1, 1]);
    const confidential = { model: 'other', sendConfidential: true };
    expect([await sentBy(confidential), await sentBy({ ...confidential, parameters })]).toEqual([1, 0]);
  });

  it('to one part is kept when the output limit is raised for another, which is then sent whole', async () => {
    const site = await against((text, earlier) =>
      earlier === 0 || site.received[earlier]?.body.max_tokens === 48_000 ? good(text) : cutOff,
    );
    const withLimit = (limit: number) => site.run({}, { chunkSize: 300, parameters: { max_completion_tokens: limit } });
    expect((await withLimit(24_000)).documents).toEqual({ failed: 1 });
    expect(await withLimit(48_000)).toMatchObject({ documents: { applied: 1 }, usage: { requests: 1 } });
    expect(site.received.at(-1)?.text).toBe(site.received[1]?.text);
  });
});

describe('between two requests', () => {
  it('a new mask of the archive stops the retry', async () => {
    const { run, received, store } = await against(() => ({ status: 500, body: {} }));
    const awaitTurn = async () => void (received.length && (await putArchiveMask(store, 'Cora Reed', 'test')));
    await expect(run({ awaitTurn })).rejects.toThrow('masks apply');
    expect(received).toHaveLength(1);
  });

  it('a new restriction of the document keeps its other parts back', async () => {
    const { run, received, store, id } = await against(good);
    const data = { ...noMetadata, values: { restricted: true } };
    const restrict = () => appendInput(store, id, () => ({ kind: 'metadata', at: null, data }));
    const awaitTurn = async () => void (received.length && (await restrict()));
    expect((await run({ awaitTurn }, { chunkSize: 300 })).documents).toEqual({ withheld: 1 });
    expect(received).toHaveLength(1);
  });
});
