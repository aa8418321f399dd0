// Every task by its name. Each is loaded when it is first run, so that no command waits for the code of another.
import type * as z from 'zod';
import type { Task } from './task.ts';

const tasks = {
  // Searching
  searchRows: async () => (await import('./search/rows.ts')).searchRows,
  search: async () => (await import('./search/search.ts')).search,
  searchFacets: async () => (await import('./search/facets.ts')).searchFacets,
  searchPage: async () => (await import('./search/page.ts')).searchPage,
  sql: async () => (await import('./search/sql.ts')).sql,
  sqlGuide: async () => (await import('./search/sql-guide.ts')).sqlGuide,

  // Facts with their quotations, for an assistant
  ask: async () => (await import('./citations/ask.ts')).ask,
  tool: async () => (await import('./citations/tool.ts')).tool,

  // Reading the catalogue
  amountRows: async () => (await import('./reading/amount-rows.ts')).amountRows,
  amounts: async () => (await import('./reading/amounts.ts')).amounts,
  caseHistories: async () => (await import('./reading/case-histories.ts')).caseHistories,
  caseList: async () => (await import('./reading/case-list.ts')).caseList,
  caseTimeline: async () => (await import('./reading/case-timeline.ts')).caseTimeline,
  findPeople: async () => (await import('./reading/find-people.ts')).findPeople,
  givenNames: async () => (await import('./reading/given-names.ts')).givenNames,
  largestByCurrency: async () => (await import('./reading/largest-sums.ts')).largestByCurrency,
  largestSums: async () => (await import('./reading/largest-sums.ts')).largestSums,
  openMatters: async () => (await import('./reading/open-matters.ts')).openMatters,
  peoplePage: async () => (await import('./reading/people-page.ts')).peoplePage,
  person: async () => (await import('./reading/person.ts')).person,
  recurringSums: async () => (await import('./reading/recurring-sums.ts')).recurringSums,
  similar: async () => (await import('./reading/similar.ts')).similar,
  similarPage: async () => (await import('./reading/similar-page.ts')).similarPage,
  spending: async () => (await import('./reading/spending.ts')).spending,
  statistics: async () => (await import('./reading/statistics.ts')).statistics,

  // What is new, and followed searches
  news: async () => (await import('./news/news.ts')).news,
  followSearch: async () => (await import('./news/follow.ts')).followSearch,
  followedSearches: async () => (await import('./news/follow.ts')).followedSearches,
  publishSearch: async () => (await import('./news/follow.ts')).publishSearch,
  restoreSearch: async () => (await import('./news/follow.ts')).restoreSearch,
  searchTimeline: async () => (await import('./news/follow.ts')).searchTimeline,
  unfollowSearch: async () => (await import('./news/follow.ts')).unfollowSearch,

  // Importing and processing
  extractGold: async () => (await import('./process/extract-gold.ts')).extractGold,
  resultOfFile: async () => (await import('./process/result-of-file.ts')).resultOfFile,
  batchProgress: async () => (await import('./process/batch-progress.ts')).batchProgress,
  batchDocuments: async () => (await import('./process/batch-documents.ts')).batchDocuments,
  demo: async () => (await import('./process/demo.ts')).demo,
  enqueue: async () => (await import('./queue/enqueue.ts')).enqueue,
  estimateFiles: async () => (await import('./queue/estimate.ts')).estimateFiles,
  extract: async () => (await import('./process/extract.ts')).extract,
  extractFile: async () => (await import('./process/extract-file.ts')).extractFile,
  findDocuments: async () => (await import('./process/find-documents.ts')).findDocuments,
  import: async () => (await import('./process/import.ts')).importFiles,
  reextract: async () => (await import('./process/reextract.ts')).reextract,
  retry: async () => (await import('./process/retry.ts')).retry,
  retryDocument: async () => (await import('./process/retry-document.ts')).retryDocument,
  sweep: async () => (await import('./queue/sweep.ts')).sweep,

  // The whole store
  buildCatalogue: async () => (await import('./store/catalogue.ts')).buildCatalogue,
  probeWrites: async () => (await import('./store/probe.ts')).probeWrites,
  batchStatus: async () => (await import('./store/batch-status.ts')).batchStatus,
  failures: async () => (await import('./store/failures.ts')).failures,
  status: async () => (await import('./store/status.ts')).status,
  saveReport: async () => (await import('./store/last-report.ts')).saveReport,
  lastReport: async () => (await import('./store/last-report.ts')).lastReport,
  upgrade: async () => (await import('./upgrade/upgrade.ts')).upgrade,
  upgradeChecks: async () => (await import('./upgrade/upgrade.ts')).upgradeChecks,
  watchQueue: async () => (await import('./queue/watch.ts')).watchQueue,
  remove: async () => (await import('./store/remove.ts')).remove,
  verify: async () => (await import('./store/verify.ts')).verify,

  // Exporting and publishing
  answerPublication: async () => (await import('./publication/answer.ts')).answerPublication,
  publicationAnswer: async () => (await import('./publication/document-answer.ts')).publicationAnswer,
  allChanges: async () => (await import('./output/changes.ts')).allChanges,
  changes: async () => (await import('./output/changes.ts')).changes,
  export: async () => (await import('./output/export.ts')).exportRecords,
  publish: async () => (await import('./output/publish.ts')).publish,
  push: async () => (await import('./output/push.ts')).push,

  // Sources, outputs and updates
  update: async () => (await import('./updates/update.ts')).update,
  listPlaces: async () => (await import('./updates/places.ts')).listPlaces,
  removePlace: async () => (await import('./updates/places.ts')).removePlace,
  resumePlaces: async () => (await import('./updates/places.ts')).resumePlaces,
  keepPublic: async () => (await import('./updates/places.ts')).keepPublic,
  dismissProblems: async () => (await import('./updates/places.ts')).dismissProblems,
  previewSource: async () => (await import('./updates/add-source.ts')).previewSource,
  addSource: async () => (await import('./updates/add-source.ts')).addSource,

  // Profiles and language models
  addProfiles: async () => (await import('./profiles/add.ts')).addProfiles,
  learnInStore: async () => (await import('./profiles/learn.ts')).learnInStore,
  listProfiles: async () => (await import('./profiles/list.ts')).listProfiles,
  profile: async () => (await import('./profiles/show.ts')).profile,
  removeProfile: async () => (await import('./profiles/remove.ts')).removeProfile,
  rollBackProfile: async () => (await import('./profiles/roll-back.ts')).rollBackProfile,
  templates: async () => (await import('./profiles/templates.ts')).templates,
  applyResponses: async () => (await import('./model/responses.ts')).applyResponses,
  assist: async () => (await import('./model/assist.ts')).assist,
  enqueueForModel: async () => (await import('./model/enqueue.ts')).enqueueForModel,
  revertAnswers: async () => (await import('./model/revert.ts')).revertAnswers,

  // One document
  get: async () => (await import('./documents/get.ts')).get,
  documentNamed: async () => (await import('./documents/names.ts')).documentNamed,
  documentPaths: async () => (await import('./documents/names.ts')).documentPaths,
  documentParts: async () => (await import('./documents/parts.ts')).documentParts,
  recordJson: async () => (await import('./documents/record-json.ts')).recordJson,
  canonicalText: async () => (await import('./documents/text.ts')).canonicalText,
  original: async () => (await import('./documents/original.ts')).original,
  revisedPages: async () => (await import('./documents/revised.ts')).revisedPages,
  textLayer: async () => (await import('./documents/text-layer.ts')).textLayer,
  meetingsOfFile: async () => (await import('./documents/meetings.ts')).meetingsOfFile,
  fileGroups: async () => (await import('./documents/sorting.ts')).fileGroups,
  sortFiles: async () => (await import('./documents/sorting.ts')).sortFiles,
  latestBusiness: async () => (await import('./documents/summary.ts')).latestBusiness,
  meetingSummary: async () => (await import('./documents/summary.ts')).meetingSummary,
  meetingOfDocument: async () => (await import('./documents/outline.ts')).meetingOfDocument,
  documentResult: async () => (await import('./documents/result.ts')).documentResult,
  publicPreview: async () => (await import('./documents/public-preview.ts')).publicPreview,
  suggestFacts: async () => (await import('./documents/suggestions.ts')).suggestFacts,
  poorPages: async () => (await import('./documents/poor-pages.ts')).poorPages,
  reread: async () => (await import('./documents/reread.ts')).reread,
  documents: async () => (await import('./documents/list.ts')).documents,
  meetingDatesOfFile: async () => (await import('./documents/dates.ts')).meetingDatesOfFile,
  publicationList: async () => (await import('./publication/list.ts')).publicationList,
  publicPdfPreview: async () => (await import('./publication/pdf-preview.ts')).publicPdfPreview,

  // Corrections, masks and metadata
  corrections: async () => (await import('./corrections/state.ts')).corrections,
  correct: async () => (await import('./corrections/correct.ts')).correct,
  correctedDocuments: async () => (await import('./corrections/documents.ts')).correctedDocuments,
  goldOfDocument: async () => (await import('./corrections/gold.ts')).goldOfDocument,
  goldFiles: async () => (await import('./corrections/gold-files.ts')).goldFiles,
  recurringDisputes: async () => (await import('./corrections/disputes.ts')).recurringDisputes,
  decideEverywhere: async () => (await import('./corrections/decide-everywhere.ts')).decideEverywhere,
  releaseAll: async () => (await import('./corrections/release-all.ts')).releaseAll,
  lookAlikes: async () => (await import('./look-alikes/list.ts')).lookAlikes,
  countLookAlikes: async () => (await import('./look-alikes/count.ts')).countLookAlikes,
  applyLookAlikes: async () => (await import('./look-alikes/apply.ts')).applyLookAlikes,
  undoBatch: async () => (await import('./look-alikes/undo.ts')).undoBatch,
  prompts: async () => (await import('./prompts/list.ts')).prompts,
  promptPlaces: async () => (await import('./prompts/places.ts')).promptPlaces,
  dismissPrompt: async () => (await import('./prompts/dismiss.ts')).dismissPrompt,
  openPromptPlaces: async () => (await import('./prompts/open.ts')).openPromptPlaces,
  suggestMasks: async () => (await import('./masks/suggestions.ts')).suggestMasks,
  masks: async () => (await import('./masks/list.ts')).masks,
  addMask: async () => (await import('./masks/add.ts')).addMask,
  maskRemoval: async () => (await import('./masks/remove.ts')).maskRemoval,
  removeMask: async () => (await import('./masks/remove.ts')).removeMask,
  maskDoubts: async () => (await import('./masks/doubts.ts')).maskDoubts,
  markedWords: async () => (await import('./masks/markers.ts')).markedWords,
  decideMaskDoubts: async () => (await import('./masks/decide.ts')).decideMaskDoubts,
  supplyMetadata: async () => (await import('./metadata/supply.ts')).supplyMetadata,
  setFileMetadata: async () => (await import('./metadata/set.ts')).setFileMetadata,
  inheritEarly: async () => (await import('./masks/inherit.ts')).inheritEarly,
  disputeRecurrences: async () => (await import('./corrections/recurrences.ts')).disputeRecurrences,

  // Bodies, people, cases and papers
  editNames: async () => (await import('./links/names.ts')).editNames,
  editRoster: async () => (await import('./links/roster.ts')).editRoster,
  editPayees: async () => (await import('./links/payees.ts')).editPayees,
  editMatter: async () => (await import('./links/matters.ts')).editMatter,
  editPaperLink: async () => (await import('./links/papers.ts')).editPaperLink,
  editOrganization: async () => (await import('./links/organization.ts')).editOrganization,
  proposeOrganizations: async () => (await import('./links/proposals.ts')).proposeOrganizations,
  confirmDefaults: async () => (await import('./links/defaults.ts')).confirmDefaults,
  latestLinkEdit: async () => (await import('./links/latest.ts')).latestLinkEdit,
  undoLinkEdit: async () => (await import('./links/undo.ts')).undoLinkEdit,
  bodies: async () => (await import('./subjects/bodies.ts')).bodies,
  peopleSpellings: async () => (await import('./subjects/people.ts')).peopleSpellings,
  appearances: async () => (await import('./subjects/appearances.ts')).appearances,
  meetingSeries: async () => (await import('./subjects/series.ts')).meetingSeries,
  replacementsOfFiles: async () => (await import('./subjects/replacements.ts')).replacementsOfFiles,
  versions: async () => (await import('./versions/versions.ts')).versions,
  editVersions: async () => (await import('./versions/versions.ts')).editVersions,
  versionsOfFile: async () => (await import('./subjects/versions.ts')).versionsOfFile,
  paperLinks: async () => (await import('./papers/links.ts')).paperLinks,
  papersOfDocument: async () => (await import('./papers/document.ts')).papersOfDocument,
  paperChoices: async () => (await import('./papers/choices.ts')).paperChoices,

  // Decisions
  agreement: async () => (await import('./decisions/agreement.ts')).agreement,
  decisions: async () => (await import('./decisions/decisions.ts')).decisions,
  downloadDecisions: async () => (await import('./decisions/download.ts')).downloadDecisions,

  // Check-up and settings
  checkUp: async () => (await import('./check-up/check-up.ts')).checkUp,
  settleDoubt: async () => (await import('./check-up/settle.ts')).settleDoubt,
  undoAnswer: async () => (await import('./check-up/undo.ts')).undoAnswer,
  dismissDoubt: async () => (await import('./check-up/dismiss.ts')).dismissDoubt,
  warnings: async () => (await import('./check-up/warnings.ts')).warnings,
  storeIsReachable: async () => (await import('./check-up/reachable.ts')).storeIsReachable,
  repair: async () => (await import('./check-up/repair.ts')).repair,
  failedDocuments: async () => (await import('./check-up/failures.ts')).failedDocuments,
  openQuestions: async () => (await import('./check-up/open-questions.ts')).openQuestions,
  overview: async () => (await import('./check-up/overview.ts')).overview,
  catalogueStatus: async () => (await import('./check-up/catalogue-status.ts')).catalogueStatus,
};

export type TaskName = keyof typeof tasks;
type TaskOf<Name extends TaskName> = Awaited<ReturnType<(typeof tasks)[Name]>>;
export type InputOf<Name extends TaskName> = z.input<TaskOf<Name>['input']>;
export type ResultOf<Name extends TaskName> = Awaited<ReturnType<TaskOf<Name>['run']>>;
export type HooksOf<Name extends TaskName> = Omit<Parameters<TaskOf<Name>['run']>[2], 'signal'>;

export const loadTask = (name: TaskName): Promise<Task> => tasks[name]() as Promise<Task>;
export const taskNames = Object.keys(tasks) as TaskName[];
