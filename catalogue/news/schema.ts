// What is new in an archive, and the searches that its users follow.

import * as z from 'zod';
import { organizationFilter, shownOrganization } from '#schemas/organization.ts';
import { lostCorrection, lostItems, unorderedVersions } from '#schemas/replacement.ts';
import { caseTimeline } from '../browse/cases.ts';
import { itemsQuery } from '../browse/matching-items.ts';
import { optionalText, pageSize } from '../browse/parameters.ts';
import { markedText } from '../browse/results.ts';

export const searchName = z.string().trim().normalize().min(1, 'Give the search a name').max(100);

export const followRequest = z.strictObject({
  name: searchName.describe('a search of this name, in any letter case, is replaced'),
  query: itemsQuery.omit({ sort: true, allVersions: true }).describe('the parameters of /v1/search'),
  published: z.boolean().default(false).describe('true puts its name, words and public hits on the website'),
});

export const followedSearch = followRequest.extend({ id: z.string().describe('derived from the name') });
export type FollowedSearch = z.infer<typeof followedSearch>;

export const followedList = z.object({
  searches: z.array(
    followedSearch.extend({
      masked: z.literal(true).optional().describe('it is left off the website, because it has masked words'),
    }),
  ),
});
export type FollowedList = z.infer<typeof followedList>;

export const searchTimeline = followedSearch.extend({
  total: z.int().describe('all hits'),
  steps: z
    .array(
      caseTimeline.shape.steps.element.extend({
        page: z.int().describe('of `match`'),
        match: markedText.nullable().describe('the passage or title that has the words'),
        missing: z.array(z.string()).describe('the words of a question that it lacks'),
      }),
    )
    .describe('the latest 1,000 hits, oldest first'),
});
export type SearchTimeline = z.infer<typeof searchTimeline>;

export const newsQuery = z.strictObject({
  since: z
    .union([z.iso.date(), z.iso.datetime({ offset: true, local: true })], {
      error: 'Give a day such as 2026-05-31, or a moment such as 2026-05-31T14:00:00Z',
    })
    .optional()
    .describe('a day or a moment; by default the start of the latest import or update that brought or lost a file'),
  organization: organizationFilter,
  limit: pageSize(20).describe('entries in each list'),
});

const counted = <Entry extends z.ZodType>(entry: Entry) => z.object({ total: z.int(), listed: z.array(entry) });

const meeting = z.object({
  id: z.string(),
  date: optionalText,
  body: optionalText,
  organization: shownOrganization,
  file: z.string(),
});
const item = z.object({
  item: z.string(),
  number: optionalText,
  title: z.string(),
  outcomes: z.array(z.string()),
  uncertainOutcomes: z.array(z.string()).describe('those of them that may be misread'),
});

export const news = z.object({
  since: optionalText.describe('null if no file has arrived yet'),
  meetings: counted(
    meeting.extend({
      business: z.array(item).describe('its items with a decision on business, or else all but the formal ones'),
    }),
  ).describe('those of which the archive had no minutes before, the latest first'),
  papers: z.int().describe('new agendas, reports and other papers, and further extracts of known meetings'),
  replaced: counted(meeting.extend({ earlier: z.array(z.string()).describe('the files that it replaces') })),
  shortened: counted(meeting.extend(lostItems.shape)).describe(
    'all last versions with at most half the items of the one before, until a person has chosen',
  ),
  unordered: counted(unorderedVersions).describe('all, new or not'),
  lostCorrections: counted(lostCorrection.extend({ id: z.string(), file: z.string() })).describe(
    'all that the last version `id` lacks, until they are redone or dismissed',
  ),
  vanished: counted(
    z.object({ id: z.string(), file: z.string(), isWithdrawn: z.boolean().describe('it is no longer public') }),
  ).describe('the files that an update has missed at their source'),
  waiting: counted(meeting).describe('all documents that are not public until they are approved, new or not'),
  searches: z
    .array(
      counted(item.extend({ date: optionalText, body: optionalText, organization: shownOrganization })).extend({
        id: z.string(),
        name: z.string(),
        problem: z.string().optional().describe('why it cannot be run'),
      }),
    )
    .describe('the followed searches that have new hits'),
});
export type News = z.infer<typeof news>;
