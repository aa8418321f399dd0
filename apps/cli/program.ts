// The command line: all commands and what they share. `run.ts` runs it; `reference.ts` writes it into the docs.
import { Command } from 'commander';
import { errorTable } from '#pipeline/system/errors.ts';
import packageFile from '../../package.json' with { type: 'json' };
import { addExamples } from './examples.ts';
import { addSettings } from './settings.ts';

type AddCommand = (program: Command) => void;

/** All commands in the order of the help. Each is loaded when it is needed, so that none waits for the parts of another. */
const groups: Readonly<Record<string, Readonly<Record<string, () => Promise<AddCommand>>>>> = {
  'Process PDFs:': {
    extract: async () => (await import('./commands/process/extract.ts')).addExtract,
    import: async () => (await import('./commands/process/import.ts')).addImport,
    update: async () => (await import('./update/command.ts')).addUpdate,
    sources: async () => (await import('./update/sources.ts')).addSources,
    metadata: async () => (await import('./commands/process/metadata.ts')).addMetadata,
    retry: async () => (await import('./commands/process/retry.ts')).addRetry,
    reread: async () => (await import('./commands/process/reread.ts')).addReread,
    reextract: async () => (await import('./commands/process/reextract.ts')).addReextract,
    assist: async () => (await import('./assist/command.ts')).addAssist,
    'download-ocr-models': async () => (await import('./commands/download-ocr-models.ts')).addDownloadOcrModels,
    remove: async () => (await import('./commands/process/remove.ts')).addRemove,
  },
  'Inspect results:': {
    review: async () => (await import('./commands/inspect/review.ts')).addReview,
    'check-up': async () => (await import('./check-up/command.ts')).addCheckUp,
    show: async () => (await import('./commands/inspect/show.ts')).addShow,
    status: async () => (await import('./commands/inspect/status.ts')).addStatus,
    failures: async () => (await import('./commands/inspect/failures.ts')).addFailures,
    verify: async () => (await import('./commands/inspect/verify.ts')).addVerify,
  },
  'Templates and profiles:': {
    templates: async () => (await import('./commands/profiles/templates.ts')).addTemplates,
    corrections: async () => (await import('./corrections/command.ts')).addCorrections,
    masks: async () => (await import('./masks/command.ts')).addMasks,
    learn: async () => (await import('./commands/profiles/learn.ts')).addLearn,
    profiles: async () => (await import('./commands/profiles/profiles.ts')).addProfilesCommand,
  },
  'Search and query:': {
    search: async () => (await import('./commands/catalogue/search.ts')).addSearch,
    compare: async () => (await import('./commands/catalogue/compare.ts')).addCompare,
    news: async () => (await import('./news/command.ts')).addNews,
    follow: async () => (await import('./news/follow.ts')).addFollow,
    ask: async () => (await import('./ask/command.ts')).addAsk,
    decisions: async () => (await import('./commands/catalogue/decisions.ts')).addDecisions,
    similar: async () => (await import('./commands/catalogue/similar.ts')).addSimilar,
    query: async () => (await import('./commands/catalogue/query.ts')).addQuery,
    case: async () => (await import('./commands/catalogue/case.ts')).addCase,
    papers: async () => (await import('./commands/catalogue/papers.ts')).addPapers,
    versions: async () => (await import('./commands/catalogue/versions.ts')).addVersions,
    person: async () => (await import('./commands/catalogue/person.ts')).addPerson,
    bodies: async () => (await import('./commands/catalogue/bodies.ts')).addBodies,
    payees: async () => (await import('./commands/catalogue/payees.ts')).addPayees,
    people: async () => (await import('./commands/catalogue/people.ts')).addPeople,
    spending: async () => (await import('./commands/catalogue/spending.ts')).addSpending,
    stats: async () => (await import('./commands/catalogue/stats.ts')).addStats,
    mcp: async () => (await import('./commands/catalogue/mcp.ts')).addMcp,
    catalogue: async () => (await import('./commands/catalogue/catalogue.ts')).addCatalogue,
  },
  'Server and cluster:': {
    enqueue: async () => (await import('./commands/cluster/enqueue.ts')).addEnqueue,
    work: async () => (await import('./commands/cluster/work.ts')).addWork,
    sweep: async () => (await import('./commands/cluster/sweep.ts')).addSweep,
    serve: async () => (await import('./commands/cluster/serve.ts')).addServe,
  },
  'Export and update:': {
    export: async () => (await import('./commands/export/export.ts')).addExport,
    publication: async () => (await import('./commands/export/publication.ts')).addPublication,
    publish: async () => (await import('./commands/export/publish.ts')).addPublish,
    push: async () => (await import('./commands/export/push.ts')).addPush,
    upgrade: async () => (await import('./upgrade/command.ts')).addUpgrade,
    changes: async () => (await import('./commands/export/changes.ts')).addChanges,
  },
  'Measure:': {
    evaluate: async () => (await import('./commands/evaluate.ts')).addEvaluate,
  },
  'Try and diagnose:': {
    demo: async () => (await import('./commands/demo.ts')).addDemo,
    doctor: async () => (await import('./commands/doctor.ts')).addDoctor,
  },
};

