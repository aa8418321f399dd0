// Every task by its name. Each is loaded when it is first run, so that no command waits for the code of another.
import type * as z from 'zod';
import type { Task } from './task.ts';

type Loaders<Module, Name extends keyof Module> = { [Each in Name]: () => Promise<Module[Each]> };

function tasksOf<Module, const Name extends keyof Module>(
  load: () => Promise<Module>,
  names: readonly Name[],
): Loaders<Module, Name> {
  return Object.fromEntries(names.map((name) => [name, async () => (await load())[name]])) as Loaders<Module, Name>;
}

const tasks = {
  ...tasksOf(() => import('./check-up/answers.ts'), ['settleDoubt', 'undoAnswer']),
  ...tasksOf(
    () => import('./check-up/check-up.ts'),
    ['checkUp', 'dismissDoubt', 'warnings', 'failedDocuments', 'openQuestions', 'overview', 'catalogueStatus'],
  ),
  ...tasksOf(() => import('./citations/ask.ts'), ['ask']),
  ...tasksOf(() => import('./citations/tools.ts'), ['tool']),
  ...tasksOf(
    () => import('./corrections.ts'),
    [
      'corrections',
      'correct',
      'correctedDocuments',
      'goldOfDocument',
      'goldFiles',
      'recurringDisputes',
      'decideEverywhere',
      'releaseAll',
      'disputeRecurrences',
    ],
  ),
  ...tasksOf(() => import('./decisions.ts'), ['agreement', 'decisions', 'downloadDecisions']),
  ...tasksOf(
    () => import('./documents/catalogued.ts'),
    [
      'fileGroups',
      'sortFiles',
      'latestBusiness',
      'meetingSummary',
      'meetingOfDocument',
      'suggestFacts',
      'poorPages',
      'documents',
      'meetingDatesOfFile',
    ],
  ),
  ...tasksOf(() => import('./documents/pages.ts'), ['revisedPages', 'textLayer', 'reread']),
  ...tasksOf(() => import('./documents/record-json.ts'), ['recordJson']),
  ...tasksOf(
    () => import('./documents/stored.ts'),
    [
      'get',
      'documentNamed',
      'documentPaths',
      'documentParts',
      'canonicalText',
      'original',
      'meetingsOfFile',
      'documentResult',
    ],
  ),
  ...tasksOf(
    () => import('./links.ts'),
    [
      'editNames',
      'editRoster',
      'editPayees',
      'editMatter',
      'editPaperLink',
      'editOrganization',
      'proposeOrganizations',
      'confirmDefaults',
      'latestLinkEdit',
      'undoLinkEdit',
    ],
  ),
  ...tasksOf(() => import('./look-alikes/applying.ts'), ['applyLookAlikes', 'undoBatch']),
  ...tasksOf(() => import('./look-alikes/finding.ts'), ['lookAlikes', 'countLookAlikes']),
  ...tasksOf(() => import('./masks/inherit.ts'), ['inheritEarly']),
  ...tasksOf(() => import('./masks/list.ts'), ['masks']),
  ...tasksOf(
    () => import('./masks/masks.ts'),
    ['suggestMasks', 'addMask', 'maskRemoval', 'removeMask', 'maskDoubts', 'markedWords', 'decideMaskDoubts'],
  ),
  ...tasksOf(() => import('./metadata.ts'), ['supplyMetadata', 'setFileMetadata']),
  ...tasksOf(() => import('./model/answers.ts'), ['applyResponses', 'revertAnswers']),
  ...tasksOf(() => import('./model/assist.ts'), ['assist', 'enqueueForModel']),
  ...tasksOf(
    () => import('./news.ts'),
    ['news', 'followSearch', 'followedSearches', 'publishSearch', 'restoreSearch', 'searchTimeline', 'unfollowSearch'],
  ),
  ...tasksOf(() => import('./output/changes.ts'), ['allChanges', 'changes']),
  ...tasksOf(() => import('./output/publish.ts'), ['publish']),
  ...tasksOf(() => import('./output/push.ts'), ['push']),
  ...tasksOf(() => import('./papers.ts'), ['paperLinks', 'papersOfDocument', 'paperChoices']),
  ...tasksOf(() => import('./process/batches.ts'), ['batchProgress', 'batchDocuments', 'batchStatus']),
  ...tasksOf(() => import('./process/demo.ts'), ['demo']),
  ...tasksOf(() => import('./process/extract-file.ts'), ['resultOfFile', 'extractFile']),
  ...tasksOf(() => import('./process/extract-gold.ts'), ['extractGold']),
  ...tasksOf(() => import('./process/extract.ts'), ['extract']),
  ...tasksOf(() => import('./process/find-documents.ts'), ['findDocuments']),
  ...tasksOf(() => import('./process/reextract.ts'), ['reextract']),
  ...tasksOf(() => import('./process/retry.ts'), ['retry', 'retryDocument']),
  ...tasksOf(() => import('./profiles/learn.ts'), ['learnInStore', 'rollBackProfile']),
  ...tasksOf(
    () => import('./profiles/profiles.ts'),
    ['addProfiles', 'listProfiles', 'profile', 'removeProfile', 'templates'],
  ),
  ...tasksOf(() => import('./prompts/answers.ts'), ['dismissPrompt', 'openPromptPlaces']),
  ...tasksOf(() => import('./prompts/list.ts'), ['prompts', 'promptPlaces']),
  ...tasksOf(() => import('./publication/answer.ts'), ['answerPublication']),
  ...tasksOf(() => import('./publication/details.ts'), ['publicationAnswer']),
  ...tasksOf(() => import('./publication/list.ts'), ['publicationList']),
  ...tasksOf(() => import('./publication/preview.ts'), ['publicPreview', 'publicPdfPreview']),
  ...tasksOf(() => import('./queue/enqueue.ts'), ['enqueue']),
  ...tasksOf(() => import('./queue/estimate.ts'), ['estimateFiles']),
  ...tasksOf(() => import('./queue/sweep.ts'), ['sweep']),
  ...tasksOf(() => import('./queue/watch.ts'), ['watchQueue']),
  ...tasksOf(
    () => import('./reading.ts'),
    [
      'compare',
      'amountRows',
      'amounts',
      'caseHistories',
      'caseList',
      'caseTimeline',
      'findPeople',
      'givenNames',
      'largestByCurrency',
      'largestSums',
      'openMatters',
      'peoplePage',
      'person',
      'recurringSums',
      'similar',
      'similarPage',
      'spending',
      'statistics',
    ],
  ),
  ...tasksOf(() => import('./search.ts'), ['searchRows', 'search', 'searchFacets', 'searchPage']),
  ...tasksOf(() => import('./sql.ts'), ['sql', 'sqlGuide']),
  ...tasksOf(() => import('./store/catalogue.ts'), ['buildCatalogue']),
  ...tasksOf(() => import('./store/remove.ts'), ['remove']),
  ...tasksOf(
    () => import('./store/status.ts'),
    ['probeWrites', 'failures', 'status', 'saveReport', 'lastReport', 'storeIsReachable', 'repair'],
  ),
  ...tasksOf(() => import('./store/verify.ts'), ['verify']),
  ...tasksOf(
    () => import('./subjects.ts'),
    ['bodies', 'peopleSpellings', 'appearances', 'meetingSeries', 'replacementsOfFiles', 'versionsOfFile'],
  ),
  ...tasksOf(() => import('./updates/add-source.ts'), ['previewSource', 'addSource']),
  ...tasksOf(() => import('./updates/add-sources.ts'), ['addSources']),
  ...tasksOf(
    () => import('./updates/places.ts'),
    ['listPlaces', 'removePlace', 'resumePlaces', 'keepPublic', 'dismissProblems'],
  ),
  ...tasksOf(() => import('./updates/outputs.ts'), ['updateOutputs']),
  ...tasksOf(() => import('./updates/source-meetings.ts'), ['sourceMeetings']),
  ...tasksOf(() => import('./updates/update.ts'), ['update']),
  ...tasksOf(() => import('./upgrade.ts'), ['upgrade', 'upgradeChecks']),
  ...tasksOf(() => import('./versions.ts'), ['versions', 'editVersions']),
  import: async () => (await import('./process/import.ts')).importFiles,
  export: async () => (await import('./output/export.ts')).exportRecords,
};

export type TaskName = keyof typeof tasks;
type TaskOf<Name extends TaskName> = Awaited<ReturnType<(typeof tasks)[Name]>>;
export type InputOf<Name extends TaskName> = z.input<TaskOf<Name>['input']>;
export type ResultOf<Name extends TaskName> = Awaited<ReturnType<TaskOf<Name>['run']>>;
export type HooksOf<Name extends TaskName> = Omit<Parameters<TaskOf<Name>['run']>[2], 'signal'>;

export const loadTask = (name: TaskName): Promise<Task> => tasks[name]() as Promise<Task>;
export const taskNames = Object.keys(tasks) as TaskName[];
