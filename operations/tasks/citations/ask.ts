// Answers a question with a language model, which reads the archive through the tools. Every citation is checked.
import { converse, type Source } from '#assist/asking/conversation.ts';
import { Budget } from '#assist/endpoint/budget.ts';
import { openClient } from '#assist/endpoint/client.ts';
import { type Route, sendExcerpts } from '#assist/endpoint/sender.ts';
import { choiceOf, requireModel } from '#assist/endpoint/settings.ts';
import { missingIn } from '#catalogue/check-up/missing/list.ts';
import { placeIn } from '#catalogue/citations/quotes.ts';
import { limits } from '#catalogue/limits.ts';
import { nothingChecked } from '#catalogue/protection/boundary.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { modelOptions } from '#operations/runs/options.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { type AnswerProgress, type CitedAnswer, type QuoteCitation, question } from '#schemas/assist/answer.ts';
import type { Price } from '#schemas/assist/model-choice.ts';
import { canonicalText } from '../documents/stored.ts';
import { type Call, defineTask } from '../task.ts';
import { guidance, toolName, tools } from './tools.ts';

/** A server's model, whose budget every request shares. */
export interface SharedModel extends Pick<Route, 'settings' | 'client' | 'budget'> {
  readonly price?: Price | undefined;
}

interface AskHooks extends Pick<Route, 'onQuota'> {
  readonly onProgress?: ((progress: AnswerProgress) => void) | undefined;
  /** Replaces the model of the input. */
  readonly model?: SharedModel | undefined;
}

export const ask = defineTask({
  input: modelOptions
    .omit({ modelReads: true, transcribe: true, chunkSize: true, dryRun: true })
    .extend(question.shape),
  async run(context, input, { signal, model: shared, onProgress, onQuota }: Call<AskHooks>): Promise<CitedAnswer> {
    const { store, protect } = context;
    const own = async (): Promise<SharedModel> => {
      const { request: settings, endpoint } = requireModel(input);
      return { settings, budget: new Budget(choiceOf(input)), client: await openClient(endpoint), price: input.price };
    };
    const { price, ...model } = shared ?? (await own());
    const route = { ...model, budget: new Budget({}, { parent: model.budget }), store, protect, signal, onQuota };
    // No filter can keep a free query to one organization.
    const { sql: _, tables: __, ...filtered } = tools;
    const answer = await converse(input, {
      ...{ ...route, price, onProgress },
      tools: { guidance, definitions: input.organization ? filtered : tools },
      missing: (await missingIn(store, (use) => context.catalogue.read(false, use))).missingMeetings,
      openSource: () => openSource(context, route),
    });
    const cited = answer.statements.flatMap(({ citations }) => citations.filter((each) => each.type === 'quote'));
    for (const [id, own] of Map.groupBy(new Set(cited), ({ document }) => document)) {
      const bytes = await orCorruption(canonicalText.run(context, { id }, { signal }));
      const text = bytes instanceof Uint8Array ? Buffer.from(bytes).toString() : '';
      const placeOf = placeIn(text);
      for (const citation of own) {
        const span = placeOf(citation);
        Object.assign(citation, { span }, span && { quote: text.slice(span.start, span.end) });
        if (citation.pageEnd !== null) await settlePage(context, citation, signal);
      }
    }
    return answer;
  },
});

/** The catalogue knows only between which pages some text outside the items is. The stored pages know where. */
async function settlePage(context: TaskContext, citation: QuoteCitation, signal: AbortSignal): Promise<void> {
  const { textLayer } = await import('../documents/pages.ts');
  const layer = await orCorruption(textLayer.run(context, { id: citation.document }, { signal }));
  const at = citation.span?.start ?? -1;
  const pages = layer instanceof Error ? [] : (layer?.index.pages ?? []);
  const page = pages.find(({ lines }) => lines.some(([start, end]) => start <= at && at < end));
  if (page) Object.assign(citation, { page: page.number, pageEnd: null });
}

async function openSource(context: TaskContext, route: Route): Promise<Source> {
  const { catalogue } = context;
  const isPublic = !route.settings.sendConfidential;
  const view = isPublic ? await catalogue.forModel() : undefined;
  const read: Source['read'] = (use) => (view ? view.read(use) : catalogue.read(false, use));
  const own: TaskContext = {
    ...context,
    catalogue: {
      ...catalogue,
      read: (_, use) => read(use),
      currentFile: async () => view?.file ?? catalogue.currentFile(false),
    },
  };
  return {
    read,
    send: (request) => sendExcerpts(route, request, view?.checked ?? nothingChecked),
    async call(tool, input, maxBytes) {
      const name = toolName.safeParse(tool).data;
      if (!name) throw new MinutebookError('bad_args', `The tools are ${toolName.options.join(', ')}.`);
      // minutebook gives the citations their file names, and says once what is withheld.
      const paging = { maxBytes, without: ['file', 'withheld'] };
      return tools[name].run(input, {
        context: own,
        isPublic,
        timeout: limits.querySeconds,
        paging,
        signal: route.signal,
      });
    },
  };
}
