import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { calling, stating } from '../assist/asking.ts';
import { startScriptedModel } from '../servers/model.ts';
import type { Outlets } from './outlets.ts';
import { feedsOfSite, pdfTextBelow, textBelow, textOfDataset } from './written-files.ts';

export interface WayOut {
  readonly name: string;
  /** The source files that ask the boundary, or take its result, for this way. */
  readonly files: readonly string[];
  /** It may show no document at all. */
  readonly isPartial?: true;
  /** It shows no text of a decision without a sum. payees.integration.test.ts checks what it must show. */
  readonly hasOnlySums?: true;
  /** Set if it is not for the public. A model does not follow the answers, and a reviewer sees what awaits approval. */
  readonly reader?: 'model' | 'reviewer';
  /** It has `pageImage` once for each image that it sends. */
  readonly sendsImages?: true;
  /** Each text of a list must be complete by itself. */
  ask(outlets: Outlets): Promise<string | string[]>;
}

export const pageImage = '[page image]';

/** Its last word finds the file of the closed attachment. */
const query = 'letter OR varnished OR lengthsman OR instalments';

const allText = [
  'text FROM sections',
  'text FROM passages',
  'name FROM documents',
  'text FROM decisions',
  'name FROM bodies',
  'name FROM people',
]
  .map((each) => `SELECT ${each}`)
  .join(' UNION ');

const eachDocument = async ({ ids, http }: Outlets, scope: 'public' | 'review', route: string): Promise<string> =>
  (await Array.fromAsync(ids, (id) => http(scope, `documents/${id}/${route}`).catch(String))).join();

