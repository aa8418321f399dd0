// The queries that take longer in a larger archive. A server runs them in a reader process, if they come as `portable`.
import { compareOrganizations } from '../browse/comparison.ts';
import { facetsOf } from '../browse/facets.ts';
import { listFileGroups } from '../browse/kinds.ts';
import { listLargest } from '../browse/largest-sums.ts';
import { matchingItems } from '../browse/matching-items.ts';
import { listOpenMatters } from '../browse/open-matters.ts';
import { countOpenQuestions } from '../browse/open-questions.ts';
import { overviewOf } from '../browse/overview.ts';
import { listPaperChoices } from '../browse/papers.ts';
import { listPayees } from '../browse/payees.ts';
import { listPeople } from '../browse/people.ts';
import { listRecurringSums } from '../browse/recurring-sums.ts';
import { resultsOf } from '../browse/results.ts';
import { listSimilar } from '../browse/similar.ts';
import { amountTable, listAmounts, listLeftOut, listSpending } from '../browse/spending.ts';
import { listTopicSpending } from '../browse/topic-spending.ts';
import { listWarnings } from '../browse/warnings.ts';
import { checkUpOf, findDoubt, idsToDismiss } from '../check-up/check-up.ts';
import { listMissing } from '../check-up/missing/list.ts';
import { settlementOf } from '../check-up/settlement.ts';
import { coverageOf } from '../citations/coverage.ts';
import { toolReply } from '../citations/replies.ts';
import { agreementOf } from '../decisions/agreement.ts';
import { decisionsById, listDecisions, matchingDecisions } from '../decisions/list.ts';
import { listProposals } from '../links/edits/proposals.ts';
import { editFor } from '../links/edits/requests.ts';
import { rosterEditFor } from '../links/edits/roster-requests.ts';
import { offerOf, remainingOffer } from '../look-alikes/offers.ts';
import { newsOf } from '../news/news.ts';
import { timelineOf } from '../news/timeline.ts';
import type { Query } from '../portable.ts';

export const slowQueries = {
  agreementOf,
  amountTable,
  checkUpOf,
  compareOrganizations,
  countOpenQuestions,
  coverageOf,
  decisionsById,
  editFor,
  facetsOf,
  findDoubt,
  idsToDismiss,
  listAmounts,
  listDecisions,
  listFileGroups,
  listLargest,
  listLeftOut,
  listMissing,
  listOpenMatters,
  listPaperChoices,
  listPayees,
  listPeople,
  listProposals,
  listRecurringSums,
  listTopicSpending,
  listSimilar,
  listSpending,
  listWarnings,
  matchingDecisions,
  matchingItems,
  newsOf,
  offerOf,
  overviewOf,
  remainingOffer,
  resultsOf,
  rosterEditFor,
  settlementOf,
  timelineOf,
  toolReply,
} satisfies Record<string, Query>;
export type SlowQuery = keyof typeof slowQueries;

const names = new Map(Object.entries<Query>(slowQueries).map(([name, query]) => [query, name as SlowQuery]));

export const nameOfSlowQuery = (query: Query): SlowQuery | undefined => names.get(query);
