// The levels of the tests that `npm test` leaves out; see CONTRIBUTING.md#tests.

export interface Level {
  /** What `.ci/servers` installs for it. */
  readonly needs: readonly string[];
  /**
   * Patterns below tests/, without `.slow.test.ts` or the like. A file belongs to the first pattern that matches it.
   * Files start in this order, so the longest come first.
   */
  readonly tests: readonly string[];
  /** A change to one of these files calls for the lane. */
  readonly sources: readonly string[];
}

/** What would harm users most. `.ci/run` runs it after every change. */
const core: Level = {
  needs: ['chromium', 'libreoffice', 'meilisearch', 'minio', 'poppler', 'redis', 'tesseract', 'verapdf', 'ocr-models'],
  tests: [
    // Hidden text
    'privacy/*',
    'exports/pdf/{columns,masked-ink,public}',
    'exports/site/{addresses,extracts,leaks,reimport,revisions,safety,site}',
    'exports/{answers,changes-with-answers,earlier-export,entries,feeds,hidden-text,public,public-cases,public-masks,push/push,selection}',
    'pipeline/ocr/{kept-pages,paddle/hidden-words,pictures-of-text,typed-copies,typescripts}',
    'pipeline/formats/{formatted-cases,office/*,revision,style-sheets}',
    'pipeline/transcriptions/{corrected-lines,import,printed-lines,structure}',
    'pipeline/{corrections/*,corrections/independence/*,pdf/reading,public-masks,volumes/removal}',
    'operations/{agendas,boundary,damage,every-correction,extracts,inheritance,papers,prompts}',
    'operations/{same-words,succession*,updates/sequences,updates/take-downs,versions}',
    'assist/{answer-parts,answers,asking,privacy,register,transcription}',
    'apps/{mcp,model-routes,undecided}',
    'apps/review/{document/person,keys}',
    'fixtures/hostile',
    // The oldest and the newest frozen store
    'upgrade/{command,folder,published,servers,sources,take-downs}',
    // One journey through the app
    'apps/review/publish',
    // The server, the sandbox, and the queue on Redis and MinIO
    'apps/server/{archive-masks,corrections,manage,masks,security}',
    'apps/review/builds',
    'pipeline/{processes/protocol,queue/killed-worker,store/s3}',
    // The command line and the library
    'apps/{cli,front-door,import-defaults,library,library-edits,library-store,loaded-code,lost-wake-up,merged-payees,progress,spending}',
    'handbook/*',
    'catalogue/{catalogue,decisions,partial-search,query,questions}',
    // Facts
    'extractors/unlabelled',
    'catalogue/{arrangement,check-up,check-up-people,former-ids,kept-links,kinds,offices,papers,person-record,whole-archive}',
    'catalogue/{arrangement-neighbours,organizations,sequences}',
    'pipeline/{golden-records,volumes/same-day}',
    'facts/*',
    'extractors/**',
    'evaluation/held-out-floor',
    'fixtures/layouts',
    'schemas/*',
    'architecture/*',
  ],
  sources: [],
};