export const waysOut: readonly WayOut[] = [
  {
    name: 'export of pages',
    files: [
      'operations/tasks/output/export.ts',
      'exports/entries/entries.ts',
      'exports/export.ts',
      'exports/format.ts',
      'exports/page/page-files.ts',
      'exports/pdf/pdf-files.ts',
    ],
    async ask({ cli, folder }) {
      await cli('export', '--to', 'page', '--public', '--out', path.join(folder, 'pages'));
      return textBelow(path.join(folder, 'pages'));
    },
  },
  {
    name: 'incremental export',
    files: ['exports/search/placements.ts'],
    async ask({ cli, folder, readers: { export: reader } }) {
      const out = path.join(folder, 'changes');
      const summary = await cli('export', '--to', 'opensearch', '--since', reader.cursor, '--out', out, '--json');
      reader.cursor = JSON.parse(summary).cursor;
      for (const [, op, id = '', rest = ''] of textBelow(out).matchAll(
        /\{"(index|delete)":.*"_id":"(\w+)".*\n(?=(.*))/g,
      ))
        reader.documents.set(id, op === 'index' ? rest : '');
      return [...reader.documents.values()].join();
    },
  },
  {
    name: 'passages',
    files: [],
    async ask({ cli, folder, readers: { passages: reader } }) {
      const out = path.join(folder, 'passages');
      const options = ['--passages', '--public', '--since', reader.cursor, '--out', out, '--json'];
      reader.cursor = JSON.parse(await cli('export', '--to', 'ndjson', ...options)).cursor;
      const lines = textBelow(out).match(/^\{".*/gm) ?? [];
      const linesOf = (document: string): string[] => lines.filter((line) => line.includes(document));
      for (const [, id = ''] of lines.join('\n').matchAll(/^\{"document":"(\w+)","revision"/gm))
        reader.documents.set(id, linesOf(id).join());
      return [...reader.documents.values()].join();
    },
  },
  {
    name: 'export of tables',
    files: ['exports/selection/catalogue.ts'],
    async ask({ cli, folder }) {
      await cli('export', '--to', 'csv', '--public', '--out', path.join(folder, 'tables'));
      return textBelow(path.join(folder, 'tables'));
    },
  },
  { name: 'dataset', files: ['exports/dataset/dataset.ts'], ask: textOfDataset },
  {
    name: 'OParl with its files',
    files: [],
    // It has the decisions, but not the other text of an item.
    isPartial: true,
    async ask({ cli, folder }) {
      await cli('export', '--to', 'oparl', '--public', '--out', path.join(folder, 'oparl'));
      return textBelow(path.join(folder, 'oparl'));
    },
  },
  {
    name: 'website with its PDFs',
    files: [
      'operations/tasks/output/publish.ts',
      'exports/site/addresses/continuity.ts',
      'exports/site/addresses/disclosure.ts',
      'exports/site/documents/later-edits.ts',
      'exports/site/run.ts',
      'exports/site/pdfs.ts',
    ],
    async ask({ library, folder }) {
      await library.publish(path.join(folder, 'site'), { unreviewed: true, people: true });
      return [textBelow(path.join(folder, 'site')), pdfTextBelow(path.join(folder, 'site'))];
    },
  },
  {
    name: 'feeds, decisions and followed searches of the website',
    files: [],
    isPartial: true,
    ask: feedsOfSite,
  },
  {
    name: 'search index',
    files: ['operations/tasks/output/push.ts', 'exports/push/push.ts'],
    ask: ({ push }) => push(),
  },
  {
    name: 'search command',
    files: ['operations/tasks/store/catalogue.ts'],
    ask: ({ cli }) => cli('search', query, '--public', '--all-versions', '--json'),
  },
  {
    name: 'library search',
    files: [],
    ask: async ({ library }) => JSON.stringify(await library.search(query, { public: true })),
  },
  {
    name: 'MCP',
    files: ['operations/archive/local-catalogue.ts'],
    ask: async ({ mcp }) => JSON.stringify(await mcp('sql', { sql: allText })),
  },
  {
    name: 'record route',
    files: ['apps/server/routes/documents.ts', 'operations/tasks/documents/record-json.ts'],
    ask: (outlets) => eachDocument(outlets, 'public', 'record'),
  },
  {
    name: 'catalogue routes',
    files: [
      'apps/server/catalogue/archive-routes.ts',
      'apps/server/catalogue/paper-routes.ts',
      'apps/server/catalogue/search-routes.ts',
      'operations/archive/live-catalogue.ts',
      'operations/archive/public-catalogue.ts',
    ],
    async ask({ http, ids }) {
      const organizations = ids.flatMap((id) => [
        `meeting?id=${id}`,
        `meeting-organization?id=${id}`,
        `papers?id=${id}`,
      ]);
      const searches = ['search', 'compare', 'compare.csv'].map((route) => `${route}?q=${encodeURIComponent(query)}`);
      const routes = [...searches, 'overview', 'people', ...organizations];
      return (await Array.fromAsync(routes, (route) => http('public', route))).join();
    },
  },
  {
    name: 'decisions',
    files: ['apps/server/catalogue/decision-routes.ts'],
    // It has the decisions, but not the other text of an item.
    isPartial: true,
    async ask({ cli, http, library, mcp }) {
      const routes = [
        'decisions?facets=true&countBy=body,person',
        'decisions.csv',
        'people/agreement',
        'people?votes=true',
      ];
      return [
        ...(await Array.fromAsync(routes, (route) => http('public', route))),
        await cli('decisions', '--public', '--format', 'csv'),
        JSON.stringify([
          await library.decisions({ public: true, facets: true }),
          await mcp('decisions', { countBy: 'person' }),
        ]),
      ].join();
    },
  },
  {
    name: 'spending and payees',
    files: [],
    isPartial: true,
    hasOnlySums: true,
    async ask({ cli, http, library, mcp }) {
      const spending = await library.spending({ public: true, countBy: 'payee' });
      const lists = (spending.payees ?? []).map(({ id }) => `spending/amounts?currency=GBP&payee=${id ?? '-'}`);
      return [
        ...(await Array.fromAsync(['spending?countBy=payee&list=left-out', 'spending.csv', ...lists], (route) =>
          http('public', route),
        )),
        await cli('spending', '--public', '--count-by', 'payee', '--json'),
        JSON.stringify([
          spending,
          await mcp('spending', { countBy: 'payee' }),
          await mcp('sql', {
            sql: 'SELECT payee, payee_id FROM payee_totals UNION SELECT payee, payee_id FROM amounts',
          }),
        ]),
      ].join();
    },
  },
  {
    name: 'change feed',
    files: [
      'apps/server/routes/changes.ts',
      'operations/tasks/output/changes.ts',
      'exports/changes/feed.ts',
      'exports/changes/public-changes.ts',
      'exports/changes/update.ts',
    ],
    async ask({ http, readers: { feed } }) {
      const { changes, cursor } = JSON.parse(await http('public', `changes?since=${feed.cursor}`));
      for (const { op, document } of changes)
        feed.documents.set(document, op === 'delete' ? '' : await http('public', `documents/${document}/record`));
      feed.cursor = cursor;
      return [...feed.documents.values()].join();
    },
  },
  {
    name: 'preview in the app',
    files: ['operations/tasks/publication/preview.ts'],
    reader: 'reviewer',
    ask: (outlets) => eachDocument(outlets, 'review', 'public-view'),
  },
  {
    name: 'website built by the server',
    files: ['operations/services/builds/builds.ts', 'operations/services/builds/child.ts'],
    // It has cleared documents only.
    isPartial: true,
    async ask({ http, folder }) {
      await http('review', 'builds', { kind: 'site', settings: { pdf: false } });
      let status = '"running"';
      while (status.includes('"running"')) status = await setTimeout(50).then(() => http('review', 'builds'));
      if (!status.includes('"state":"done"')) throw new Error(status);
      return textBelow(path.join(folder, 'built'));
    },
  },
  {
    name: 'model request of a server or worker',
    reader: 'model',
    files: [
      'apps/cli/assist/worker.ts',
      'operations/services/model/connection.ts',
      'operations/services/model/service.ts',
    ],
    ask: (outlets) => eachDocument(outlets, 'review', 'assist'),
  },
  {
    name: 'model request of a command or program',
    reader: 'model',
    files: ['assist/endpoint/sender.ts', 'assist/runs/local.ts', 'assist/runs/run.ts'],
    sendsImages: true,
    async ask({ library, model }) {
      const sentBy = async (options: { transcribe?: 'unreadable' }): Promise<string[]> => {
        const run = library.assist({ model: 'any', modelUrl: model.url, modelReads: 'all', jobs: 1, ...options });
        const refusal = await run.then(
          () => [],
          (error: Error) => [`Refused: ${error.message}`],
        );
        // A refused request may be repeated with other parameters.
        const sent = new Map(model.received.splice(0).map(({ text }) => [JSON.stringify(text), text]));
        return [...refusal, ...sent.values().map((text) => (typeof text === 'string' ? text : pageImage))];
      };
      const first = await sentBy({ transcribe: 'unreadable' });
      // The model refuses every request, and the text of a file waits for its pages.
      return [...first, ...(first.includes(pageImage) ? await sentBy({}) : [])].join();
    },
  },
  {
    name: 'model request for a question',
    reader: 'model',
    files: ['operations/tasks/citations/ask.ts'],
    async ask({ cli }) {
      const calls: [string, object][] = [
        ['sql', { sql: allText }],
        ['snippets', { query }],
      ];
      using model = await startScriptedModel((_, earlier) => (earlier === 0 ? calling(...calls) : stating()));
      await cli('ask', 'Who wrote?', '--model', 'any', '--model-url', model.url);
      return model.received.at(-1)?.text ?? '';
    },
  },
];
