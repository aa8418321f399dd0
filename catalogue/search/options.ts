// The filters and orders of a search. The command line, the server, MCP and the library all take these.
import * as z from 'zod';
import { decisionKind, outcome } from '#schemas/record.ts';

export const sortOrders = ['relevance', 'newest', 'oldest'] as const;
export type SortOrder = (typeof sortOrders)[number];

const text = z.string().trim().max(1_000);

export const searchOptions = z.strictObject({
  body: text.optional().describe('name or id of a council or committee'),
  organization: text.optional().describe('name of a municipality, company or association'),
  from: text.optional().describe('earliest date: 2010, 2010-05 or 2010-05-31'),
  to: text.optional().describe('latest date, inclusive'),
  outcome: outcome.optional().describe('adopted also finds adopted-amended'),
  kind: decisionKind.optional().describe('only items with a decision of this kind, which must also have the outcome'),
  dissent: z.boolean().optional().describe('true for only items with dissent or a divided vote'),
  keyword: text.optional().describe("one of the item's keywords"),
  language: text.optional().describe('da, en, …'),
  allVersions: z.boolean().optional().describe('true to include superseded drafts and copies'),
  sort: z.enum(sortOrders).optional().describe('default `relevance`, which means `newest` without words'),
});