/** What `--help` shows, in the order of the work. */
const everyday = [
  'import',
  'status',
  'review',
  'check-up',
  'search',
  'show',
  'ask',
  'export',
  'publish',
  'update',
  'upgrade',
];

const loaders = new Map(Object.values(groups).flatMap((commands) => Object.entries(commands)));

export const isCommand = (name: string): boolean => loaders.has(name);

/**
 * The program for a command line that begins with `named`: that command alone, the everyday ones for `--help`, and
 * otherwise all. It throws instead of ending the process.
 */
export async function buildProgram(named = ''): Promise<Command> {
  const program = new Command('minutebook')
    .description('Converts minutes PDFs to structured records, with the page location of every fact.')
    .version(packageFile.version, '--version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand(false)
    .configureHelp({ showGlobalOptions: true })
    .showHelpAfterError('(minutebook COMMAND --help shows examples)')
    .exitOverride();
  addSettings(program);
  if (named === '--version') return program;
  if (named === '--help' || named === '-h') {
    program.commandsGroup('Everyday commands, in the order of the work:');
    for (const name of everyday) (await loaders.get(name)?.())?.(program);
    addExamples(program.configureHelp({ subcommandTerm: (command) => command.name() }), [
      ['import minutes/', 'imports a folder into ./minutes-store'],
      ['demo', 'shows what a record looks like'],
    ]);
    return program.addHelpText(
      'after',
      '\n`minutebook help COMMAND` explains one, and `minutebook help --all` lists all.',
    );
  }
  for (const [heading, commands] of Object.entries(groups)) {
    program.commandsGroup(heading);
    for (const [name, load] of Object.entries(commands))
      if (name === named || !isCommand(named)) (await load())(program);
  }
  addExamples(program, [
    ['demo', 'shows what a record looks like'],
    ['extract minutes.pdf', 'prints the record of one PDF'],
    ['import minutes/', 'imports a folder into ./minutes-store; repeat it to resume after an interruption'],
  ]);
  return program.addHelpText('after', `\n${exitCodes()}`);
}

/** The error table by exit code. */
function exitCodes(): string {
  const byExit = Map.groupBy(Object.entries(errorTable), ([, { exitCode }]) => exitCode);
  const rows = [...byExit]
    .sort(([one], [other]) => one - other)
    .map(([exitCode, codes]) => `  ${String(exitCode).padStart(3)}  ${codes.map(([code]) => code).join(', ')}`);
  return [
    'Exit codes (the highest applies when there are several documents):',
    '    0  success',
    ...rows,
    '  130  interrupted by Ctrl-C (143 by SIGTERM)',
  ].join('\n');
}