/** Each has the rest of one area. */
export const lanes: Readonly<Record<string, Level>> = {
  ocr: {
    needs: ['ocr-models', 'office-fonts', 'tesseract'],
    tests: [
      'pipeline/ocr/{ink,paddle}/*',
      'pipeline/{geometry,glyphs,ocr}/*',
      'apps/broken-renderer',
      'evaluation/letters',
    ],
    sources: [
      'pipeline/{readers/earlier,readers/ocr,readers/pdf,system/config/ocr-models,system/processes}/**',
      'sources/ocr-models.ts',
      'pipeline/{stages/edits/kept-scans,stages/ocr,jobs/workers/engine-offer}.ts',
      'extractors/{judgement,layout,spelling}/**',
      'evaluation/letters/**',
    ],
  },
  formats: {
    needs: ['chromium', 'openssl', 'pdf-producers', 'poppler', 'redis', 'tesseract'],
    tests: [
      'pipeline/{formats,pdf,transcriptions,volumes}/*',
      'sources/**',
      'apps/{archives,replacements,server/transcriptions,supplied,volumes}',
      'fixtures/hostile-limits',
    ],
    sources: [
      'pipeline/{jobs/intake,readers/formats,readers/pdf,stages/edits,system/processes}/**',
      'pipeline/stages/*.ts',
      'pipeline/system/limits.ts',
      'extractors/{layout,meetings}/**',
      'apps/cli/intake/**',
      '{operations,sources}/**',
    ],
  },
  model: {
    needs: ['chromium', 'llama', 'redis', 'seaweedfs'],
    tests: [
      'apps/{model-reads,assist,ask-again,learn,profiles,server/teaching}',
      'apps/review/{document/disputes,document/recurring,first-website,model,office}',
      '{assist,learning,pipeline/profiles}/*',
    ],
    sources: [
      '{assist,extractors/annotators,learning,models,pipeline/stages/profiles}/**',
      'apps/cli/{assist,commands/profiles}/**',
      'apps/{library,review,server/model,server/teaching}/**',
      'operations/{runs,services/model,services/teaching,tasks/model,tasks/profiles}/**',
      'schemas/{assist,learning}/**',
    ],
  },
  app: {
    needs: ['chromium', 'minio', 'ocr-models'],
    tests: ['apps/review/{document/journey,sorting}', 'apps/review/**', 'apps/review-demo', 'operations/look-alikes'],
    sources: [
      'apps/{review,server}/**',
      'apps/cli/{check-up,commands/inspect,corrections,masks}/**',
      '{catalogue,operations,schemas}/**',
      'pipeline/{jobs/review,public,stages/edits}/**',
    ],
  },
  cluster: {
    needs: ['minio', 'ocr-models', 'openssl', 'redis', 'seaweedfs', 'valkey'],
    tests: ['pipeline/queue/*', 'apps/{cluster,import,server/*}', 'pipeline/{sandbox/*,worker-pool}'],
    sources: [
      'pipeline/{jobs/intake,jobs/queue,jobs/workers,store,system}/**',
      'pipeline/{pipeline,public/meeting-pages,stages/*}.ts',
      'apps/{cli/commands/cluster,cli/commands/process,server}/**',
      'operations/{archive,runs,tasks/process,tasks/queue}/**',
      'apps/cli/*.ts',
    ],
  },
  storage: {
    needs: ['minio', 'redis', 'seaweedfs', 'versity'],
    tests: ['pipeline/store/*', 'catalogue/*', 'operations/{missing-meetings,news}'],
    sources: ['{catalogue,pipeline/store,schemas}/**', 'pipeline/system/config/services.ts', '.ci/versity'],
  },
  upgrade: {
    needs: ['libreoffice', 'meilisearch', 'minio', 'ocr-models', 'poppler', 'redis', 'tesseract'],
    tests: ['upgrade/{published-between,*}'],
    sources: [
      '{catalogue,extractors,fixtures/stores,operations/upgrade,schemas}/**',
      'operations/tasks/upgrade.ts',
      '**/earlier/*',
      'pipeline/{public,stages/edits,store,system/config}/**',
    ],
  },
  exports: {
    needs: [
      'chromium',
      'meilisearch',
      'minio',
      'opensearch',
      'poppler',
      'redis',
      'tesseract',
      'validators',
      'verapdf',
      'versity',
    ],
    tests: ['operations/updates/*', 'operations/version-order', 'exports/dataset/*', 'exports/push/*', 'exports/**'],
    sources: [
      '{apps/cli/commands/export,catalogue,exports,operations/tasks/output,operations/tasks/updates,operations/updates,pipeline/public,schemas}/**',
    ],
  },
  package: {
    needs: ['chromium', 'ocr-models', 'wine'],
    tests: ['windows/*', 'package/*', 'apps/{damaged-model,tagger-options}', '{bench,levels}/*'],
    sources: [
      '{apps/library,bench/benchmark,bench/compare,bin,extractors/explain,scripts}/**',
      'pipeline/{stages/tagger,system/config,system/processes}/**',
      '{.ci/run,.ci/summary.mjs,index.ts,pipeline/system/local-paths.ts,package.json}',
    ],
  },
  accuracy: {
    needs: ['python'],
    tests: ['accuracy/{unlabelled,floors,collections,cities,evidence}', 'accuracy/*', 'evaluation/parity'],
    sources: [
      '{catalogue/links,evaluation,extractors,languages,learning,models}/**',
      'pipeline/{readers/pdf,stages/tagger}/**',
      'pipeline/stages/*.ts',
    ],
  },
};

export const levels: Readonly<Record<string, Level>> = { core, ...lanes };

/** A change to one of these calls for every lane. */
export const commonSources: readonly string[] = [
  '{.ci/servers,package-lock.json,vitest.config.ts}',
  'tests/{global-setup.ts,setup.ts,warm/**}',
];

/** These patch pdf.js, register migrations or watch modules load, so each gets a process of its own. */
export const isolatedTests: readonly string[] = [
  'architecture/built-patterns',
  'facts/attachments-links',
  'pipeline/formats/revision',
  'pipeline/store/compatibility',
];

/** These kill or count processes, or install programs, so each of their commands and workers is a new process. */
export const coldTests: readonly string[] = [
  'apps/{import,server/ending}',
  'pipeline/{ocr/native,queue/faults,queue/queue}',
  '{package,windows}/*',
];

/** These import without an answer and then read public output, so they run with `MINUTEBOOK_PUBLICATION=by-wording`. */
export const byWordingTests: readonly string[] = [
  'apps/{archives,cli,library-edits,library-store,spending,undecided}',
  'apps/review/{archive,builds,first-website,keys,office,one-count,papers,publish,s3,screens,document/page,document/person}',
  'apps/server/{archive-masks,corrections,manage,masks,programs,succession,teaching}',
  'catalogue/questions',
  'exports/{commands,hidden-text,pdf/public,push/engines,site/browser,site/leaks,site/reimport,site/s3,site/safety}',
  'handbook/commands',
  'operations/papers',
  'package/install',
  'pipeline/{formats/differential,pdf/producers}',
  'pipeline/transcriptions/{corrected-lines,import,printed-lines,structure}',
  'privacy/{covered-words,payees,sequences}',
];

/** OCR is their subject, so they replay no recording of it. The exceptions are about what a scan may hide. */
export const liveOcrTests: readonly string[] = [
  'pipeline/ocr/!(kept-pages|pictures-of-text|typed-copies|typescripts)',
  'pipeline/ocr/*/*',
];
